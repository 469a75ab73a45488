/**
 * Editing a run. Covers the actions by mouse, touch and keyboard, and the overlay of the previous
 * run.
 */
import { expect, type CDPSession, type Locator, type Page } from '@playwright/test';
import { getState } from '../support/automation.ts';
import { findAxeViolations } from '../support/axe.ts';
import { freshTest, test } from '../support/fixtures.ts';
import { expectSeed } from '../support/header-actions.ts';
import {
  chooseAction,
  closeActions,
  findLanePoint,
  findMessagePoint,
  openSubmenu,
  type Point,
} from '../support/lab-actions.ts';
import {
  dockInspector,
  waitForIdle,
  getFingerprint,
  inspector,
  open,
  verdict,
  expectFingerprint,
  expectOtherFingerprint,
} from '../support/page-actions.ts';

const RACE = '#/store/put-versus-update?seed=1&tab=events';
const RAFT = '#/raft/election?seed=3';

test('by mouse: crash a node, partition the network, and undo both', async ({ page }) => {
  await open(page, RACE);
  await dockInspector(page);
  const first = await getFingerprint(page);
  await expect(page.getByText(/^Click a .*message/).filter({ visible: true })).toBeVisible();
  await clickAt(page, await findLanePoint(page, 'server', 0.75));
  await chooseAction(page, 'Crash');
  await expect(edits(page).getByRole('listitem')).toHaveText([
    /^server crashes at \d+(\.\d+)? ms$/,
  ]);
  const crashed = await getFingerprint(page);
  expect(crashed).not.toBe(first);
  await expect(announcer(page)).toContainText('Now: ');
  await expect(previousRunNote(page)).toContainText(
    /^\d+ events and \d verdicts differ from before/,
  );

  const gap = await findGapBelow(page, 'A', 0.2);
  await page.mouse.click(gap.x, gap.y, { button: 'right' });
  const menu = page.getByRole('menu', { name: /^Between A and server, at/ });
  await expect(menu.getByRole('menuitem')).not.toHaveCount(0);
  expect(await findAxeViolations(page, '[role="menu"]')).toEqual([]);
  await menu
    .getByRole('menuitem', { name: /^Partition/ })
    .first()
    .click();
  await expect(menu).toBeHidden();
  await expect(edits(page).getByRole('listitem')).toHaveCount(2);
  await expect(edits(page)).toContainText('A partition between A and {server, B} at');

  const partition = edits(page).getByRole('button', { name: /^Change: A partition/ });
  await partition.click();
  await edits(page).getByRole('textbox', { name: 'at' }).fill('5');
  await page.keyboard.press('Enter');
  await expect(edits(page)).toContainText('A partition between A and {server, B} at 5 ms');
  await edits(page)
    .getByRole('button', { name: /^A partition between/ })
    .click();
  await expect(inspector(page)).toContainText('a partition starts between A and {server, B}');

  await page.keyboard.press('h');
  await expect(previousRunNote(page)).toBeHidden();
  // Undo restores the earlier run, without a previous-run overlay.
  await edits(page).getByRole('button', { name: 'Undo' }).click();
  await expect(edits(page)).not.toContainText('A partition between A and {server, B} at 5 ms');
  await expect(previousRunNote(page)).toBeHidden();
  await expect(page).toHaveURL(new RegExp(`fp=${await getFingerprint(page)}`));
  await page.reload();
  await edits(page).getByRole('button', { name: 'Undo' }).click();
  await expectFingerprint(page, crashed);
  await expect(previousRunNote(page)).toBeHidden();
  await edits(page).getByRole('button', { name: 'Undo' }).click();
  await expectFingerprint(page, first);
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
  await expectFingerprint(page, first);
  await page.keyboard.press('Control+Shift+z');
  await expect(edits(page).getByRole('listitem')).toHaveText([/^A crashes at 58.067 ms/]);
  await page.keyboard.press('Control+z');
  await waitForIdle(page);

  await page.getByRole('grid', { name: 'Events' }).focus();
  await page.keyboard.press('[');
  await page.keyboard.press('p');
  await expect(edits(page).getByRole('listitem')).toHaveText([
    /^A partition between server and A at/,
  ]);

  await waitForIdle(page);
  await page.keyboard.press('Shift+F10');
  const menu = page.getByRole('menu', { name: /^reply 1, server → A/ });
  await expect(menu).toBeVisible();
  await closeActions(page);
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
  await waitForIdle(page);
  await page.keyboard.press('Control+k');
  await page.keyboard.type('seed 12');
  await page.keyboard.press('Enter');
  await expectSeed(page, 12);
  await expect(previousRunNote(page)).toBeHidden();
});

test('a click selects a message and offers its actions', async ({ page }) => {
  await open(page, RACE);
  await dockInspector(page);
  const arrow = await findMessagePoint(page, 'A', 'server');
  await clickAt(page, arrow);
  await expect(page.getByRole('menuitem')).toHaveText([/^Drop/, /^Delay/, /^Duplicate/, /^More/]);
  await expect(inspector(page).getByRole('heading', { name: 'Selected event' })).toBeVisible();
  expect(await findAxeViolations(page, '[role="menu"]')).toEqual([]);
  // A shortcut closes the menu, and acts on the selection.
  const { selected } = await getState(page);
  await page.keyboard.press('ArrowLeft');
  await expect(page.getByRole('menu')).toBeHidden();
  await expect.poll(async () => (await getState(page)).selected).toBeLessThan(selected!);
  await clickAt(page, arrow);
  await chooseAction(page, 'Delay by 10 ms');
  await expect(edits(page).getByRole('listitem')).toHaveText([/^Delay .* from A to server by 10/]);
});

test('by keyboard alone: open the actions in the diagram and in a table', async ({ page }) => {
  await open(page, `${RACE}&selected=44`);
  await diagram(page).press('Enter');
  await expect(page.getByRole('menu', { name: /^reply 1, server → A/ })).toBeFocused();
  await closeActions(page);
  await expect(diagram(page)).toBeFocused();
  await page.keyboard.press('Enter');
  await page.getByRole('menu').press('ArrowUp');
  await expect(page.getByRole('menuitem', { name: 'More' })).toBeFocused();
  await page.keyboard.press('ArrowRight');
  await expect(page.getByRole('menuitem', { name: 'Deliver last' })).toBeVisible();
  await expect(page.getByRole('menuitem', { name: /^Drop/ })).toBeFocused();
  await closeActions(page);
  await page.getByRole('grid', { name: 'Events' }).press('Shift+F10');
  await page.getByRole('menuitem', { name: 'Delay by 10 ms' }).press('Enter');
  await expect(edits(page).getByRole('listitem')).toHaveText([
    /^Delay (a reply )?“.+” from server to A by 10 ms$/,
  ]);
});

test('after an edit by keyboard, the diagram has the focus', async ({ page }) => {
  await open(page, `${RACE}&selected=44`);
  await page.keyboard.press('Enter');
  await page.getByRole('menuitem', { name: 'Delay by 10 ms' }).press('Enter');
  await waitForIdle(page);
  await expect(diagram(page)).toBeFocused();
});

test('an edit of a clicked message leaves the story uncovered', async ({ page }) => {
  await open(page, RACE);
  await clickAt(page, await findMessagePoint(page, 'A', 'server'));
  await expect(inspector(page)).toBeVisible();
  await chooseAction(page, 'Delay by 10 ms');
  await expect(inspector(page)).toBeHidden();
  await expect.poll(async () => (await getState(page)).selected).toBeNull();
});

test('the actions work in a frame of the stepper', async ({ page }) => {
  await open(page, '#/raft/leader-in-the-minority?show&story.step=0');
  await page.getByRole('button', { name: 'Step through' }).click();
  await page.getByRole('button', { name: 'Next', exact: true }).click();
  await waitForIdle(page);
  await clickAt(page, await findMessagePoint(page, 'A', 'S1'));
  await expect(page.getByRole('menu', { name: /A → S1/ })).toBeVisible();
  await expect(page.getByRole('group', { name: 'Steps of the story' })).toContainText('2 /');
  await chooseAction(page, /^Drop/);
  await expect(announcer(page)).toContainText(/^Added: Drop .* from A to S1/);
});

freshTest(
  'a network change made at the end of a quiet run applies to the whole run',
  async ({ page }) => {
    await open(page, RACE);
    await laneName(page, 'A').click();
    // Once the page is idle, the menu must already be open.
    await waitForIdle(page);
    expect(await page.getByRole('menu').count()).toBe(1);
    await chooseAction(page, 'More');
    await openSubmenu(page, 'Loss and latency, from the start');
    await page.getByRole('menuitem', { name: 'Latency: 20 to 80 ms' }).press('Enter');
    await expect(previousRunNote(page)).toContainText(/^\d+ events .* from before/);
  },
);

test.describe('on a phone', () => {
  test.use({
    hasTouch: true,
    isMobile: true,
    viewport: { width: 390, height: 844 },
    colorScheme: 'dark',
  });

  test('a tap offers actions, and a long press offers all', async ({ page, context }) => {
    await open(page, RACE);
    const first = await getFingerprint(page);
    const { x, y } = await findLanePoint(page, 'server', 0.85);
    await page.touchscreen.tap(x, y + 18);
    const partition = page.getByRole('menuitem', { name: 'Partition A, server from B' });
    await expect
      .poll(async () => (await partition.boundingBox())?.height)
      .toBeGreaterThanOrEqual(44);
    await partition.tap();
    await expectOtherFingerprint(page, first);
    const finger = await context.newCDPSession(page);
    // A's calls have ended by this point, so no message is under the finger.
    await touchStart(finger, await findLanePoint(page, 'A', 0.75));
    const menu = page.getByRole('menu', { name: /^A, at/ });
    await expect(menu).toBeVisible();
    await touchEnd(finger);
    await menu.getByRole('menuitem', { name: 'Pause', exact: true }).tap();
    await expect(menu).toBeHidden();
    await expect(announcer(page)).toContainText(/^Added: A is paused at/);
  });
});

test('an intent makes two timers collide, and is listed as an edit', async ({ page }) => {
  await open(page, RAFT);
  await dockInspector(page);
  await page.keyboard.press('Home');
  await page.keyboard.press('ArrowRight');
  await waitForIdle(page);
  await laneName(page, 'S1').click();
  await chooseAction(page, 'More');
  await openSubmenu(page, /^Targeted faults/);
  const collide = page.getByRole('menuitem', {
    name: /^Fire S\d’s and S\d’s electionTimeout together$/,
  });
  await collide.first().press('Enter');
  await expect(edits(page).getByRole('listitem')).toHaveText([
    /^S\d’s electionTimeout and S\d’s electionTimeout fire at the same time$/,
  ]);
  await expect(verdict(page, /^Verdict: /)).toBeVisible();
});

function laneName(page: Page, name: string): Locator {
  return page.getByRole('list', { name: 'Nodes' }).getByRole('button', { name, exact: true });
}

function clickAt(page: Page, { x, y }: Point): Promise<void> {
  return page.mouse.click(x, y);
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

async function findGapBelow(page: Page, node: string, fraction: number): Promise<Point> {
  const { x, y } = await findLanePoint(page, node, fraction);
  return { x, y: y + 34 };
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
