/** The topology view and the log table, by pointer, touch and keyboard. */
import { expect, type Locator, type Page } from '@playwright/test';
import { getState } from '../support/automation.ts';
import { findAxeViolations } from '../support/axe.ts';
import { test } from '../support/fixtures.ts';
import { closeActions } from '../support/lab-actions.ts';
import { waitForIdle, inspector, open, openAsNewUser } from '../support/page-actions.ts';

/** The leader has just sent the client's second write to the others. */
const LOGS = '#/raft/replication?variant=after-one&seed=7&show=topology&at=340';

test('stepping moves a message and updates the logs, and a link keeps the view', async ({
  page,
}) => {
  await open(page, LOGS);
  const table = page.getByRole('table', { name: 'Logs of the servers' });
  await expect(table.getByRole('cell', { name: /write 1 ?, committed/ })).toHaveCount(5);
  await expect(table.getByRole('cell', { name: /write 2/ })).toHaveCount(1);
  const sent = message(page).nth(1);
  const before = await getCentre(sent);
  await stepUntil(page, async () => (await getCentre(sent)).x !== before.x);
  await stepUntil(page, () => table.getByRole('cell', { name: /write 2.*changed/ }).isVisible());
  await openAsNewUser(page);
  await expect(page.getByRole('region', { name: 'Topology' })).toBeVisible();
  await expect(table.getByRole('cell', { name: /write 2.*changed/ })).toBeVisible();
  await expectNoAxeViolations(page);
});

test.describe('in the dark theme', () => {
  test.use({ colorScheme: 'dark' });

  test('a ring layout and its logs pass axe', async ({ page }) => {
    await open(page, LOGS);
    await expectNoAxeViolations(page);
  });
});

test('the mouse selects nodes and messages, and drags nodes', async ({ page }) => {
  await open(page, LOGS);
  const server = node(page, 'S2');
  const before = await getCentre(server);
  await server.click();
  await expect(inspector(page)).toContainText('S2');
  await expect(server).toHaveAttribute('aria-pressed', 'true');
  await server.hover();
  await page.mouse.down();
  await page.mouse.move(before.x - 80, before.y + 60, { steps: 4 });
  await page.mouse.up();
  expect(Math.round((await getCentre(server)).x - before.x)).toBe(-80);
  const { x, y } = await getCentre(message(page).first());
  await page.mouse.click(x, y);
  await expect(inspector(page)).toContainText('sent');
  await expect(page.getByRole('menu')).toContainText('Duplicate');
  await closeActions(page);
  await page.getByRole('radio', { name: 'Columns' }).click();
  await expect(page.getByRole('button', { name: 'Reset positions' })).toBeHidden();
});

test('the topology works by keyboard', async ({ page }) => {
  await open(page, LOGS);
  const server = node(page, 'S1');
  const { x, y } = await getCentre(server);
  await server.focus();
  await page.keyboard.press('ArrowRight');
  await page.keyboard.press('Shift+ArrowDown');
  const moved = await getCentre(server);
  expect([moved.x - x, moved.y - y].map((by) => Math.round(by / 4) * 4)).toEqual([12, 48]);
  await page.keyboard.press('Enter');
  await expect(inspector(page)).toContainText('S1');
  await expect(page.getByRole('menu', { name: /^S1, at/ })).toBeFocused();
  await closeActions(page);
  await expect(server).toBeFocused();
  const first = message(page).first();
  await first.focus();
  const label = (await first.getAttribute('aria-label')) ?? '';
  expect(label).toMatch(/sent \w+.* \d+% of the way/);
  const at = (await getState(page)).at;
  await page.keyboard.press('Enter');
  await waitForIdle(page);
  await expect.poll(async () => (await getState(page)).selected).not.toBeNull();
  expect((await getState(page)).at).toBe(at);
  await page.keyboard.press('Shift+F10');
  await expect(page.getByRole('menu')).toBeVisible();
  await closeActions(page);
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true });

  test('a tap selects and offers actions, and a long press lists them all', async ({ page }) => {
    await open(page, LOGS);
    await node(page, 'S3').tap();
    await expect(node(page, 'S3')).toHaveAttribute('aria-pressed', 'true');
    await expect.poll(async () => (await getState(page)).selected).not.toBeNull();
    await expect(page.getByRole('menu')).toContainText('Isolate');
    await closeActions(page);
    await expectNoAxeViolations(page);
    const overflow = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
    expect(overflow).toBeLessThanOrEqual(0);
    await longPress(page, node(page, 'S3'));
    await expect(page.getByRole('menu')).toContainText('Crash for 50 ms');
  });
});

test('two clients and a server are laid out in columns', async ({ page }) => {
  await open(page, '#/store/put-versus-update?seed=7&show=topology&at=30');
  await expect(page.getByRole('radio', { name: 'Columns' })).toBeChecked();
  await expect(page.getByRole('table', { name: 'Logs of the servers' })).toBeHidden();
  expect((await getCentre(node(page, 'A'))).x).toBeLessThan(
    (await getCentre(node(page, 'server'))).x,
  );
});

test('a log that is too long for its table shows its end, in whole columns', async ({ page }) => {
  await open(page, '#/raft/duplicate-command?show=topology&at=400');
  const table = page.getByRole('table', { name: 'Logs of the servers' });
  await expect(table.getByRole('columnheader', { name: '5', exact: true })).toBeInViewport();
  await expect(table.getByRole('columnheader', { name: '6', exact: true })).toBeInViewport();
  await expect.poll(() => getHiddenWidth(table)).toBeLessThan(1);
});

test.describe('a live cluster', () => {
  const PAUSED = '#/live/raft?variant=correct&seed=1&run.until=800000&run.open';
  const heal = (page: Page): Locator =>
    page.getByRole('region', { name: 'Topology' }).getByRole('button', { name: 'Heal' });
  test.use({ viewport: { width: 820, height: 1180 }, hasTouch: true });

  test('a vertical swipe partitions it, and Heal passes the focus on', async ({ page }) => {
    await open(page, PAUSED);
    await page.emulateMedia({ reducedMotion: 'no-preference' });
    const before = await getCentre(node(page, 'S2'));
    const neighbour = await getCentre(node(page, 'S1'));
    const session = await page.context().newCDPSession(page);
    const x = Math.round((neighbour.x + before.x) / 2);
    for (const y of [0, 30, 60, 120]) {
      const type = y === 0 ? 'touchStart' : 'touchMove';
      await session.send('Input.dispatchTouchEvent', {
        type,
        touchPoints: [{ x, y: before.y + y }],
      });
    }
    await session.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
    const divider = await getCentre(heal(page));
    await expect.poll(async () => (await getCentre(node(page, 'S2'))).y).toBeGreaterThan(divider.y);
    await heal(page).press('Enter');
    await expect(node(page, 'A')).toBeFocused();
    await expect.poll(() => getCentre(node(page, 'S2'))).toEqual(before);
  });

  test('an arrow on a node steps, and moves the node only with Shift', async ({ page }) => {
    await open(page, PAUSED);
    const server = node(page, 'S1');
    const before = await getCentre(server);
    await server.press('ArrowRight');
    await expect(page).not.toHaveURL(/until=800000/);
    await server.press('Shift+ArrowDown');
    expect(await getCentre(server)).toEqual({ x: before.x, y: before.y + 12 });
    await page.getByRole('button', { name: 'Reset positions' }).click();
    expect(await getCentre(server)).toEqual(before);
  });
});

function node(page: Page, name: string): Locator {
  const nodes = page.getByRole('list', { name: 'Nodes' });
  return nodes.getByRole('button', { name: new RegExp(`^${name}:`) });
}

function message(page: Page): Locator {
  return page.getByRole('list', { name: 'In flight' }).getByRole('button');
}

/** Returns how many pixels of the first visible column are hidden behind the row headers. */
async function getHiddenWidth(table: Locator): Promise<number> {
  return table.evaluate((element) => {
    const [names, ...heads] = [...element.querySelectorAll('thead th')];
    const edge = names!.getBoundingClientRect().right;
    const boxes = heads.map((head) => head.getBoundingClientRect());
    const first = boxes.find(({ right }) => right > edge + 4);
    return Math.max(0, edge - (first?.left ?? edge));
  });
}

/** Returns the element's centre, rounded to whole pixels. */
async function getCentre(element: Locator): Promise<{ readonly x: number; readonly y: number }> {
  const box = await element.boundingBox();
  if (!box) throw new Error('the element is not on the page');
  return { x: Math.round(box.x + box.width / 2), y: Math.round(box.y + box.height / 2) };
}

async function stepUntil(page: Page, isReached: () => Promise<boolean>): Promise<void> {
  for (let step = 0; step < 60 && !(await isReached()); step++) {
    await page.keyboard.press('ArrowRight');
    await waitForIdle(page);
  }
  expect(await isReached()).toBe(true);
}

/** Sends a long press through CDP, because Playwright has only taps. */
async function longPress(page: Page, element: Locator): Promise<void> {
  const { x, y } = await getCentre(element);
  const session = await page.context().newCDPSession(page);
  await session.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [{ x, y }] });
  await expect(page.getByRole('menu')).toBeVisible();
  await session.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
}

async function expectNoAxeViolations(page: Page): Promise<void> {
  await waitForIdle(page);
  expect(await findAxeViolations(page)).toEqual([]);
}
