/** The settings of a live run, and the suggestions that change them or open a lesson. */
import { expect } from '@playwright/test';
import { test } from '../support/fixtures.ts';
import { button, caption, enter, press } from '../support/live-page.ts';
import { expectFingerprint, getFingerprint, open } from '../support/page-actions.ts';

test('a feature’s switch repeats the actions, and the link has it', async ({ page }) => {
  await open(page, '#/live/raft');
  await enter(page, 'crash S3');
  await press(page, 'Settings');
  await page.getByRole('switch', { name: 'PreVote' }).click();
  await expect(caption(page)).toContainText(/S3 crashed.*pre-vote/);
  await expect(page).toHaveURL(/prevote=1/);
  await page.getByRole('switch', { name: 'PreVote' }).click();
  await expect(page).not.toHaveURL(/prevote/);
});

test('Figure 8 opens in Present, and More returns to the run', async ({ page }) => {
  await open(page, '#/live/raft?snapshots=1');
  await enter(page, 'crash S1');
  const fingerprint = await getFingerprint(page);
  await press(page, 'Present', 'More', /Figure 8/);
  await expect(page).toHaveURL(/raft\/figure-8\?variant=paper&.*present/);
  await expect(caption(page)).toContainText('Figure 8');
  await press(page, 'More');
  await button(page, 'Back to the live cluster').last().click();
  await expect(page).toHaveURL(/live\/raft.*present/);
  await expectFingerprint(page, fingerprint);
});

test('a live lesson takes a seed, and a parameter within its range', async ({ page }) => {
  await open(page, '#/raft/election?run.screen=live');
  await press(page, 'Settings');
  const field = page.getByRole('spinbutton', { name: / ms\)$/ }).first();
  await field.fill('-1');
  await field.press('Enter');
  await expect(field).toBeFocused();
  await field.fill('77');
  await field.press('Enter');
  await expect(page).toHaveURL(/=77\b/);
  await page.getByRole('textbox', { name: 'Seed' }).fill('4321');
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL(/seed=4321/);
});
