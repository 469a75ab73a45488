/** The playground's drafts, over reloads, Back, Forward and a second tab. */
import { expect } from '@playwright/test';
import { freshTest, test } from '../support/fixtures.ts';
import { open, waitForIdle } from '../support/page-actions.ts';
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
} from '../support/playground-actions.ts';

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

for (const [place, link] of [
  ['the playground', '#/playground'],
  ['an assignment', '#/assignments?open=two-phase-commit'],
]) {
  freshTest(`Undo and Redo in ${place} survive a reload`, async ({ page }) => {
    await open(page, link);
    await write(page, `${SOURCE}// only copy`);
    await page.keyboard.press('Shift+Home');
    await page.keyboard.press('Delete');
    await expect(code(page)).not.toContainText('only copy');
    await page.reload();
    await waitForIdle(page);
    await code(page).press('ControlOrMeta+z');
    await expect(code(page)).toContainText('only copy');
    await page.reload();
    await waitForIdle(page);
    await code(page).press('ControlOrMeta+Shift+Z');
    await expect(code(page)).not.toContainText('only copy');
  });
}

freshTest('a draft needs no consent, and waits for a key after a crash', async ({ page }) => {
  // A tab that closes while it loads the same code leaves that code unconfirmed.
  await page.addInitScript(() => {
    if (window === top) localStorage.removeItem('lightcone.confirmed-code');
  });
  await openWith(page, SOURCE);
  await page.reload();
  await expect(heading(page)).toHaveText('Ping');
  await code(page).press('ControlOrMeta+End');
  await page.keyboard.insertText('const unfinished =');
  await page.reload();
  await expect(errors(page)).toContainText('Syntax error');
  await expect(code(page)).toContainText('const unfinished =');
  await write(page, retitle('Mine'));

  await page.addInitScript(() => {
    if (window === top) sessionStorage.setItem('lightcone.sandbox-busy', '1');
  });
  await page.reload();
  await expect(errors(page)).toContainText('The tab crashed');
  await code(page).press('ControlOrMeta+Enter');
  await expect(heading(page)).toHaveText('Mine');
});

freshTest('a reload shows the last text, even if the browser drops its entry', async ({ page }) => {
  await openWith(page, SOURCE);
  await page.keyboard.insertText('const unfinished =');
  await page.addInitScript(() => history.replaceState(null, ''));
  await page.reload();
  await expect(code(page)).toContainText('const unfinished =');
});

freshTest('the editor keeps the focus when the first run arrives', async ({ page, context }) => {
  const sandbox = Promise.withResolvers<void>();
  await context.route(/sandbox\.html/, async (route) => {
    await sandbox.promise;
    await route.continue();
  });
  await page.goto('./#/playground');
  await code(page).click();
  await expect(heading(page)).toHaveText('Playground');
  const gaps = await page.evaluateHandle(() => {
    const found: string[] = [];
    const observer = new MutationObserver(() => {
      const { shadowRoot, tagName } = document.activeElement;
      if (!shadowRoot?.activeElement) found.push(tagName);
    });
    observer.observe(document.body, { childList: true, subtree: true });
    return found;
  });
  sandbox.resolve();
  await waitForIdle(page);
  await expect(heading(page)).not.toHaveText('Playground');
  expect(await gaps.jsonValue()).toEqual([]);
});
