/**
 * Firefox launcher. Uses Playwright's build, or else the system's. Playwright can drive only its
 * own patched build, so the system's is driven through Firefox's native WebDriver BiDi.
 */
import { join } from 'node:path';
import puppeteer from 'puppeteer-core';
import type { EngineLauncher, OpenedEngine } from './engine.ts';
import { firstThere, onPath } from './places.ts';
import { ownFirefox } from './playwright.ts';

/** Timeout for one call, which may record all runs of a variant. */
const PATIENCE_MILLISECONDS = 600_000;

export const firefox: EngineLauncher = {
  name: 'Firefox',
  open: async () => (await ownFirefox()) ?? (await systemFirefox()),
};

async function systemFirefox(): Promise<OpenedEngine | null> {
  const executablePath = systemPlace();
  if (executablePath === null) return null;
  const browser = await puppeteer.launch({
    browser: 'firefox',
    executablePath,
    headless: true,
    protocolTimeout: PATIENCE_MILLISECONDS,
  });
  const page = await browser.newPage();
  const evaluator = {
    version: (await browser.version()).replace(/^firefox\//i, ''),
    evaluate: async (expression: string) => String(await page.evaluate(expression)),
    close: () => browser.close(),
  };
  return { evaluator, where: executablePath };
}

function systemPlace(): string | null {
  const { env, platform } = process;
  switch (platform) {
    case 'darwin':
      return firstThere(['/Applications/Firefox.app/Contents/MacOS/firefox']);
    case 'win32':
      return firstThere([join(env['PROGRAMFILES'] ?? '', 'Mozilla Firefox', 'firefox.exe')]);
    default:
      return onPath('firefox-esr', 'firefox');
  }
}
