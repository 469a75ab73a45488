/** The playground's drafts, over reloads, Back, Forward and a second tab. */
import { expect } from '@playwright/test';
import { test } from './fixtures.ts';
import { open, waitForIdle } from './page-actions.ts';
import {
  SOURCE,
  retitle,
  code,
  errors,
  heading,
  button,
  write,
  openWith,
  listDrafts,
  chooseExample,
} from './playground-actions.ts';

test('a reloaded tab continues its draft, and a second tab cannot replace it', async ({
  page,
  context,
}) => {
  await openWith(page, SOURCE);
  await page.reload();
  await waitForIdle(page);
  await write(page, retitle('First'));
  await page.reload();
  const other = await context.newPage();
  await openWith(other, retitle('Other'));
  await other.close();
  await expect(page.getByText('Saved in this browser.')).toBeVisible();
  await button(page, 'New').click();
  await expect(await listDrafts(page)).toHaveText([/^Other/, /^First/]);
});

test('Back and Forward return to each text as it was left', async ({ page }) => {
  await openWith(page, SOURCE);
  await page.keyboard.insertText('const unfinished =');
  await page.getByRole('link', { name: 'Lessons' }).first().click();
  await expect(code(page)).toHaveCount(0);
  await page.goBack();
  await expect(errors(page)).toContainText(/out of date.*Syntax error/);
  await expect(code(page)).toContainText('const unfinished =');
  await chooseExample(page, 'Lease lock');
  await expect(heading(page)).toHaveText('Lease lock with fencing');
  await page.goBack();
  await expect(code(page)).toContainText('const unfinished =');
  await page.goForward();
  await expect(heading(page)).toHaveText('Lease lock with fencing');
  await page.goBack();
  await expect(errors(page)).toContainText(/out of date.*Syntax error/);
  await write(page, `${SOURCE}const finished = 1;`);
  await expect(await listDrafts(page)).toHaveCount(1);
});

test('Back returns from New to an unfinished text with the same address', async ({ page }) => {
  await open(page, '#/playground');
  await code(page).press('ControlOrMeta+Home');
  await page.keyboard.insertText('unfinished (');
  await waitForIdle(page);
  const address = page.url();
  await button(page, 'New').click();
  await waitForIdle(page);
  expect(page.url()).toBe(address);
  await expect(code(page)).not.toContainText('unfinished');
  await page.goBack();
  await expect(code(page)).toContainText('unfinished');
  await page.goForward();
  await expect(code(page)).not.toContainText('unfinished');
});

test('a deleted draft is not called saved, and can be restored after a reload', async ({
  page,
}) => {
  await openWith(page, SOURCE);
  await listDrafts(page);
  await button(page, 'Delete Ping').click();
  await expect(page.getByText('Edits run as you type.')).toBeVisible();
  await page.reload();
  const drafts = await listDrafts(page);
  await expect(drafts).toHaveCount(0);
  await button(page, 'Restore Ping').click();
  await expect(drafts).toHaveText([/^Ping/]);
  await expect(page.getByText('Saved in this browser.')).toBeVisible();
});
