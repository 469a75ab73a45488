/** A walk that finds the controls of a screen, and uses each of them from a fresh start. */
import type { Page } from '@playwright/test';
import { waitForIdle } from './page-actions.ts';

export interface Walk {
  /** Returns to the first screen, with fresh storage. */
  restart(): Promise<void>;
  /** True if the walk goes on from this screen. */
  isInside(): Promise<boolean>;
}

/** Yields the names of the controls that led to each screen, while that screen is open. */
export async function* walkControls(page: Page, walk: Walk): AsyncGenerator<readonly string[]> {
  const queue: string[][] = [[]];
  const known = new Set<string>();
  for (const path of queue) {
    await walk.restart();
    for (const name of path) await use(page, name);
    yield path;
    if (!(await walk.isInside())) continue;
    // A presentation gives the same keys and buttons other effects.
    const mode = await page.locator('[data-way="large"], [data-mode="large"]').count();
    for (const name of [...(await page.evaluate(markControls, CONTROLS)), ...KEYS]) {
      if (known.has(`${mode} ${name}`)) continue;
      known.add(`${mode} ${name}`);
      queue.push([...path, name]);
    }
  }
}

const KEYS = ['key PageDown', 'key ArrowRight', 'key End', 'key Enter', 'key Space', 'key n'];

const CONTROLS =
  'a[href^="#"], a[href*="#/"], button, summary, input[type="checkbox"], input[type="radio"], ' +
  '[role="tab"], [role="menuitem"], [role="radio"], canvas';

async function use(page: Page, name: string): Promise<void> {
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
