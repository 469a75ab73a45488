/** Code from 0.4.0: its links keep their runs, and the page says where a verdict was wrong. */
import { expect, type Locator, type Page } from '@playwright/test';
import { readFileSync } from 'node:fs';
import { test } from '../support/fixtures.ts';
import {
  BRIEF,
  expectFingerprint,
  getShareLink,
  open,
  waitForIdle,
} from '../support/page-actions.ts';
import { openChoices } from '../support/page-actions.ts';

const LINKS = JSON.parse(
  readFileSync('compatibility/testdata/old-rules-f0c7a47/links.json', 'utf8'),
) as Record<'rollback' | 'backup' | 'refund' | 'first-job', { readonly link: string }>;
const ROLLBACK = LINKS.rollback.link;
const FINGERPRINT = '7ddff5f5d4d43eb9';
const VIOLATED = 'By today’s rules, “an abort undoes the write” is violated.';
const SEARCHED = 'Searches follow today’s rules';

const offer = (page: Page): Locator => page.getByRole('link', { name: 'Open with today’s rules' });

async function press(page: Page, name: string | RegExp): Promise<void> {
  await page.getByRole('button', { name, exact: true }).click();
  await waitForIdle(page);
}

async function confirm(page: Page, link: string): Promise<void> {
  await open(page, link);
  await press(page, /^Run/);
}

test('an old link keeps its run, and offers the run by today’s rules', async ({ page }) => {
  await confirm(page, ROLLBACK);
  await expectFingerprint(page, FINGERPRINT);
  await expect(page.getByText(VIOLATED)).toBeVisible();
  expect(await getShareLink(page)).toContain('code=1.');
  await page.reload();
  await waitForIdle(page);
  await expect(page).toHaveURL(/code=1\./);

  await offer(page).click();
  await expect(page).toHaveURL(/code=2\./);
  await expect(page.getByRole('main')).toContainText('db.row = {n: 5}');
  await expect(offer(page)).toBeHidden();
});

test('an edit and Explore follow today’s rules, and say so', async ({ page }) => {
  await confirm(page, ROLLBACK);
  await page.getByRole('textbox', { name: 'Protocol source' }).press('ControlOrMeta+End');
  await page.keyboard.insertText('// Edited.');
  await expect(page.getByText('The editor follows today’s rules.')).toBeVisible();
  await expect(page).toHaveURL(/code=2\./);

  await open(page, `${ROLLBACK.replace('#/', '#/explore/')}&${BRIEF}`);
  await expect(page.getByText(SEARCHED)).toBeVisible();
  await expect(page).toHaveURL(/explore.*code=2\./);

  await open(page, ROLLBACK);
  await press(page, 'Explore');
  await expect(page.getByText(SEARCHED)).toBeVisible();
  await expect(page).toHaveURL(/explore.*code=2\./);
  await expect(page.getByRole('main')).toContainText('(in the original run)');
});

test('code that is now refused keeps its run, and opens with its error', async ({ page }) => {
  await confirm(page, LINKS.refund.link);
  await expect(page.getByText('Today’s rules refuse it.')).toBeVisible();
  await press(page, 'Explore');
  await expect(page.getByRole('alert')).toContainText(/“paid.entry”.*previous run is still shown/);
  await offer(page).click();
  await expect(page.getByRole('log', { name: 'Errors' })).toContainText('“paid.entry”');
});

test('an embed and a live run say it too, unless nothing differs', async ({ page }) => {
  await open(page, `${ROLLBACK}&embed`);
  await expect(offer(page)).toHaveAttribute('target', '_blank');
  await open(page, `${LINKS['first-job'].link}&embed`);
  await expectFingerprint(page, '3815cfad7bfcd4d5');
  await expect(offer(page)).toBeHidden();
  await confirm(page, `${LINKS.backup.link.replace(/&fp=.*/, '')}&run.until=500000&run.open`);
  await expect(page.getByText('“the backup never changes” is violated.')).toBeVisible();
  await expect(page).toHaveURL(/code=1\./);
});

test('an old lesson reveals nothing before the answer, and has today’s key', async ({ page }) => {
  const lesson = LINKS['first-job'].link.replace(/&seed=.*/, '');
  await open(page, `${lesson}&seed=2&ask`);
  await expect(page.getByRole('heading', { name: 'Which job can run first?' })).toBeVisible();
  await expect(page.locator('body')).not.toContainText('today’s rules');
  await open(page, `${lesson}&seed=2&story.stage=answer`);
  await expect(offer(page)).toHaveAttribute('href', /code=2\..*stage=lab/);

  await open(page, `${lesson}&seed=1&ask`);
  for (const name of [/\bb$/, /\bc$/]) await page.getByRole('checkbox', { name }).check();
  await press(page, 'Check');
  await expect(page.getByRole('region', { name: 'What happened' })).toContainText('Correct');
  await openChoices(page);
  await press(page, 'Show a run: c');
  await expect(page).toHaveURL(/code=1\..*outcome=2/);
});
