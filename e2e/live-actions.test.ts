/** Actions on the live screen, by mouse, keyboard, touch and console. The run opens paused. */
import { expect, type Locator, type Page } from '@playwright/test';
import { findAxeViolations } from './axe.ts';
import { test } from './fixtures.ts';
import type { Point } from './lab-actions.ts';
import { open, waitForIdle } from './page-actions.ts';

const node = (page: Page, name: string) =>
  page.getByRole('list', { name: 'Nodes' }).getByRole('button', { name: new RegExp(`^${name}:`) });
const message = (page: Page) =>
  page.getByRole('list', { name: 'In flight' }).getByRole('button', { name: /^A sent/ });
const item = (page: Page, name: string | RegExp) => page.getByRole('menuitem', { name });
const button = (page: Page, name: string | RegExp) =>
  page.getByRole('button', { name, exact: true });
const results = (page: Page) => page.getByRole('log', { name: 'Results' });
const field = (page: Page) => page.getByRole('combobox', { name: 'Command' });

async function findCentre(element: Locator): Promise<Point> {
  const { x, y, width, height } = (await element.boundingBox())!;
  return { x: x + width / 2, y: y + height / 2 };
}

/** Returns a line that runs between the client A and the server S, mostly sideways. */
async function findLine(page: Page): Promise<[Point, Point]> {
  const [a, s] = [await findCentre(node(page, 'A')), await findCentre(node(page, 'S'))];
  const [x, y] = [(a.x + s.x) / 2, (a.y + s.y) / 2];
  return [
    { x: x - 40, y: y + 30 },
    { x: x + 40, y: y - 30 },
  ];
}

test('the console keeps a wrong line, recalls a right one and lists its words', async ({
  page,
}) => {
  await open(page, '#/live/rpc');
  await field(page).fill('pause S');
  await page.keyboard.press('Enter');
  await expect(node(page, 'S')).toHaveAccessibleName(/paused/);
  await field(page).fill('depsit 1');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('alert')).toContainText('Did you mean deposit');
  await expect(field(page)).toHaveValue('depsit 1');
  await page.keyboard.press('ArrowUp');
  await expect(field(page)).toHaveValue('pause S');
  await field(page).fill('help');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('option', { name: /^deposit ‹amount›/ })).toBeVisible();
  expect(await findAxeViolations(page, '[aria-label="Console"]')).toEqual([]);
});

test('the mouse draws a partition and heals it, also in Present', async ({ page }) => {
  await open(page, '#/live/rpc?present');
  const [from, to] = await findLine(page);
  await page.mouse.move(from.x, from.y);
  await page.mouse.down();
  await page.mouse.move(to.x, to.y, { steps: 2 });
  await expect(page.getByText(/^Partition A.* \| .*S$/)).toBeVisible();
  await page.mouse.up();
  await expect(button(page, 'Heal')).toBeEnabled();
  await button(page, 'Heal').click();
  await button(page, 'Partition').click();
  await item(page, /^The clients apart/).click();
  await expect(button(page, 'Heal')).toBeEnabled();
  await page.mouse.click((from.x + to.x) / 2, (from.y + to.y) / 2);
  await item(page, 'Heal').click();
  await expect(button(page, 'Heal')).toBeDisabled();
});

test('the keyboard reaches a node’s menu, and a refusal is announced', async ({ page }) => {
  await open(page, '#/live/rpc');
  await page.keyboard.press('n');
  await page.keyboard.press('Enter');
  await expect(item(page, 'Crash')).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(node(page, 'A')).toBeFocused();
  await button(page, 'balance').first().press('Enter');
  await expect(page.getByRole('alert')).toHaveText('A is down. Restart it first.');
});

test('a suggestion switches its bug on, and its steps give their lines', async ({ page }) => {
  await open(page, '#/live/rpc');
  await button(page, 'Deposit twice with one call').click();
  await expect(page).toHaveURL(/variant=no-keys/);
  await button(page, /^Step 1 of 2/).click();
  await expect(button(page, /^Step 2 of 2/)).toBeVisible();
  // The run pauses by itself while the reply is in flight.
  await expect(button(page, 'Play')).toBeVisible();
  await button(page, /^Step 2 of 2/).click();
  await expect(results(page)).toContainText(/A> deposit 10.*Drop S’s “A#1: balance 10” to A/);
  await button(page, 'Pause').click();
  await button(page, 'Undo').click();
  await expect(button(page, /^Step 2 of 2/)).toBeVisible();
});

test('a race in the store is announced, and Other order reverses it', async ({ page }) => {
  await open(page, '#/live/store');
  await button(page, 'put car red').click();
  await button(page, 'update car blue').click();
  await expect(page.getByText('update: Creates or overwrites an entry')).toBeVisible();
  await button(page, 'Finish').click();
  await expect(results(page)).toContainText('B’s update arrived first');
  await expect(page.getByRole('alert')).toContainText('Why?');
  await button(page, 'Other order').click();
  await expect(results(page)).toContainText(/put car red succeeded.*A’s put arrived first/);
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 750 }, hasTouch: true });

  test('the cluster and the results stay in view after an action', async ({ page }) => {
    await open(page, '#/live/store');
    await button(page, 'Step').tap();
    const { x, y } = await findCentre(node(page, 'server'));
    await page.touchscreen.tap(x, y);
    await item(page, 'Crash').tap();
    await expect(results(page).getByText('server crashes')).toBeInViewport();
    await expect(page.getByRole('navigation', { name: 'Live systems' })).toBeInViewport();
  });

  test('a finger holds and releases a message, and draws a partition', async ({ page }) => {
    await open(page, '#/live/rpc');
    await button(page, 'balance').first().tap();
    await expect(message(page)).toHaveCount(1);
    await page.getByRole('main').evaluate((main) => main.scrollIntoView());
    const { x, y } = await findCentre(message(page));
    await page.touchscreen.tap(x + 10, y);
    await item(page, 'Hold').tap();
    await button(page, 'Messages (1 held)').tap();
    await item(page, /^Release .* from A to S/).tap();
    await expect(button(page, 'Messages')).toBeVisible();
    await waitForIdle(page);

    await node(page, 'A').scrollIntoViewIfNeeded();
    const finger = await page.context().newCDPSession(page);
    const [from, to] = await findLine(page);
    await finger.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [from] });
    await finger.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints: [to] });
    await finger.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
    await expect(button(page, 'Heal')).toBeEnabled();
  });
});
