/** The tables. Covers searching, selecting and copying rows, and expanding truncated text. */
import { expect, type Page } from '@playwright/test';
import { test } from '../support/fixtures.ts';
import { openTables, waitForIdle, currentRow, open } from '../support/page-actions.ts';

const RACE = '#/store/put-versus-update?variant=both-update&seed=1';
const EVENTS = `${RACE}&tab=events`;

test.describe('with a clipboard', () => {
  test.use({ permissions: ['clipboard-read', 'clipboard-write'] });

  test('a user filters events by field and copies some rows', async ({ page }) => {
    await open(page, EVENTS);
    const field = page.getByRole('combobox', { name: 'Search events' });
    await field.fill('node=server kind=');
    await expect(page.getByText('“kind” needs a value after =.')).toBeVisible();
    await page.getByRole('option', { name: 'kind=deliver' }).click();
    await expect(field).toHaveValue('node=server kind=deliver ');
    await expect(page.getByText('4 of 38')).toBeVisible();
    await expect(events(page).getByRole('row')).toHaveCount(5);
    await waitForIdle(page);
    await expect(page).toHaveURL(/find=node%3Dserver%20kind%3Ddeliver/);

    await events(page)
      .getByRole('row', { name: /received update/ })
      .first()
      .click();
    await events(page)
      .getByRole('row', { name: /received get/ })
      .first()
      .click({ modifiers: ['Shift'] });
    await page.getByRole('button', { name: 'Copy 3 rows' }).click();
    await expect(page.getByText('Copied 3 rows.')).toBeVisible();
    const [head, ...rows] = (await readClipboard(page)).split('\n');
    expect(head).toBe('Time\tWhere\tWhat\tEvent');
    expect(rows).toHaveLength(3);
    expect(rows[0]).toMatch(/^[\d.]+ ms\tserver\tserver received update .*\t\d+$/);
  });

  test('copied text that looks like a formula stays text in a spreadsheet', async ({ page }) => {
    const notes = ['=1+1', '"open', '-5'].map((node, at) => ({
      at,
      kind: 'note',
      node,
      data: 'x',
    }));
    const recording = { format: 'lightcone-recording', version: 1, events: notes };
    await open(page, '#/');
    await page.getByLabel('Run file').setInputFiles({
      name: 'formulas.json',
      mimeType: 'application/json',
      buffer: Buffer.from(JSON.stringify(recording)),
    });
    await openTables(page, 'Events');
    await page.getByRole('button', { name: 'Copy 3 rows' }).click();
    await expect(page.getByText('Copied 3 rows.')).toBeVisible();
    const rows = (await readClipboard(page)).split('\n').slice(1);
    expect(rows.map((row) => row.split('\t')[1])).toEqual(["'=1+1", '"""open"', '-5']);
  });

  test('by keyboard alone: complete, select, copy, move between cells', async ({ page }) => {
    await open(page, EVENTS);
    await page.keyboard.press('/');
    await page.keyboard.type('ki');
    await page.keyboard.press('ArrowDown');
    await page.keyboard.press('Enter');
    await page.keyboard.type('sen');
    await page.keyboard.press('ArrowDown');
    await page.keyboard.press('Enter');
    const field = page.getByRole('combobox', { name: 'Search events' });
    await expect(field).toHaveValue('kind=send ');
    await page.keyboard.type('-server loud=1');
    await expect(page.getByText('Unknown field “loud”')).toBeVisible();
    await field.fill('kind=send');
    await events(page).focus();
    await page.keyboard.press('Home');
    await page.keyboard.press('Shift+ArrowDown');
    await page.keyboard.press('Control+c');
    await expect(page.getByText('Copied 2 rows.')).toBeVisible();
    expect(await readClipboard(page)).toMatch(/^Time\tWhere\tWhat\tEvent\n.*\n.*$/);
    await page.keyboard.press('Control+a');
    await page.keyboard.press('Control+c');
    await expect(page.getByText('Copied 8 rows.')).toBeVisible();
    await page.keyboard.press('Escape');
    await page.keyboard.press('ArrowRight');
    await expect(events(page).locator('[role=gridcell][data-active]')).toHaveText(/ms$/);
    await page.keyboard.press('ArrowLeft');
    await page.keyboard.press('Enter');
    await expect(currentRow(page)).toBeVisible();
  });
});

test('a user searches by the light cone of the selected event', async ({ page }) => {
  await open(page, EVENTS);
  const field = page.getByRole('combobox', { name: 'Search events' });
  await field.fill('concurrent');
  await expect(page.getByText(/^Select an event first/)).toBeVisible();
  await field.fill('');
  await events(page).getByRole('row').nth(3).click();
  await page.getByRole('button', { name: 'How to search' }).click();
  await page.getByRole('button', { name: 'past', exact: true }).click();
  await expect(field).toHaveValue('past');
  await expect(page.getByText(/^\d+ of 38$/)).toBeVisible();
});

test('the tables show node states, and sort calls by time', async ({ page }) => {
  await open(page, `${RACE}&tab=state`);
  const states = page.getByRole('treegrid', { name: 'States at the playhead' });
  await expect(states.getByRole('row', { name: /server/ }).first()).toBeVisible();
  await states.getByRole('row', { name: /^▸?A program/ }).click();
  await expect(states.getByRole('row', { level: 2 }).first()).toBeVisible();
  await expect(states.getByText('(changed)').first()).toBeAttached();
  await states.focus();
  await page.keyboard.press('ArrowLeft');
  await expect(states.getByRole('row', { level: 2 })).toHaveCount(0);

  await page.getByRole('tab', { name: 'Operations' }).click();
  const calls = page.getByRole('grid', { name: 'Operations' });
  await calls.getByRole('button', { name: 'Duration' }).click();
  await expect(calls.getByRole('columnheader', { name: 'Duration' })).toHaveAttribute(
    'aria-sort',
    'ascending',
  );
  const durations = await calls.locator('[role=gridcell]:nth-child(2)').allTextContents();
  const numbers = durations.map((text) => Number.parseFloat(text));
  expect(numbers).toEqual(numbers.toSorted((a, b) => a - b));
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true });

  test('tapping a truncated row shows its full text', async ({ page }) => {
    await open(page, `${RACE}&find=reply`);
    const row = events(page)
      .getByRole('row', { name: /server sent reply/ })
      .first();
    const before = (await row.boundingBox())?.height ?? 0;
    await row.tap();
    await waitForIdle(page);
    const cell = row.getByRole('gridcell').last();
    const fits = await cell.evaluate((one) => one.scrollWidth <= one.clientWidth);
    expect(fits).toBe(true);
    await expect.poll(async () => (await row.boundingBox())?.height).toBeGreaterThanOrEqual(before);
  });

  for (const tab of ['state', 'operations', 'verdicts']) {
    test(`cell text stays within its row: ${tab}`, async ({ page }) => {
      await open(page, `#/raft/figure-8?tab=${tab}`);
      const overflowing = await page
        .locator('[role=row][aria-selected] > [role=gridcell]')
        .evaluateAll((cells) =>
          cells.filter((cell) => {
            const row = cell.parentElement!.getBoundingClientRect();
            return cell.getBoundingClientRect().bottom > row.bottom + 1;
          }),
        );
      expect(overflowing).toHaveLength(0);
    });
  }
});

function events(page: Page) {
  return page.getByRole('grid', { name: 'Events' });
}

function readClipboard(page: Page): Promise<string> {
  return page.evaluate(() => navigator.clipboard.readText());
}
