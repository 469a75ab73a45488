/** Present, embeds and images keep the view on the screen, and the first two keep its actions. */
import { expect, type Page } from '@playwright/test';
import { test } from '../support/fixtures.ts';
import { chooseAction } from '../support/lab-actions.ts';
import {
  getFingerprint,
  open,
  stepper,
  waitForIdle,
  openAsNewUser,
  expectFingerprint,
} from '../support/page-actions.ts';

const TOPOLOGY = '#/raft/leader-in-the-minority?show=topology';

test('a presented topology goes on after its leader crashes', async ({ page }) => {
  await open(page, TOPOLOGY);
  const unedited = await getFingerprint(page);
  await page.getByRole('button', { name: 'Present' }).click();
  await crashLeader(page);
  await expect(page).toHaveURL(/run\.until=\d+.*show=topology&present/);
  await page.keyboard.press('ArrowRight');
  await expect(stepper(page)).toContainText('1 /');
  await page.getByRole('button', { name: 'Undo' }).click();
  await waitForIdle(page);
  await expectFingerprint(page, unedited);
});

test('an embedded topology has the actions', async ({ page }) => {
  await open(page, `${TOPOLOGY}&embed`);
  await crashLeader(page);
  await expect(page.getByRole('button', { name: 'Undo' })).toBeVisible();
});

test('a presented comparison steps through both runs, also from its link', async ({ page }) => {
  await open(page, '#/store/counter?seed=7&with-variant=compare-and-swap');
  await page.getByRole('button', { name: 'Present' }).click();
  await waitForIdle(page);
  await page.keyboard.press('PageDown');
  await expect(page).toHaveURL(/present&story\.step=1/);
  await openAsNewUser(page);
  await page.keyboard.press('PageDown');
  await expect(stepper(page)).toContainText('2 /');
  await expect(page.getByRole('img', { name: /^Space-time/ })).toHaveCount(2);
});

async function crashLeader(page: Page): Promise<void> {
  await waitForIdle(page);
  await page.getByRole('button', { name: /^S3: leader, term 2/ }).click();
  await chooseAction(page, 'Crash');
  await expect(page.getByRole('button', { name: /^S\d: leader, term 3/ })).toBeVisible();
}
