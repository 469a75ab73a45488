/** Actions on the live screen, by mouse, keyboard, touch and console. The run opens paused. */
import { expect, type Locator, type Page } from '@playwright/test';
import { findAxeViolations } from '../support/axe.ts';
import { test } from '../support/fixtures.ts';
import type { Point } from '../support/lab-actions.ts';
import { open, waitForIdle } from '../support/page-actions.ts';
import { button, caption, press, results } from '../support/live-page.ts';

const node = (page: Page, name: string) =>
  page.getByRole('list', { name: 'Nodes' }).getByRole('button', { name: new RegExp(`^${name}:`) });
const message = (page: Page) =>
  page.getByRole('list', { name: 'In flight' }).getByRole('button', { name: /^A sent/ });
const item = (page: Page, name: string | RegExp) => page.getByRole('menuitem', { name });
const field = (page: Page) => page.getByRole('combobox', { name: 'Command' });

async function findCentre(element: Locator): Promise<Point> {
  const { x, y, width, height } = (await element.boundingBox())!;
  return { x: x + width / 2, y: y + height / 2 };
}

/** Returns a line that cuts the client A off from B and S, mostly sideways. */
async function findLine(page: Page): Promise<[Point, Point]> {
  const a = await findCentre(node(page, 'A'));
  const s = await findCentre(node(page, 'S'));
  const b = await findCentre(node(page, 'B'));
  const x = (a.x + s.x) / 2;
  const y = (a.y + b.y) / 2;
  return [
    { x: x - 40, y: y + 4 },
    { x: x + 40, y: y - 4 },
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
  await expect(page.getByText(/^Partition A.* \| .*S/)).toBeVisible();
  await page.mouse.up();
  await expect(button(page, 'Heal')).toBeEnabled();
  await button(page, 'Heal').click();
  await button(page, 'Partition').click();
  await item(page, /^The clients apart/).click();
  await expect(button(page, 'Heal')).toBeEnabled();
  const divider = await findCentre(button(page, 'Heal'));
  await page.mouse.click(divider.x / 2, divider.y);
  await item(page, 'Heal').click();
  await expect(button(page, 'Heal')).toBeHidden();
});

test('the keyboard reaches a node’s menu, and a refusal is announced', async ({ page }) => {
  await open(page, '#/live/rpc');
  await page.keyboard.press('n');
  await page.keyboard.press('Enter');
  await expect(item(page, 'Crash')).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(node(page, 'A')).toBeFocused();
  await button(page, 'deposit 10').first().press('Enter');
  await expect(page.getByRole('alert')).toHaveText('A is down. Restart it first.');
});

test('the keys step and play after a node’s action, and Finish keeps the focus', async ({
  page,
}) => {
  await open(page, '#/live/raft');
  await node(page, 'S1').press('Enter');
  await item(page, 'Crash').press('Enter');
  await expect(node(page, 'S1')).toBeFocused();
  await waitForIdle(page);
  const rewind = page.getByRole('slider', { name: 'Rewind' });
  const before = await rewind.inputValue();
  await page.keyboard.press('ArrowRight');
  await expect(rewind).not.toHaveValue(before);
  await page.keyboard.press('Space');
  await expect(button(page, 'Pause')).toBeVisible();
  await expect(page.getByRole('menu')).toBeHidden();
  await button(page, 'More').press('Enter');
  await button(page, 'Finish').press('Enter');
  await waitForIdle(page);
  await expect(button(page, 'More')).toBeFocused();
});

test('a suggestion starts with one click, and survives a reload', async ({ page }) => {
  await open(page, '#/live/rpc');
  await button(page, 'Try: deposit twice with one call').click();
  await expect(page).toHaveURL(/variant=no-keys/);
  // The run pauses by itself while the reply is in flight.
  await expect(page).toHaveURL(/run\.until=1630001/);
  await waitForIdle(page);
  await page.reload();
  await button(page, 'Next: drop the reply').click();
  await expect(results(page)).toContainText(/drop/i);
  await press(page, 'Pause', 'Undo');
  await expect(button(page, 'Next: drop the reply')).toBeVisible();
});

test('a race in the store is announced, and Other order reverses it', async ({ page }) => {
  await open(page, '#/live/store');
  await press(page, 'put car red', 'update car blue', 'More', 'Finish');
  await expect(page.getByRole('alert')).toContainText('A’s put was rejected');
  await press(page, 'Other order');
  await expect(page.getByRole('alert')).toContainText('B’s update overwrote A’s value');
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 750 }, hasTouch: true });

  test('the cluster and the results stay in view after an action', async ({ page }) => {
    await open(page, '#/live/store');
    await button(page, 'Step').tap();
    const { x, y } = await findCentre(node(page, 'server'));
    await page.touchscreen.tap(x, y);
    await item(page, 'Crash').tap();
    await expect(caption(page).getByText(/server crashed/)).toBeInViewport();
    await expect(page.getByRole('navigation', { name: 'Live systems' })).toBeInViewport();
  });

  test('a finger holds and releases a message, and draws a partition', async ({ page }) => {
    await open(page, '#/live/rpc');
    await button(page, 'deposit 10').first().tap();
    await expect(message(page)).toHaveCount(1);
    await page.getByRole('main').evaluate((main) => main.scrollIntoView());
    const { x, y } = await findCentre(message(page));
    await page.touchscreen.tap(x + 10, y);
    await item(page, 'Hold').tap();
    await button(page, 'More').tap();
    await button(page, 'Messages (1 held)').tap();
    await item(page, /^Release .* from A to S/).tap();
    await expect(results(page)).toContainText(/release/i);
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
