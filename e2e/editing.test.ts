/**
 * Editing a run. Covers the tools by mouse, touch and keyboard, and the overlay of the previous
 * run.
 */
import { expect, type CDPSession, type Locator, type Page } from '@playwright/test';
import { findAxeViolations } from './axe.ts';
import { collectBrowserErrors, freshTest, plainTest, test } from './fixtures.ts';
import {
  dockInspector,
  waitForIdle,
  getFingerprint,
  inspector,
  open,
  verdict,
} from './page-actions.ts';

const RACE = '#/store/put-versus-update?seed=1&tab=events';
const RAFT = '#/raft/election?seed=3';

test('by mouse: crash a node, partition the network, and undo both', async ({ page }) => {
  await open(page, RACE);
  await dockInspector(page);
  const first = await getFingerprint(page);
  await tool(page, 'Crash a node').click();
  await expect(tool(page, 'Crash a node')).toHaveAttribute('aria-pressed', 'true');
  await expect(page.getByText('Choose a point on a lane')).toBeVisible();
  await diagram(page).click({ position: await findLanePoint(page, 'server', 0.6) });
  await expect(edits(page).getByRole('listitem')).toHaveText([
    /^server crashes at \d+(\.\d+)? ms$/,
  ]);
  const crashed = await getFingerprint(page);
  expect(crashed).not.toBe(first);
  await expect(announcer(page)).toContainText('Now: ');
  await expect(previousRunNote(page)).toContainText(
    /^\d+ events and \d verdicts differ from before/,
  );
  await page.keyboard.press('Escape');
  await expect(tool(page, 'Crash a node')).toHaveAttribute('aria-pressed', 'false');

  const gap = await findGapBelow(page, 'A', 0.2);
  await diagram(page).click({ button: 'right', position: gap });
  const menu = page.getByRole('menu', { name: /^Between A and server, at/ });
  await expect(menu.getByRole('menuitem')).not.toHaveCount(0);
  expect(await findAxeViolations(page, '[role="menu"]')).toEqual([]);
  await menu
    .getByRole('menuitem', { name: /^Partition/ })
    .first()
    .click();
  await expect(menu).toBeHidden();
  await expect(edits(page).getByRole('listitem')).toHaveCount(2);
  await expect(edits(page)).toContainText('A partition between A and server, B at');

  const partition = edits(page).getByRole('button', { name: /^Change: A partition/ });
  await partition.click();
  await edits(page).getByRole('textbox', { name: 'at' }).fill('5');
  await page.keyboard.press('Enter');
  await expect(edits(page)).toContainText('A partition between A and server, B at 5 ms');
  await edits(page)
    .getByRole('button', { name: /^A partition between/ })
    .click();
  await expect(inspector(page)).toContainText('a partition starts between A and server, B');

  await page.keyboard.press('h');
  await expect(previousRunNote(page)).toBeHidden();
  // Undo restores the earlier run, without a previous-run overlay.
  await edits(page).getByRole('button', { name: 'Undo' }).click();
  await expect(edits(page)).not.toContainText('A partition between A and server, B at 5 ms');
  await expect(previousRunNote(page)).toBeHidden();
  await edits(page).getByRole('button', { name: 'Undo' }).click();
  expect(await getFingerprint(page)).toBe(crashed);
  await expect(previousRunNote(page)).toBeHidden();
  await edits(page).getByRole('button', { name: 'Undo' }).click();
  expect(await getFingerprint(page)).toBe(first);
});

test('by keyboard alone: crash, partition, search all commands, undo and redo', async ({
  page,
}) => {
  await open(page, `${RACE}&selected=44`);
  const first = await getFingerprint(page);
  await page.keyboard.press('x');
  await expect(edits(page).getByRole('listitem')).toHaveText([/^A crashes at 58.067 ms/]);
  await page.keyboard.press('Control+z');
  await waitForIdle(page);
  expect(await getFingerprint(page)).toBe(first);
  await page.keyboard.press('Control+Shift+z');
  await expect(edits(page).getByRole('listitem')).toHaveText([/^A crashes at 58.067 ms/]);
  await page.keyboard.press('Control+z');

  await page.getByRole('grid', { name: 'Events' }).focus();
  await page.keyboard.press('[');
  await page.keyboard.press('p');
  await expect(edits(page).getByRole('listitem')).toHaveText([
    /^A partition between server and A at/,
  ]);

  await page.keyboard.press('Shift+F10');
  const menu = page.getByRole('menu', { name: /^reply 1, server → A/ });
  await expect(menu).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(page.getByRole('grid', { name: 'Events' })).toBeFocused();

  await page.keyboard.press('Control+k');
  const commands = page.getByRole('dialog', { name: 'Commands' });
  await expect(commands.getByRole('combobox')).toBeFocused();
  expect(await findAxeViolations(page, '[role="dialog"]')).toEqual([]);
  await page.keyboard.type('B crash tearing');
  await page.keyboard.press('Enter');
  await expect(commands).toBeHidden();
  await expect(page.getByRole('grid', { name: 'Events' })).toBeFocused();
  await expect(edits(page).getByRole('listitem').nth(1)).toHaveText(
    /^B crashes, tearing its unsynced writes at/,
  );
  await page.keyboard.press('Control+k');
  await page.keyboard.type('seed 12');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('textbox', { name: 'seed' })).toHaveValue('12');
  await expect(previousRunNote(page)).toBeHidden();
});

test('a tool previews its edit, and works in a table', { tag: '@smoke' }, async ({ page }) => {
  await open(page, RACE);
  await dockInspector(page);
  await tool(page, 'Crash a node').click();
  await diagram(page).hover({ position: await findLanePoint(page, 'server', 0.6) });
  await expect(page.getByText(/^server crashes at \d+(\.\d+)? ms$/)).toBeVisible();
  await tool(page, 'Delay a message').press('Enter');
  await page.getByRole('combobox', { name: 'Search events' }).fill('A received reply');
  await page.getByRole('grid', { name: 'Events' }).focus();
  await page.keyboard.press('Home');
  await page.keyboard.press('Enter');
  await expect(edits(page).getByRole('listitem')).toHaveText([
    /^Delay reply 1 from server to A by 10 ms$/,
  ]);
});

freshTest(
  'a network change made at the end of a run applies to the whole run',
  async ({ page }) => {
    await open(page, RACE);
    await page.getByRole('group', { name: 'Tools' }).getByRole('button', { name: 'More' }).click();
    // Once the page is idle, the menu must already be open.
    await waitForIdle(page);
    expect(await page.getByRole('menu').count()).toBe(1);
    await page
      .getByRole('menuitem', { name: 'Loss and latency, from the start' })
      .press('ArrowRight');
    await page.getByRole('menuitem', { name: 'Latency: 20 to 80 ms' }).press('Enter');
    await expect(previousRunNote(page)).toContainText(/^\d+ events .* from before/);
  },
);

plainTest('by touch on a phone: use a tool, and long-press for a menu', async ({ browser }) => {
  const context = await browser.newContext({
    hasTouch: true,
    isMobile: true,
    viewport: { width: 390, height: 844 },
    reducedMotion: 'reduce',
    colorScheme: 'dark',
  });
  const browserErrors = collectBrowserErrors(context);
  const page = await context.newPage();
  await open(page, RACE);
  const first = await getFingerprint(page);
  await page.getByRole('button', { name: 'Tools', exact: true }).tap();
  await tool(page, 'Partition the network').tap();
  await expect(page.getByText('Choose a point between two lanes')).toBeVisible();
  await diagram(page).tap({ position: await findGapBelow(page, 'A', 0.3) });
  expect(await getFingerprint(page)).not.toBe(first);
  await page.getByRole('button', { name: 'Deselect' }).tap();
  await waitForIdle(page);
  const finger = await context.newCDPSession(page);
  // A's calls have ended by this point, so no message is under the finger.
  await touchStart(finger, await toPagePoint(page, await findLanePoint(page, 'A', 0.75)));
  const menu = page.getByRole('menu', { name: /^A, at/ });
  await expect(menu).toBeVisible();
  await touchEnd(finger);
  await menu.getByRole('menuitem', { name: 'Pause', exact: true }).tap();
  await expect(menu).toBeHidden();
  await expect(announcer(page)).toContainText(/^A is paused at/);
  await context.close();
  expect(browserErrors).toEqual([]);
});

test('an intent makes two timers collide, and is listed as an edit', async ({ page }) => {
  await open(page, RAFT);
  await page.keyboard.press('Home');
  await page.keyboard.press('ArrowRight');
  await waitForIdle(page);
  await page.getByRole('group', { name: 'Tools' }).getByRole('button', { name: 'More' }).click();
  await page.getByRole('menuitem', { name: /^Targeted faults/ }).press('ArrowRight');
  const collide = page.getByRole('menuitem', {
    name: /^Fire S\d’s and S\d’s electionTimeout together$/,
  });
  await collide.first().press('Enter');
  await expect(edits(page).getByRole('listitem')).toHaveText([
    /^S\d’s electionTimeout and S\d’s electionTimeout fire at the same time$/,
  ]);
  await expect(verdict(page, /^Verdict: /)).toBeVisible();
});

function tool(page: Page, name: string): Locator {
  return page.getByRole('group', { name: 'Tools' }).getByRole('button', { name, exact: true });
}

function diagram(page: Page): Locator {
  return page.getByRole('img', { name: /^Space-time/ });
}

function edits(page: Page): Locator {
  return page.getByRole('region', { name: 'Your interventions' });
}

function previousRunNote(page: Page): Locator {
  return page.getByRole('note', { name: 'Before your change' });
}

function announcer(page: Page): Locator {
  return page.locator('[data-announcer]');
}

interface Point {
  readonly x: number;
  readonly y: number;
}

/** Returns a point on a node's lane, at a fraction of the diagram's width. */
async function findLanePoint(page: Page, node: string, fraction: number): Promise<Point> {
  const names = page.getByRole('list', { name: 'Nodes' });
  const name = await names.getByText(node, { exact: true }).first().boundingBox();
  const box = await diagram(page).boundingBox();
  if (!name || !box) throw new Error(`${node} has no lane.`);
  return { x: box.width * fraction, y: name.y + name.height / 2 - box.y };
}

async function findGapBelow(page: Page, node: string, fraction: number): Promise<Point> {
  const { x, y } = await findLanePoint(page, node, fraction);
  return { x, y: y + 34 };
}

async function toPagePoint(page: Page, { x, y }: Point): Promise<Point> {
  const box = await diagram(page).boundingBox();
  return { x: x + (box?.x ?? 0), y: y + (box?.y ?? 0) };
}

/** Starts a touch and holds it. */
async function touchStart(finger: CDPSession, { x, y }: Point): Promise<void> {
  await finger.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [{ x, y }] });
}

async function touchEnd(finger: CDPSession): Promise<void> {
  await finger.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
}

test('Share stays beside the title when the header shows an edit count', async ({ page }) => {
  await open(page, '#/raft/figure-8?show');
  await page.keyboard.press('x');
  await expect(page.getByText('1 change by you')).toBeVisible();
  const title = page.getByRole('banner').getByRole('heading', { level: 1 });
  const middle = async (one: Locator) => {
    const { y, height } = (await one.boundingBox())!;
    return y + height / 2;
  };
  for (const width of [1440, 1280, 900, 700, 390]) {
    await page.setViewportSize({ width, height: 800 });
    await waitForIdle(page);
    const offset =
      (await middle(page.getByRole('button', { name: 'Share' }))) - (await middle(title));
    expect(Math.abs(offset), `at ${width} px`).toBeLessThan(12);
  }
});
