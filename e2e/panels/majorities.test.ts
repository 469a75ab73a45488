/** The majorities panel, in a run that removes two servers at once. */
import { expect } from '@playwright/test';
import { test } from '../support/fixtures.ts';
import { chooseVariant } from '../support/header-actions.ts';
import { openTables, waitForIdle, open, verdict } from '../support/page-actions.ts';

test('stepping through the presented story shows the two majorities', async ({ page }) => {
  await open(page, '#/raft/membership?show&present&story.step=1');
  const title = page.getByRole('region', { name: 'Majorities' }).getByRole('heading');
  const step = page.getByRole('status', { name: 'This step' });
  while (!(await step.textContent())?.includes('both sides commit')) {
    await page.getByRole('button', { name: 'Next', exact: true }).click();
    await waitForIdle(page);
  }
  await expect(title).toHaveText('Two majorities share no server');
});

test('removing two servers at once gives two majorities', async ({ page }) => {
  await open(page, '#/raft/membership?show');
  await openTables(page);
  await expect(
    verdict(page, /^Verdict: Both sides of the partition committed commands/),
  ).toBeVisible();
  const panel = page.getByRole('region', { name: 'Majorities' });
  await panel
    .getByRole('button', { name: /^At [\d.]+ ms, two majorities share no server$/ })
    .click();
  await expect(panel.getByRole('heading')).toHaveText('Two majorities share no server');
  await expect(panel).toContainText('S1 leads term 3. Members: S1, S3, S4.');
  await expect(panel).toContainText('S2 leads term 2. Members: S2, S3, S4.');

  for (const fix of ['single-server change, 2015 fix', 'joint consensus']) {
    await chooseVariant(page, fix);
    await expect(verdict(page, /^Verdict: every (?:exercised )?claim holds/)).toBeVisible();
    await expect(panel.getByRole('button', { name: /two majorities/ })).toHaveCount(0);
  }
});
