/**
 * A lesson's outcome table. It shows a rate for each choice and variant, and each rate opens a run.
 */
import { expect } from '@playwright/test';
import { test } from '../support/fixtures.ts';
import { waitForIdle, open, LONG_WAIT } from '../support/page-actions.ts';

const LESSON = 'raft/disruptive-server';

test('the table fills on request, and opens runs', async ({ page }) => {
  await open(page, `#/${LESSON}?show`);
  const story = page.getByRole('complementary', { name: 'Story' });
  await story.getByRole('button', { name: /^Run all \d+$/ }).click();
  await expect(story.getByRole('button', { name: 'Stop', exact: true })).toBeVisible();
  await expect(story.getByRole('button', { name: /^Run all/ })).toBeVisible(LONG_WAIT);
  const caption = (await story.getByText(/ \(out of 50 runs\):$/).textContent()) ?? '';
  const cell = story.getByRole('button', { name: /^[1-9]\d*% ?, \d+ of 50 runs$/ }).last();
  await cell.click();
  await waitForIdle(page);
  await expect(cell).toHaveAttribute('aria-current', 'true');
  await expect(story.locator('button[aria-current="true"]')).toHaveCount(1);
  const ended = story.getByRole('list', { name: 'How it ended' });
  await expect(ended).toContainText(caption.split(' (out of')[0] ?? '');

  // The table follows when the same choice is made in the parameters.
  await page.getByRole('banner').getByRole('button', { name: /seed/i }).click();
  const choices = page.getByRole('dialog', { name: 'Settings' }).getByRole('combobox');
  await choices.selectOption({ index: 0 });
  await page.keyboard.press('Escape');
  await waitForIdle(page);
  await expect(cell).not.toHaveAttribute('aria-current');
  await expect(story.locator('tbody').first().locator('[aria-current="true"]')).toHaveCount(1);
});

test('the table and Explore are hidden until the question is answered', async ({ page }) => {
  await open(page, `#/${LESSON}`);
  await expect(page.getByRole('button', { name: 'Show me', exact: true })).toBeVisible();
  await expect(page.getByRole('button', { name: /^Run all/ })).toHaveCount(0);

  await expect(
    page.getByRole('button', { name: /^(Explore|Minimal counterexample)$/ }),
  ).toHaveCount(0);
});
