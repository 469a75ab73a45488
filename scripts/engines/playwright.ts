/** Engines that Playwright drives: Chromium, and its own builds of Firefox and WebKit. */
import { chromium, firefox, webkit, type BrowserType } from '@playwright/test';
import { existsSync } from 'node:fs';
import { BROWSER_ARGS, findBrowser } from '../browser.ts';
import type { EngineLauncher, OpenedEngine } from './engine.ts';

export const systemChromium: EngineLauncher = {
  name: 'Chromium',
  async open() {
    const { path } = await findBrowser();
    return path === null ? null : launch(chromium, path, BROWSER_ARGS);
  },
};

/** Opens Playwright's Firefox. Returns null if it is not installed. */
export function openBundledFirefox(): Promise<OpenedEngine | null> {
  return openBundled(firefox);
}

/** Opens Playwright's WebKit. Returns null if it is not installed. */
export function openBundledWebKit(): Promise<OpenedEngine | null> {
  return openBundled(webkit);
}

async function openBundled(type: BrowserType): Promise<OpenedEngine | null> {
  const path = type.executablePath();
  return existsSync(path) ? launch(type, path) : null;
}

async function launch(
  type: BrowserType,
  executablePath: string,
  args: readonly string[] = [],
): Promise<OpenedEngine> {
  const browser = await type.launch({ executablePath, args: [...args] });
  const page = await browser.newPage();
  const evaluator = {
    version: browser.version(),
    evaluate: (expression: string) => page.evaluate<string>(expression),
    close: () => browser.close(),
  };
  return { evaluator, where: executablePath };
}
