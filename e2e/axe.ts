/** What axe finds wrong with a page, or with a part of it. */
import AxeBuilder from '@axe-core/playwright';
import type { Page } from '@playwright/test';

/** Each as the rule and the elements that break it. */
export async function findingsOf(page: Page, within = 'html'): Promise<readonly string[]> {
  // AxeBuilder evaluates the whole library twice per scan, unless it is given another source.
  const loaded = await Promise.all(page.frames().map((one) => one.evaluate(() => 'axe' in window)));
  const source = loaded.every(Boolean) ? { axeSource: 'undefined' } : {};
  const { violations } = await new AxeBuilder({ page, ...source })
    .include(within)
    // Half the time: what is well is not listed, and no second page is opened for the report.
    .options({ resultTypes: ['violations'] })
    .setLegacyMode()
    .analyze();
  return violations.map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html).join()}`);
}
