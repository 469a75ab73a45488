/** Test fixtures. They provide the page, fail a test on any browser error, and measure CPU time. */
import { expect, test as base, type BrowserContext, type Page } from '@playwright/test';
import { readCpuSeconds } from '../../scripts/test/cpu-time.ts';
import '../../scripts/test/stack-cache.ts';
import { borrowPage, returnPage } from './shared-page.ts';

let reportedSeconds = 0;

/** A test that needs no page, or that expects browser errors. Its page has a new context. */
export const plainTest = base.extend<{ cpuTime: void }>({
  cpuTime: [
    // Playwright requires a destructured first parameter.
    async ({ browserName: _ }, provide, { annotations }) => {
      await provide();
      // Counts from the end of the previous test, to include start-up and `beforeAll`.
      const total = readCpuSeconds();
      // The total falls if a process outlives its parent, as when a test kills a browser.
      const seconds = Math.max(0, total - reportedSeconds);
      reportedSeconds = total;
      annotations.push({ type: 'cpu', description: seconds.toFixed(2) });
    },
    { auto: true },
  ],
});

/**
 * A test in a new context: for start-up, lazy loading, routes, init scripts and fake clocks. It
 * fails if a page logged an error, threw one, or violated its security policy.
 */
export const freshTest = plainTest.extend<{ browserErrors: readonly string[] }>({
  browserErrors: [
    async ({ context }, provide) => {
      const browserErrors = collectBrowserErrors(context);
      await provide(browserErrors);
      expect(browserErrors).toEqual([]);
      for (const page of context.pages()) expect(await findBareTextNodes(page)).toEqual([]);
    },
    { auto: true },
  ],
});

/** The usual test. It has the checks of `freshTest`, and reuses the previous test's page. */
export const test = freshTest.extend({
  page: async (
    { browser, viewport, colorScheme, contextOptions, hasTouch, isMobile, permissions },
    provide,
    info,
  ) => {
    const options = { viewport, colorScheme, hasTouch, isMobile, permissions: permissions ?? [] };
    const page = await borrowPage(browser, { ...contextOptions, ...options });
    await provide(page);
    if (info.status === 'passed') await returnPage(page);
    else await page.context().close();
  },
  context: ({ page }, provide) => provide(page.context()),
});

/**
 * Returns the text nodes that React manages directly, which are those with siblings and no wrapper
 * element. A browser's translator would replace such nodes and break React. See
 * `app/ui/jsx/jsx-runtime.ts`.
 */
function findBareTextNodes(page: Page): Promise<readonly string[]> {
  return page.evaluate(() => {
    const walker = document.createTreeWalker(document, NodeFilter.SHOW_TEXT);
    const bare: string[] = [];
    for (let text = walker.nextNode(); text; text = walker.nextNode()) {
      const isReactOwned = Object.keys(text).some((key) => key.startsWith('__reactFiber'));
      if (isReactOwned && text.textContent?.trim()) bare.push(text.textContent);
    }
    return bare;
  });
}

/**
 * Collects errors, warnings and failed requests. Call it for a context that a test opens itself.
 */
export function collectBrowserErrors(context: BrowserContext): readonly string[] {
  const browserErrors: string[] = [];
  context.on('console', (message) => {
    if (['error', 'warning'].includes(message.type())) browserErrors.push(message.text());
  });
  context.on('weberror', (error) => browserErrors.push(String(error.error())));
  context.on('requestfailed', (request) => {
    // Navigating away aborts pending requests, such as the one for the icon.
    if (request.failure()?.errorText === 'net::ERR_ABORTED') return;
    browserErrors.push(`request failed: ${request.url()}`);
  });
  return browserErrors;
}
