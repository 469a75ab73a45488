/** The lab's header: one row, the folded variants, and “Show the bug”. */
import { expect, type Page } from '@playwright/test';
import { test } from '../support/fixtures.ts';
import { chooseVariant, expectSeed } from '../support/header-actions.ts';
import { open, verdict, waitForIdle } from '../support/page-actions.ts';

test.use({ viewport: { width: 1280, height: 720 } });

test('a buggy variant shows its bug in one click', async ({ page }) => {
  await open(page, '#/classics/two-phase-commit?variant=no-log&seed=1');
  await expect(verdict(page, 'every claim holds in this run')).toBeVisible();
  await showBug(page);
  await expect(page).toHaveURL(/variant=no-log&seed=/);
  await page.goBack();
  await expectSeed(page, 1);
  await chooseVariant(page, 'log and resend');
  await expect(bugButton(page)).toBeHidden();
});

test('a bug that needs a fault or the model checker says so', async ({ page }) => {
  await open(page, '#/queries/ask-the-database?variant=redis');
  await showBug(page);
  await expect(page.getByText('The Redis key works until its owner crashes.')).toBeVisible();
  await open(page, '#/models/election?variant=forgets-its-vote');
  await showBug(page);
  await expect(page.getByText('The model checker found this run.')).toBeVisible();
});

test('ten variants fit in one row, and a chosen one keeps its button', async ({ page }) => {
  await open(page, '#/ring/resize?seed=1');
  const header = page.getByRole('banner');
  expect((await header.boundingBox())?.height).toBeLessThan(48);
  await chooseVariant(page, 'waits in phase 1 only');
  await expect(header.getByRole('radio')).toHaveCount(2);
  await header.getByRole('radio').last().click();
  await expect(header.getByRole('radio').last()).toBeChecked();
  await expect(header.getByRole('radio').first()).toHaveText('waits in phase 1 only');
});

function bugButton(page: Page) {
  return page.getByRole('banner').getByRole('button', { name: 'Show the bug' });
}

async function showBug(page: Page): Promise<void> {
  await bugButton(page).click();
  await waitForIdle(page);
  await expect(verdict(page, /^Verdict/)).toHaveAttribute('data-tone', 'violated');
  await expect(bugButton(page)).toBeHidden();
}
