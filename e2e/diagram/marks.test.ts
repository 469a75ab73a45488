/**
 * Snapshot tests of the diagram's marks. Each mark is drawn in both themes, with the product's
 * layout, painter and fonts. `--update-snapshots` retakes the snapshots. Review the changes before
 * you keep them.
 */
import { expect } from '@playwright/test';
import { fileURLToPath } from 'node:url';
import { createServer, type ViteDevServer } from 'vite';
import { freshTest } from '../support/fixtures.ts';
import { LONG_WAIT } from '../support/page-actions.ts';

/**
 * Chromium may anti-alias text and lines slightly differently on another machine. The smallest
 * mark covers more pixels than this.
 */
const TOLERANCE = { threshold: 0.2, maxDiffPixels: 18 } as const;

let server: ViteDevServer;

freshTest.beforeAll(async () => {
  server = await createServer({
    root: fileURLToPath(new URL('../..', import.meta.url)),
    logLevel: 'error',
    cacheDir: 'node_modules/.vite-marks',
    server: { host: '127.0.0.1', port: 0, hmr: false, watch: null },
  });
  await server.listen();
});

freshTest.afterAll(() => server.close());

freshTest('every mark matches its snapshot, in both themes', async ({ page }) => {
  for (const theme of ['light', 'dark']) {
    await page.goto(new URL(`scripts/marks/page.html?${theme}`, getUrl(server)).href);
    await expect(page.locator('body[data-drawn]')).toBeAttached(LONG_WAIT);
    const drawn = await page.getByRole('img').evaluateAll((all) =>
      all.flatMap((one) => {
        return one instanceof HTMLCanvasElement ? [[one.ariaLabel ?? '', one.toDataURL()]] : [];
      }),
    );
    expect(drawn.length).toBeGreaterThanOrEqual(24);
    for (const [name = '', dataUrl = ''] of drawn) {
      const image = Buffer.from(dataUrl.slice(dataUrl.indexOf(',') + 1), 'base64');
      expect.soft(image).toMatchSnapshot([theme, `${name}.png`], TOLERANCE);
    }
  }
});

function getUrl({ resolvedUrls }: ViteDevServer): string {
  return resolvedUrls?.local[0] ?? '';
}
