/** A walk that finds the controls of a screen, and uses each of them from a fresh start. */
import type { Page } from '@playwright/test';
import { waitForIdle } from './page-actions.ts';

export interface Walk {
  /** The number of controls in the longest path. */
  readonly maxLength: number;
  /** Returns to the first screen, with fresh storage. */
  restart(): Promise<void>;
  /** True if the walk goes on from this screen. */
  isInside(): Promise<boolean>;
}

/** Yields the names of the controls that led to each screen, while that screen is open. */
export async function* walkControls(page: Page, walk: Walk): AsyncGenerator<readonly string[]> {
  const queue: string[][] = [[]];
  const known = new Set<string>();
  /** The path to the open screen, without a last control that had no effect. */
  let position: string | null = null;
  for (const path of queue) {
    const parent = path.slice(0, -1);
    const last = path.at(-1);
    if (position !== parent.join()) {
      await walk.restart();
      for (const name of parent) await activate(page, name);
    }
    const before = await readScreen(page);
    if (last !== undefined) await activate(page, last);
    yield path;
    const { state, kind, names } = await readScreen(page);
    position = (state === before.state ? parent : path).join();
    if (path.length >= walk.maxLength || !(await walk.isInside())) continue;
    for (const name of [...names, ...KEYS].filter((one) => !known.has(`${kind} ${one}`))) {
      known.add(`${kind} ${name}`);
      queue.push([...path, name]);
    }
  }
}

/** A control is tried once on each kind of screen. A presentation gives it another effect. */
async function readScreen(page: Page) {
  const names = await page.evaluate(markControls, CONTROLS);
  const { hash, chosen, mode } = await page.evaluate(() => ({
    hash: location.hash,
    chosen: document.querySelectorAll(':checked, [aria-pressed="true"]').length,
    mode: document.querySelectorAll('[data-way="large"], [data-mode="large"]').length,
  }));
  const screen = `${hash.split('?')[0]} ${/story\.stage=\w+/.exec(hash)}`;
  return { names, kind: `${screen} ${mode}`, state: [hash, chosen, ...names].join() };
}

const KEYS = ['key PageDown', 'key ArrowRight', 'key End', 'key Space'];

const CONTROLS =
  'a[href^="#"], a[href*="#/"], button, summary, input[type="checkbox"], input[type="radio"], ' +
  '[role="tab"], [role="menuitem"], [role="radio"], canvas';

async function activate(page: Page, name: string): Promise<void> {
  if (name.startsWith('key ')) await page.keyboard.press(name.slice('key '.length));
  else {
    await page.evaluate(markControls, CONTROLS);
    await page.locator(`[data-walk=${JSON.stringify(name)}]`).click({ force: true });
  }
  await waitForIdle(page);
}

/** Runs in the page. Gives each usable control a unique name, and returns the names. */
function markControls(selector: string): string[] {
  for (const marked of document.querySelectorAll('[data-walk]'))
    marked.removeAttribute('data-walk');
  const names: string[] = [];
  const root = document.querySelector('[role="dialog"], [role="menu"]') ?? document;
  for (const control of root.querySelectorAll<HTMLElement>(selector)) {
    if (!control.checkVisibility() || control.matches(':disabled')) continue;
    const text = control.ariaLabel ?? (control.closest('label') ?? control).textContent;
    const label = `${control.localName} ${text.replace(/\s+/g, ' ').trim()}`;
    const name = names.includes(label) ? `${label} ${names.length}` : label;
    control.dataset['walk'] = name;
    // A new tab would hide its screen from the walk.
    control.removeAttribute('target');
    names.push(name);
  }
  return names;
}
