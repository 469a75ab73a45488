/** Pictures for the manual. Each is a screenshot of the built page, so it can be taken again. */
import type { Browser, Locator, Page } from '@playwright/test';
import sharp from 'sharp';

export interface Picture {
  /** The browser window, in CSS pixels. */
  readonly window: readonly [width: number, height: number];
  /** Brings the page to its screen. Returns the part to keep, or nothing for the whole window. */
  readonly show: (page: Page) => Promise<Locator | void>;
}

/** Pictures by their names in `docs/pictures/`. */
export type PictureList = Readonly<Record<string, Picture>>;

/** Opens an address such as `#/store/counter?show`, and waits until the page is idle. */
export async function openLink(page: Page, link: string): Promise<void> {
  await page.goto('about:blank');
  await page.goto(`./${link}`);
  await waitForIdle(page);
}

/** Opens files by their names and texts, as `lightcone open` does. */
export async function openFiles(page: Page, files: Record<string, string>): Promise<void> {
  const json = { names: Object.keys(files), options: {} };
  await page.route('**/files', (route) => route.fulfill({ json }));
  for (const [index, body] of Object.values(files).entries())
    await page.route(`**/files/${index}`, (route) => route.fulfill({ body }));
  await openLink(page, '?files');
}

export async function waitForIdle(page: Page): Promise<void> {
  await page.locator('body[data-idle]').waitFor();
}

/** Returns the space-time diagram, to keep only that. */
export function findDiagram(page: Page): Locator {
  return page.locator('body[data-idle] canvas').first();
}

/** Returns a PNG with a palette, which has a third of the size of a plain screenshot. */
export async function takePicture(
  browser: Browser,
  baseURL: string,
  { window: [width, height], show }: Picture,
): Promise<Buffer> {
  const page = await browser.newPage({
    baseURL,
    viewport: { width, height },
    deviceScaleFactor: 2,
    reducedMotion: 'reduce',
  });
  page.setDefaultTimeout(150_000);
  try {
    const part = (await show(page)) ?? page;
    await waitForIdle(page);
    return await sharp(await part.screenshot())
      .png({ palette: true, dither: 0 })
      .toBuffer();
  } finally {
    await page.close();
  }
}
