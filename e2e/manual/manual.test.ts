/** The manual in the page: its routes, search and examples, and the tutorial beside the editor. */
import { expect, type Page } from '@playwright/test';
import { findAxeViolations } from '../support/axe.ts';
import { test } from '../support/fixtures.ts';
import {
  getFingerprint,
  open,
  verdict,
  waitForIdle,
  expectFingerprint,
  expectOtherFingerprint,
} from '../support/page-actions.ts';

const title = (page: Page) => page.getByRole('heading', { level: 1 });
const link = (page: Page, name: string | RegExp) => page.getByRole('link', { name, exact: true });
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const code = (page: Page) => page.getByRole('textbox', { name: 'Protocol source' });

test('an example opens as a run, and Back returns to it', async ({ page }) => {
  await open(page, '#/docs/guide/importing');
  expect(await findAxeViolations(page)).toEqual([]);
  const example = page.getByTitle('history.edn');
  await example.click();
  await expect(verdict(page, /linearizable/i)).toBeVisible();
  await page.goBack();
  await expect(example).toBeInViewport();
});

test('an example opens in the playground, and Back returns to the manual', async ({ page }) => {
  await open(page, '#/docs/guide/writing-lessons');
  await link(page, 'a complete lesson').click();
  await getFingerprint(page);
  await expect(code(page)).toContainText('A deposit that arrives twice');
  await page.goBack();
  await expect(title(page)).toHaveText('Writing lessons');
  await open(page, '#/playground?page=guide/writing-lessons&example=none.ts');
  await getFingerprint(page);
  await expect(page.getByText('The manual has no such example.')).toBeVisible();
});

test('the tutorial loads each step beside the editor, and keeps an edit', async ({ page }) => {
  await open(page, '#/docs/guide/writing-protocols');
  await link(page, 'Open step 2 in the playground').click();
  const tutorial = page.getByRole('region', { name: 'Tutorial' });
  await expect(tutorial.getByRole('heading', { name: /^2\./ })).toBeInViewport();
  const second = await getFingerprint(page);
  const left = await tutorial.boundingBox();
  const right = await code(page).boundingBox();
  expect(left.x + left.width).toBeLessThanOrEqual(right.x);
  await code(page).press('ControlOrMeta+End');
  await page.keyboard.insertText('// Mine');
  await button(page, 'Load step 4').click();
  await expectOtherFingerprint(page, second);
  await button(page, 'Step 6').click();
  await expect(verdict(page, /reader read 0/)).toBeVisible();
  expect(await findAxeViolations(page)).toEqual([]);
  await button(page, 'Drafts').click();
  await page
    .getByRole('dialog')
    .getByRole('button', { name: /^Primary and backup/ })
    .click();
  await waitForIdle(page);
  await code(page).press('ControlOrMeta+End');
  await expect(code(page)).toContainText('// Mine');
  await page.reload();
  await expect(button(page, 'Step 6')).toHaveAttribute('aria-current', 'step');
  await expect(tutorial.getByRole('heading', { name: /^6\./ })).toBeInViewport();
  await button(page, 'Close the tutorial').click();
  await expect(tutorial).toBeHidden();
});

test('a step of the tutorial has its own run, whatever was open before', async ({ page }) => {
  await open(page, '#/playground?tutorial=4');
  const fourth = await getFingerprint(page);
  await button(page, 'Examples').click();
  await page.getByRole('dialog').getByRole('button', { name: 'Redlock, restart' }).click();
  await expectOtherFingerprint(page, fourth);
  await button(page, 'Step 4').click();
  await expectFingerprint(page, fourth);
});

test('Help and errors link to the manual, and a wrong page gets a suggestion', async ({ page }) => {
  await open(page, '#/store/counter?seed=7');
  await button(page, 'Help').click();
  await expect(link(page, 'manual')).toHaveAttribute('href', '#/docs');
  await page.keyboard.press('Escape');
  await open(page, '#/store/counter?seed=x');
  await expect(link(page, 'Read the manual')).toHaveAttribute(
    'href',
    '#/docs/reference/run-format',
  );
  await open(page, '#/doc');
  await expect(link(page, 'Open #/docs')).toBeVisible();
  await open(page, '#/lock');
  await expect(link(page, 'See all lessons')).toBeVisible();
  await expect(link(page, 'Open #/docs')).toBeHidden();
  await open(page, '#/docs/importng');
  await page.getByRole('alert').getByRole('link').click();
  await expect(page).toHaveURL(/#\/docs\/guide\/importing$/);
});
