/** Lesson challenges. The story and the verdict both report that a challenge is solved, and why. */
import { expect } from '@playwright/test';
import { test } from '../support/fixtures.ts';
import { waitForIdle, open, verdict } from '../support/page-actions.ts';

test('an edit solves a challenge, and undo reverts that', async ({ page }) => {
  await open(page, '#/store/put-versus-update?variant=both-put&seed=1&tab=events');
  const story = page.getByRole('complementary', { name: 'Story' });
  await expect(story).not.toContainText('Solved');
  await page.getByRole('combobox', { name: 'Search events' }).fill('B sent put');
  await page
    .getByRole('grid', { name: 'Events' })
    .getByRole('row', { name: /B sent put/ })
    .click();
  await page.keyboard.press('Delete');
  await waitForIdle(page);
  await expect(story).toContainText('Solved. A client never got a reply.');
  await expect(story).not.toContainText('something that the lesson says never happens');
  await expect(verdict(page, /^Verdict: .* Solved\. A client never got a reply/)).toContainText(
    'Solved',
  );
  await page.keyboard.press('Control+z');
  await waitForIdle(page);
  await expect(story).not.toContainText('Solved');
});

test('a challenge solved by changing a parameter is reported as solved', async ({ page }) => {
  await open(page, '#/store/two-entries?variant=once-told-so&seed=1&rounds=3');
  const story = page.getByRole('complementary', { name: 'Story' });
  for (let seeds = 0; seeds < 30 && !(await story.textContent())?.includes('Solved'); seeds++) {
    await page.keyboard.press('r');
    await waitForIdle(page);
  }
  await expect(story).toContainText('Solved. A notified B that one pair was complete');
});
