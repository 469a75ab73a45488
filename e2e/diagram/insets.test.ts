/** Insets below the lanes: the logs of Figure 8, and the cycle of a deadlock. */
import { expect, type Locator, type Page } from '@playwright/test';
import { getState } from '../support/automation.ts';
import { test } from '../support/fixtures.ts';
import { open, stepToOverview } from '../support/page-actions.ts';

test('Figure 8 has five grids that lead to their steps', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await open(page, '#/raft/figure-8?story.step=0');
  const grids = logGrids(page).getByRole('button');
  await expect(grids).toHaveCount(5);
  for (const grid of await grids.all()) await expect(grid).toBeInViewport({ ratio: 1 });
  await expect(page.getByRole('region', { name: 'Logs at the playhead' })).toHaveCount(0);
  await logGrids(page)
    .getByRole('button', { name: /^Step 4/ })
    .click();
  await expect.poll(() => getState(page)).toMatchObject({ selected: 936 });
});

for (const [lesson, findInset] of [
  ['raft/figure-8', logGrids],
  ['locks/lock-order', cycle],
] as const) {
  test(`the inset of ${lesson} appears only after the answer`, async ({ page }) => {
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await open(page, `#/${lesson}?ask`);
    await page.getByRole('checkbox').first().check();
    await expect(findInset(page)).toHaveCount(0);
    await page.getByRole('button', { name: 'Check', exact: true }).click();
    await stepToOverview(page);
    await expect(findInset(page)).toBeVisible();
  });
}

function logGrids(page: Page): Locator {
  return page.getByRole('group', { name: 'Logs at each step' });
}

function cycle(page: Page): Locator {
  return page.getByRole('group', { name: /^Deadlock: / });
}
