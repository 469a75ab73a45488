/** The files that a visit fetches, including those of its workers, and its fonts. */
import type { Page } from '@playwright/test';
import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { gzipSync } from 'node:zlib';

export interface Downloads {
  readonly files: number;
  readonly gzipKilobytes: number;
}

/** Opens an address, and counts until the page is idle. The context must be new. */
export async function measureDownloads(
  page: Page,
  address: string,
  outDir: string,
): Promise<Downloads> {
  const files = new Set(['index.html']);
  page.context().on('request', (request) => {
    const { pathname } = new URL(request.url());
    if (pathname.includes('/assets/')) files.add(join('assets', basename(pathname)));
  });
  await page.goto(address);
  await page.locator('body[data-idle][data-fingerprint]').waitFor({ state: 'attached' });
  const sizes = [...files].map((file) => gzipSync(readFileSync(join(outDir, file))).length);
  return { files: files.size, gzipKilobytes: sizes.reduce((sum, size) => sum + size, 0) / 1000 };
}
