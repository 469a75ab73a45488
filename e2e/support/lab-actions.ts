/** Actions on the lab's controls: the View menu, the story's steps, and the menu of actions. */
import { expect, type Locator, type Page } from '@playwright/test';
import { waitForIdle } from './page-actions.ts';

export interface Point {
  readonly x: number;
  readonly y: number;
}

export async function openViewMenu(page: Page): Promise<Locator> {
  // Whatever is still loading could take the focus, and so close the menu.
  await waitForIdle(page);
  await viewButton(page).click();
  await waitForIdle(page);
  return page.getByRole('dialog', { name: 'View' });
}

/** Also takes the focus from the button, which would keep Space from the page's shortcuts. */
export async function closeViewMenu(page: Page): Promise<void> {
  if ((await viewButton(page).getAttribute('aria-expanded')) === 'true') {
    await page.keyboard.press('Escape');
  }
  await expect(viewButton(page)).toBeFocused();
  await viewButton(page).blur();
}

/** Chooses a diagram (Timeline, Topology) or an axis (Elastic, Time, Logical, Compact). */
export async function chooseView(page: Page, name: string): Promise<void> {
  await (await openViewMenu(page)).getByRole('radio', { name, exact: true }).click();
  await closeViewMenu(page);
}

export async function expectAxis(page: Page, name: string): Promise<void> {
  await expect((await openViewMenu(page)).getByRole('radio', { name, exact: true })).toBeChecked();
  await closeViewMenu(page);
}

export async function chooseSpeed(page: Page, speed: number): Promise<void> {
  const menu = await openViewMenu(page);
  await menu.getByRole('combobox', { name: 'Speed' }).selectOption(String(speed));
  await closeViewMenu(page);
  await expect(menu).toBeHidden();
}

export function storySteps(page: Page): Locator {
  return page.getByRole('listbox', { name: 'Steps' }).getByRole('option');
}

/** Chooses an item of the open menu of actions, after the items that lead to it. */
export async function chooseAction(page: Page, ...path: (string | RegExp)[]): Promise<void> {
  for (const name of path) await page.getByRole('menuitem', { name, exact: true }).first().click();
  await waitForIdle(page);
}

/** Presses Escape in the menu of actions, once the menu has loaded and listens for keys. */
export async function closeActions(page: Page): Promise<void> {
  await expect(page.getByRole('menu')).toBeVisible();
  await waitForIdle(page);
  await page.keyboard.press('Escape');
  await expect(page.getByRole('menu')).toBeHidden();
}

/** Opens a submenu by key. The mouse moves away first, because a hover would move the focus. */
export async function openSubmenu(page: Page, name: string | RegExp): Promise<void> {
  await page.mouse.move(0, 0);
  await page.getByRole('menuitem', { name }).press('ArrowRight');
}

/** Returns a point of the page on a node's lane, at a fraction of the diagram's width. */
export async function findLanePoint(page: Page, node: string, fraction: number): Promise<Point> {
  const names = page.getByRole('list', { name: 'Nodes' });
  const name = await names.getByText(node, { exact: true }).first().boundingBox();
  const box = await diagram(page).boundingBox();
  if (!name || !box) throw new Error(`${node} has no lane.`);
  return { x: box.x + box.width * fraction, y: name.y + name.height / 2 };
}

/** Moves the mouse, and waits for the later task in which React renders a hover. */
export async function hoverAt(page: Page, { x, y }: Point): Promise<void> {
  await page.mouse.move(x, y);
  // React has queued that task as a message, so this message arrives after it.
  await page.evaluate(() => {
    const { port1, port2 } = new MessageChannel();
    port2.postMessage(null);
    return new Promise<void>((done) => (port1.onmessage = () => done()));
  });
}

/** Moves the mouse between two lanes until an arrow lights up, and returns that arrow's middle. */
export async function findMessagePoint(page: Page, upper: string, lower: string): Promise<Point> {
  const start = await findLanePoint(page, upper, 0);
  const end = await findLanePoint(page, lower, 1);
  const highlight = diagram(page).locator('polyline');
  for (let x = start.x + 60; x < end.x; x += 16) {
    await hoverAt(page, { x, y: (start.y + end.y) / 2 });
    if ((await highlight.count()) === 0) continue;
    const box = (await highlight.boundingBox())!;
    return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
  }
  throw new Error(`No message is drawn between ${upper} and ${lower}.`);
}

function viewButton(page: Page): Locator {
  return page.getByRole('button', { name: 'View', exact: true });
}

function diagram(page: Page): Locator {
  return page.getByRole('img', { name: /^Space-time/ });
}
