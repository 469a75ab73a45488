/** Accessibility scan of a page, or part of one, with axe. */
import AxeBuilder from '@axe-core/playwright';
import type { Page } from '@playwright/test';

/** Returns each violation as its rule and the elements that break it. */
export async function findAxeViolations(page: Page, within = 'html'): Promise<readonly string[]> {
  // AxeBuilder evaluates the whole library twice per scan, unless it is given another source.
  const loaded = await Promise.all(page.frames().map((one) => one.evaluate(() => 'axe' in window)));
  const source = loaded.every(Boolean) ? { axeSource: 'undefined' } : {};
  const { violations } = await new AxeBuilder({ page, ...source })
    .include(within)
    // These two options halve the time. Passes are not listed, and no second page is opened for the
    // report. Only a disabled, experimental rule would read preloaded style sheets.
    .options({ resultTypes: ['violations'], preload: { assets: ['media'] } })
    .setLegacyMode()
    .analyze();
  return violations.map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html).join()}`);
}
