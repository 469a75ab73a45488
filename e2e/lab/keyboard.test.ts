/** Keyboard-only use of the whole app. */
import { expect, type Page } from '@playwright/test';
import { test } from '../support/fixtures.ts';
import { expectSeed } from '../support/header-actions.ts';
import { openViewMenu, storySteps } from '../support/lab-actions.ts';
import {
  openTables,
  waitForIdle,
  currentRow,
  getFingerprint,
  inspector,
  open,
  verdict,
  expectFingerprint,
  expectOtherFingerprint,
} from '../support/page-actions.ts';

test('a radio group is one tab stop, and its arrow keys wrap around', async ({ page }) => {
  await open(page, '#/store/put-versus-update?seed=1');
  const group = (await openViewMenu(page)).getByRole('radiogroup', { name: 'Axis' });
  const first = group.getByRole('radio').first();
  const last = group.getByRole('radio').last();
  await first.press('ArrowLeft');
  await expect(last).toBeChecked();
  await page.keyboard.press('Home');
  await expect(first).toBeFocused();
  await page.keyboard.press('Tab');
  await expect(group.locator(':focus')).toHaveCount(0);
  await page.keyboard.press('Shift+Tab');
  await expect(last).toBeFocused();
  await page.keyboard.press('ArrowRight');
  await expect(first).toBeChecked();
});

test('the story’s steps are one tab stop, and its arrow keys show their frames', async ({
  page,
}) => {
  await open(page, '#/store/put-versus-update?seed=1');
  await tabTo(page, 'Steps');
  await press(page, 'ArrowDown');
  await press(page, 'ArrowDown');
  await expect(storySteps(page).nth(1)).toHaveAttribute('aria-selected', 'true');
  await expect(page.getByRole('group', { name: 'Steps of the story' })).toContainText('2 /');
  await press(page, 'End');
  await expect(storySteps(page).last()).toHaveAttribute('aria-selected', 'true');
});

test('by keyboard alone: find a race, inspect it, change it, share it', async ({ page }) => {
  await open(page);
  await page.keyboard.press('/');
  await expect(page.getByRole('searchbox', { name: 'Search lessons' })).toBeFocused();
  await page.keyboard.type('put versus');
  await waitForIdle(page);
  await tabTo(page, 'Put versus update');
  await press(page, 'Enter');
  await tabTo(page, 'Go to the question');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('checkbox', { name: 'reads its own value' })).toBeVisible();
  await page.keyboard.press('2');
  await tabTo(page, 'Check');
  await page.keyboard.press('Enter');
  await waitForIdle(page);
  await tabTo(page, 'Open your run');
  await page.keyboard.press('Enter');
  await expect(verdict(page, 'silent conflict')).toBeVisible();
  const first = await getFingerprint(page);

  await press(page, 'Control+k');
  await page.keyboard.type('table events');
  await press(page, 'Enter');
  await press(page, 'Home');
  const start = await currentRow(page).textContent();
  await press(page, 'ArrowRight');
  await press(page, 'ArrowRight');
  await expect(currentRow(page)).not.toHaveText(start);
  await press(page, 'ArrowLeft');
  await press(page, 'ArrowLeft');
  await expect(currentRow(page)).toHaveText(start);

  await press(page, '.');
  await expect(inspector(page).getByRole('heading', { name: 'Selected event' })).toBeVisible();
  await expect(page.locator('[data-announcer]')).toContainText('A silent conflict occurred');
  const cone = inspector(page).getByRole('checkbox', { name: 'Show the light cone' });
  await expect(cone).toBeChecked();
  await press(page, 'c');
  await expect(cone).not.toBeChecked();
  await press(page, 'Escape');
  await expect(inspector(page)).toBeHidden();
  await tabTo(page, 'Inspector');
  await press(page, 'Enter');
  await expect(inspector(page).getByRole('heading', { name: 'Last event' })).toBeVisible();

  await press(page, 'v');
  await expect(page.getByRole('radio', { name: 'A put, B update' })).toBeChecked();
  await press(page, 'r');
  await expectSeed(page, 20);
  await expectOtherFingerprint(page, first);

  await tabTo(page, 'Share');
  await page.keyboard.press('Enter');
  const dialog = page.getByRole('dialog', { name: 'Share this run' });
  await expect(dialog.getByRole('textbox', { name: 'Link' })).toHaveValue(
    /variant=a-put-b-update&seed=/,
  );
  await page.keyboard.press('Escape');
  await expect(dialog).toBeHidden();
  await expect(page.getByRole('button', { name: 'Share' })).toBeFocused();
});

test('the focus follows an answer to its fix and back', async ({ page }) => {
  await open(page, '#/store/counter');
  const heading = page.getByRole('region', { name: 'What happened' }).getByRole('heading');
  await page.keyboard.press('1');
  for (const [control, title] of [
    ['Check', /In this run/],
    ['See the fix', /^The fix/],
    ['Back to the answer', /In this run/],
  ] as const) {
    await tabTo(page, control);
    await expect(page.locator(':focus')).toHaveCSS('outline-style', 'solid');
    await press(page, 'Enter');
    await expect(heading).toHaveText(title);
    await expect(heading).toBeFocused();
  }
});

test('by keyboard alone: navigate the table of events', async ({ page }) => {
  await open(page, '#/store/put-versus-update?seed=1&tab=events');
  const grid = page.getByRole('grid', { name: 'Events' });
  await grid.focus();
  await press(page, 'Home');
  await press(page, 'ArrowDown');
  await press(page, 'ArrowDown');
  await press(page, 'Enter');
  await expect(inspector(page).getByRole('heading', { name: 'Selected event' })).toBeVisible();
  await expect(currentRow(page)).toHaveAttribute('aria-rowindex', '4');
});

test('keys keep stepping after a table is chosen, and the table follows', async ({ page }) => {
  await open(page, '#/store/put-versus-update?seed=1');
  await openTables(page, 'State');
  const states = page.getByRole('treegrid', { name: 'States at the playhead' });
  const before = await states.textContent();
  await press(page, 'Home');
  await press(page, 'ArrowRight');
  await expect(page.getByRole('tab', { name: 'State' })).toHaveAttribute('aria-selected', 'true');
  await expect(states).not.toHaveText(before);
  await page.getByRole('tab', { name: 'State' }).focus();
  await press(page, 'ArrowRight');
  await expect(page.getByRole('tab', { name: 'Operations' })).toBeFocused();
});

test('three key presses count three times, however long a run takes', async ({ page }) => {
  await open(page, '#/store/put-versus-update?seed=1');
  await page.evaluate(() => {
    for (let presses = 0; presses < 3; presses++) {
      document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'r', bubbles: true }));
    }
  });
  await waitForIdle(page);
  await expectSeed(page, 4);
});

test('shortcuts work on a Russian keyboard, and with AltGr on a German one', async ({ page }) => {
  await open(page, '#/store/put-versus-update?seed=1&tab=events');
  await dispatchKey(page, { key: 'м', code: 'KeyV' });
  await expect(page.getByRole('radio', { name: 'A put, B update' })).toBeChecked();
  await press(page, 'End');
  await press(page, 'ArrowLeft');
  await expect(currentRow(page)).toContainText('A received reply');
  await dispatchKey(page, { key: '[', code: 'Digit8', ctrlKey: true, altKey: true });
  await expect(currentRow(page)).toContainText('server sent reply');
  await dispatchKey(page, { key: '?', code: 'Digit7', shiftKey: true });
  await expect(help(page)).toContainText('Cyrillic');
});

test('by keyboard alone: fit the selection, then the whole run', async ({ page }) => {
  await open(page, '#/store/put-versus-update?seed=1&selected=45');
  await press(page, 'f');
  await expect(page).toHaveURL(/&from=\d+&until=\d+/);
  await press(page, 'f');
  await expect(page).not.toHaveURL(/&from=/);
});

test('shortcuts are listed in the help, and do nothing in a text field', async ({ page }) => {
  await open(page, '#/store/put-versus-update?seed=1&tab=events');
  const before = await getFingerprint(page);
  await press(page, '?');
  await expect(help(page)).toContainText('play or pause');
  await press(page, 'Escape');
  await page.getByRole('combobox', { name: 'Search events' }).focus();
  await page.keyboard.type('v r . x');
  await expectFingerprint(page, before);
  await expect(page.getByRole('combobox', { name: 'Search events' })).toHaveValue('v r . x');
});

interface KeyInit {
  readonly key: string;
  readonly code: string;
  readonly shiftKey?: boolean;
  readonly ctrlKey?: boolean;
  readonly altKey?: boolean;
}

/** Dispatches a key that Playwright's keyboard layout does not have. */
async function dispatchKey(page: Page, key: KeyInit): Promise<void> {
  await page.evaluate((init) => {
    document.body.dispatchEvent(new KeyboardEvent('keydown', { ...init, bubbles: true }));
  }, key);
  await waitForIdle(page);
}

async function press(page: Page, key: string): Promise<void> {
  await page.keyboard.press(key);
  await waitForIdle(page);
}

/** Presses Tab until the named element has the focus. */
async function tabTo(page: Page, name: string): Promise<void> {
  for (let presses = 0; presses < 80; presses++) {
    await page.keyboard.press('Tab');
    // After the last control, the focus leaves the page for one press.
    const labels = await page
      .locator(':focus')
      .evaluateAll((all) => all.flatMap((one) => [one.ariaLabel, one.textContent]));
    if (labels.includes(name)) return;
  }
  throw new Error(`Tab never reaches ${name}.`);
}

function help(page: Page) {
  return page.getByRole('dialog', { name: 'Diagram and keyboard shortcuts' });
}
