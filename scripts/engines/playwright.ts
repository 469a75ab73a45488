/** Engines that Playwright drives: Chromium, and its own builds of Firefox and WebKit. */
import { chromium, firefox, webkit, type BrowserType } from '@playwright/test';
import { existsSync } from 'node:fs';
import { BROWSER_ARGS, findBrowser } from '../tools/browser.ts';
import { WINDOW, type EngineLauncher, type OpenedEngine, type Tab } from './engine.ts';

export const systemChromium: EngineLauncher = {
  name: 'Chromium',
  async open() {
    const { path, sentence } = await findBrowser();
    if (path === null && process.env['LIGHTCONE_BROWSER']) throw new Error(sentence);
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

/** The methods that the pages of Playwright and Puppeteer have in common. */
interface DrivenPage {
  readonly mouse: { click(x: number, y: number): Promise<void> };
  readonly keyboard: { type(text: string): Promise<void> };
  goto(url: string, options: { timeout: number }): Promise<unknown>;
  screenshot(): Promise<Uint8Array>;
}

export function toTab(page: DrivenPage): Tab {
  return {
    visit: async (url) => void (await page.goto(url, { timeout: 150_000 })),
    click: (x, y) => page.mouse.click(x, y),
    type: (text) => page.keyboard.type(text),
    screenshot: () => page.screenshot(),
  };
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
  const page = await browser.newPage({ viewport: WINDOW });
  const evaluator = {
    version: browser.version(),
    evaluate: (expression: string) => page.evaluate<string>(expression),
    close: () => browser.close(),
  };
  return { evaluator, tab: toTab(page), where: executablePath };
}
