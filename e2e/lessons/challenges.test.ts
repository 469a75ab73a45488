/**
 * The challenges page. Covers each kind of challenge, failed attempts, hints, solutions and stored
 * points.
 */
import { expect } from '@playwright/test';
import { test } from '../support/fixtures.ts';
import { openTables, waitForIdle, open } from '../support/page-actions.ts';

test('one edit breaks a run, and the edit is graded immediately', async ({ page }) => {
  await open(page, '#/challenges?play=make/lost-booking');
  await page.getByRole('link', { name: 'Open the run' }).click();
  const strip = page.getByRole('region', { name: 'Challenge: The lost booking' });
  await expect(strip).toBeVisible();
  await openTables(page, 'Events');
  await page.getByRole('combobox', { name: 'Search events' }).fill('A sent get');
  const events = page.getByRole('grid', { name: 'Events' });
  await events.getByRole('row', { name: /A sent get/ }).click();
  await page.keyboard.press('Delete');
  await waitForIdle(page);
  await expect(strip).toContainText('Not yet.');
  await strip.getByRole('button', { name: 'Show a hint' }).click();
  await page.keyboard.press('Control+z');
  await page.getByRole('combobox', { name: 'Search events' }).fill('B sent update');
  await events.getByRole('row', { name: /B sent update/ }).click();
  await page.keyboard.press('Delete');
  await waitForIdle(page);
  await expect(strip).toContainText('Solved: 5 points.');
  await open(page, '#/challenges');
  const card = page.getByRole('listitem').filter({ hasText: 'The lost booking' });
  await expect(card).toContainText('Solved: 5 points');
});

test('steps can be put in order, and a run shows why an order is wrong', async ({ page }) => {
  await open(page, '#/challenges?play=order/where-the-lock-goes');
  const steps = page.getByRole('region', { name: 'Steps to choose from' });
  const addStep = (name: RegExp) => steps.getByRole('button', { name }).click();
  await addStep(/^get the counter/);
  await addStep(/^update the counter/);
  await page.getByRole('button', { name: 'Run it' }).click();
  await waitForIdle(page);
  const outcome = page.getByRole('region', { name: 'What came of it' });
  await expect(outcome).toContainText('Not yet.');
  await expect(outcome.getByRole('img', { name: /^Space-time diagram/ })).toBeVisible();
  await addStep(/^put the lock/);
  await page.getByRole('button', { name: /^Earlier: put the lock/ }).click();
  await page.getByRole('button', { name: /^Earlier: put the lock/ }).click();
  await addStep(/^remove the lock/);
  await page.getByRole('button', { name: 'Run it' }).click();
  await waitForIdle(page);
  await expect(outcome).toContainText('Solved: 6 points.');
});

test('a rule is fixed, and a prediction counts once', async ({ page }) => {
  await open(page, '#/challenges?play=repair/refused-and-now');
  await page.getByRole('radio').last().check();
  await page.getByRole('button', { name: 'Run it' }).click();
  await waitForIdle(page);
  await expect(page.getByRole('region', { name: 'What came of it' })).toContainText('Solved');
  await open(page, '#/challenges?play=predict/one-more-server');
  const outcome = page.getByRole('region', { name: 'What came of it' });
  for (const [answer, text] of [
    ['Yes, A still gets replies', 'Not yet.'],
    ['No, A gets no more replies', 'Only the first prediction earns points.'],
  ] as const) {
    for (const choice of await page.getByRole('radio', { name: answer }).all()) {
      await choice.check();
    }
    await page.getByRole('button', { name: 'See what happens' }).click();
    await waitForIdle(page);
    await expect(outcome).toContainText(text);
  }
});
