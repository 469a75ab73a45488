/** The assignments page: the list, grading, the draft and the file to hand in. */
import { readFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import { solve } from '../scenarios/testing/assignment-answers.ts';
import { findAxeViolations } from './axe.ts';
import { test } from './fixtures.ts';
import { open, waitForIdle } from './page-actions.ts';

const GRADED = { timeout: 120_000 };

test('a student sees a counterexample, fixes the code and hands it in', async ({ page }) => {
  test.slow();
  await page.setViewportSize({ width: 360, height: 740 });
  await open(page, '#/assignments');
  await page.getByRole('link', { name: 'Recovery in two-phase commit' }).press('Enter');
  const grade = page.getByRole('button', { name: 'Grade' });
  const status = page.getByRole('main').getByRole('status').first();
  await grade.press('Enter');
  await expect(status).toContainText(/Your code fails.*advisory/, GRADED);
  await expect(page.getByRole('img', { name: /^Space-time diagram/ })).toBeVisible();
  await expect(page.getByRole('list', { name: 'Steps' })).toContainText('crash');
  expect(await findAxeViolations(page)).toEqual([]);
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(360);

  await page.getByRole('textbox', { name: 'Protocol source' }).press('ControlOrMeta+a');
  await page.keyboard.insertText(solve('two-phase-commit'));
  await expect(status).toContainText('You have edited the code since.');
  await page.reload();
  await grade.click();
  await waitForIdle(page);
  expect(await status.textContent()).toContain('Your code passes.');
  const saved = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Save the file' }).click();
  expect(readFileSync(await (await saved).path(), 'utf8')).toBe(solve('two-phase-commit'));
});
