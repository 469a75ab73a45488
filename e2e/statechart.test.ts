/** A selected node's statechart: it needs no scrolling, and it follows the run. */
import { expect, type Page } from '@playwright/test';
import { test } from './fixtures.ts';
import { open } from './page-actions.ts';

test.use({ viewport: { width: 1280, height: 720 } });

test('a lane’s name opens its statechart, which follows the playhead', async ({ page }) => {
  await open(page, '#/raft/election?seed=1');
  await page.getByRole('list', { name: 'Nodes' }).getByRole('button', { name: 'S3' }).click();
  await page.keyboard.press('Escape');
  const time = page.getByRole('slider', { name: 'Time' });
  await time.press('End');
  await expectActiveState(page, 'leader');
  await time.press('Home');
  await expectActiveState(page, 'candidate');
  await time.click({ position: { x: 1, y: 8 } });
  await expectActiveState(page, 'follower');
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  await expectActiveState(page, 'leader');
});

async function expectActiveState(page: Page, name: string): Promise<void> {
  const chart = page.getByRole('region', { name: 'Chart' });
  await expect(chart.locator('g[data-live]')).toContainText([name]);
  await expect(chart.locator('g[data-live]').last()).toBeInViewport({ ratio: 1 });
  await expect(chart.getByRole('img', { name: /^State machine/ })).toBeInViewport({ ratio: 1 });
}
