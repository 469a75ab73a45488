/**
 * Screen reader announcements. Every step is announced with the same text as in the table of
 * events.
 */
import { expect, type Page } from '@playwright/test';
import { test } from '../support/fixtures.ts';
import { waitForIdle, currentRow, open } from '../support/page-actions.ts';

const LESSON = '#/store/counter?seed=2&tab=events';

test('stepping through a lesson announces every event as the table describes it', async ({
  page,
}) => {
  await open(page, LESSON);
  await page.keyboard.press('Home');
  const announced = new Set<string>();
  for (let row = 1; row === 1 || !(await isAtEnd(page)); row++) {
    if (row > 1) await page.keyboard.press('ArrowRight');
    await waitForIdle(page);
    const announcement = await getAnnouncement(page);
    const [, , description = '', number = ''] = await currentRow(page)
      .getByRole('gridcell')
      .allTextContents();
    expect(announcement).toContain(description);
    announced.add(number);
  }
  const grid = page.getByRole('grid', { name: 'Events' });
  // The first row of a grid is its header.
  expect(announced.size).toBe(Number(await grid.getAttribute('aria-rowcount')) - 1);
});

test('a verdict and a new outcome are announced', async ({ page }) => {
  await open(page, '#/store/put-versus-update?variant=both-update&seed=1');
  const expected = 'both update (last write wins), seed 1. A silent conflict occurred. B read';
  await expect(announcer(page)).toContainText(expected);
  await page.keyboard.press('.');
  await expect(announcer(page)).toHaveText(/^A silent conflict occurred\. B read roadster after/);
  await page.keyboard.press('v');
  await expect(announcer(page)).toHaveText(/No silent conflict occurred\. /);
});

function announcer(page: Page) {
  return page.locator('[data-announcer]');
}

async function getAnnouncement(page: Page): Promise<string> {
  return (await announcer(page).textContent()) ?? '';
}

async function isAtEnd(page: Page): Promise<boolean> {
  const row = await currentRow(page).getAttribute('aria-rowindex');
  const grid = page.getByRole('grid', { name: 'Events' });
  return row === (await grid.getAttribute('aria-rowcount'));
}
