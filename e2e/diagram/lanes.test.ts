/** Arranging the diagram's lanes, and switching its axis. */
import { expect, type Locator, type Page } from '@playwright/test';
import { test } from '../support/fixtures.ts';
import { chooseAction, chooseView, openSubmenu, openViewMenu } from '../support/lab-actions.ts';
import { waitForIdle, open } from '../support/page-actions.ts';

const RACE = '#/raft/replication?seed=1';

test('lane headers hide, collapse and pin lanes, by mouse and by keyboard', async ({ page }) => {
  await open(page, RACE);
  await expect(laneHeaders(page)).toHaveText(['A', 'S1', 'S2', 'S3', 'S4', 'S5']);
  await laneHeader(page, 'S2').click();
  await chooseAction(page, 'Arrange the lane', 'Hide');
  await expect(laneHeaders(page)).toHaveText(['A', 'S1', 'S3', 'S4', 'S5']);
  await expect(page).toHaveURL(/lanes=0-1-2h-3-4-5/);

  await laneHeader(page, 'S5').focus();
  await page.keyboard.press('Enter');
  await openSubmenu(page, 'Arrange the lane');
  await page.getByRole('menuitem', { name: 'Pin to the top' }).press('Enter');
  await expect(laneHeaders(page)).toHaveText(['S5', 'A', 'S1', 'S3', 'S4']);
  await expect(laneHeader(page, 'S5 pinned')).toBeFocused();

  await laneHeader(page, 'S1').focus();
  await page.keyboard.press('Alt+ArrowDown');
  await page.keyboard.press('Alt+ArrowDown');
  await expect(laneHeaders(page)).toHaveText(['S5', 'A', 'S3', 'S4', 'S1']);
  await expect(laneHeader(page, 'S1')).toBeFocused();

  await page.getByRole('button', { name: '1 lane hidden: show it' }).click();
  await expect(laneHeaders(page)).toHaveCount(6);
});

test('a user drags a lane to another position', async ({ page }) => {
  await open(page, RACE);
  await drag(page, laneHeader(page, 'S4'), laneHeader(page, 'S1'));
  await expect(laneHeaders(page)).toHaveText(['A', 'S4', 'S1', 'S2', 'S3', 'S5']);
  await expect(page.getByRole('menu')).toHaveCount(0);
});

test('the lane list shows every lane, and resets the arrangement', async ({ page }) => {
  await open(page, `${RACE}&lanes=0-1h-2h-3-4-5`);
  await expect(laneHeaders(page)).toHaveText(['A', 'S3', 'S4', 'S5']);
  const list = (await openViewMenu(page)).getByRole('group', { name: 'Lanes' });
  await expect(list.getByRole('button', { name: 'Hide S1' })).toHaveAttribute(
    'aria-pressed',
    'true',
  );
  await list.getByRole('button', { name: 'Hide S1' }).click();
  await list.getByRole('button', { name: 'Collapse S3' }).click();
  await list.getByRole('button', { name: 'Move up S5' }).click();
  await expect(laneHeaders(page)).toHaveText(['A', 'S1', 'S3', 'S5', 'S4']);
  await list.getByRole('button', { name: 'Reset' }).click();
  await expect(laneHeaders(page)).toHaveText(['A', 'S1', 'S2', 'S3', 'S4', 'S5']);
  await expect(page).not.toHaveURL(/lanes=/);
});

test('stepping and zooming work on every axis', async ({ page }) => {
  await open(page, RACE);
  for (const axis of ['Logical', 'Compact', 'Time']) {
    await chooseView(page, axis);
    await page.getByRole('img', { name: /^Space-time diagram/ }).focus();
    await page.keyboard.press('w');
    await page.keyboard.press('w');
    await expect(page.getByRole('button', { name: 'Fit the whole run' })).toBeVisible();
    await page.keyboard.press('ArrowRight');
    await page.keyboard.press('f');
    await page.keyboard.press('f');
    await waitForIdle(page);
  }
  await expect(page).not.toHaveURL(/axis=/);
});

function laneHeaders(page: Page): Locator {
  return page.getByRole('list', { name: 'Nodes' }).getByRole('button');
}

function laneHeader(page: Page, name: string): Locator {
  return page.getByRole('list', { name: 'Nodes' }).getByRole('button', { name, exact: true });
}

async function drag(page: Page, from: Locator, to: Locator): Promise<void> {
  const start = await from.boundingBox();
  const end = await to.boundingBox();
  if (!start || !end) throw new Error('Both lanes must be visible.');
  await page.mouse.move(start.x + 20, start.y + 12);
  await page.mouse.down();
  await page.mouse.move(start.x + 20, end.y + 30, { steps: 4 });
  await page.mouse.move(end.x + 20, end.y + 2);
  await page.mouse.up();
}
