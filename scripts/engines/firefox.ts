/**
 * Firefox launcher. Uses Playwright's build, or else the system's. Playwright can drive only its
 * own patched build, so the system's is driven through Firefox's native WebDriver BiDi.
 */
import puppeteer from 'puppeteer-core';
import { findSystemFirefox } from '../tools/browser.ts';
import { WINDOW, type EngineLauncher, type OpenedEngine } from './engine.ts';
import { openBundledFirefox, toTab } from './playwright.ts';

/** Timeout for one call, which may record all runs of a variant. */
const TIMEOUT_MILLISECONDS = 600_000;

export const firefox: EngineLauncher = {
  name: 'Firefox',
  open: async () => (await openBundledFirefox()) ?? (await openSystemFirefox()),
};

async function openSystemFirefox(): Promise<OpenedEngine | null> {
  const executablePath = findSystemFirefox();
  if (executablePath === null) return null;
  const browser = await puppeteer.launch({
    browser: 'firefox',
    executablePath,
    headless: true,
    defaultViewport: WINDOW,
    protocolTimeout: TIMEOUT_MILLISECONDS,
  });
  const page = await browser.newPage();
  const evaluator = {
    version: (await browser.version()).replace(/^firefox\//i, ''),
    evaluate: async (expression: string) => String(await page.evaluate(expression)),
    close: () => browser.close(),
  };
  return { evaluator, tab: toTab(page), where: executablePath };
}
