/** Challenges by keyboard alone. Each test uses only the keys that the page's instructions name. */
import { expect, type Locator, type Page } from '@playwright/test';
import { findAxeViolations } from '../support/axe.ts';
import { test } from '../support/fixtures.ts';
import { hasFocus, open, waitForIdle, LONG_WAIT } from '../support/page-actions.ts';

test('make it happen: drop a message', async ({ page }) => {
  await openRun(page, 'make/lost-booking', 'Select the message, then press Delete.');
  expect(await findAxeViolations(page, '[aria-label^="Challenge:"]')).toEqual([]);
  await selectEvent(page, /B sent update/);
  await page.keyboard.press('Delete');
  await expect(outcome(page)).toContainText('Solved', LONG_WAIT);
  // The playhead has left the dropped message, and is past the second booking.
  await waitForIdle(page);
  const [at, ends] = (await page.getByRole('group', { name: 'Playback' }).innerText()).match(
    /\d+\.\d+/g,
  )!;
  expect(at).toBe(ends);
  await expect(page.getByRole('complementary', { name: 'Inspector' })).toBeHidden();
});

test('make it happen: duplicate a message', async ({ page }) => {
  await openRun(page, 'make/old-price-wins', 'press Shift F10 and choose Duplicate.');
  await selectEvent(page, /A sent update.*502/);
  await page.keyboard.press('Shift+F10');
  const item = page.getByRole('menuitem', { name: 'Duplicate' });
  await expect(page.locator('[role="menu"]:focus-within')).toBeVisible();
  await moveTo(page, item, 'ArrowDown');
  await page.keyboard.press('Enter');
  await expect(outcome(page)).toContainText('Solved', LONG_WAIT);
});

test('make it happen: pause a node, and change the duration', async ({ page }) => {
  await openRun(page, 'make/sleeper', 'press Ctrl K, type pause for 50 ms and choose');
  await selectEvent(page, /A acquires/);
  await runCommand(page, 'pause for 50 ms', /^Pause A /);
  await expect(outcome(page)).toContainText('Not yet.');
  await press(page, page.getByRole('button', { name: 'Inspector', exact: true }));
  await press(page, page.getByRole('button', { name: /^Change: .*resum/i }));
  await page.keyboard.press('Tab');
  await moveTo(page, page.getByRole('textbox', { name: /^at/ }));
  await page.keyboard.type('626');
  await page.keyboard.press('Enter');
  await expect(outcome(page)).toContainText('Solved', LONG_WAIT);
});

test('make it happen: fire timers together', async ({ page }) => {
  await openRun(page, 'make/three-is-a-crowd', 'Press End, then Ctrl K, type same time');
  for (const timers of [/S1.*S2/, /S2.*S3/]) {
    await page.keyboard.press('End');
    await runCommand(page, 'same time', timers);
  }
  await expect(outcome(page)).toContainText('Solved', LONG_WAIT);
});

test('make it happen: fire a timer early', async ({ page }) => {
  await openRun(page, 'make/three-is-a-crowd', 'press Ctrl K, type fires at and choose');
  for (const timer of [/^S2/, /^S3/]) {
    await page.keyboard.press('Home');
    await runCommand(page, 'fires at', timer);
  }
  await expect(outcome(page)).toContainText('Solved', LONG_WAIT);
});

test('order the rules', async ({ page }) => {
  await open(page, '#/challenges?play=order/where-the-lock-goes');
  await expect(page.getByRole('main')).toContainText('Tab moves to a button and Enter presses it');
  const steps = page.getByRole('region', { name: 'Steps to choose from' });
  for (const name of [/^get the c/, /^put the lock/, /^update the c/, /^remove the lock/]) {
    await press(page, steps.getByRole('button', { name }));
    await expect(page.locator('button:focus')).toBeVisible();
  }
  const earlier = page.getByRole('button', { name: /^Earlier: put the lock/ });
  await press(page, earlier);
  await expect(earlier).toBeFocused();
  await press(page, page.getByRole('button', { name: 'Run it' }));
  await expect(outcome(page)).toContainText('Solved', LONG_WAIT);
});

test('fix it', async ({ page }) => {
  await open(page, '#/challenges?play=repair/refused-and-now');
  await expect(page.getByRole('main')).toContainText('the arrow keys choose an option, and Enter');
  await moveTo(page, page.getByRole('radio').first());
  await moveTo(page, page.getByRole('radio').last(), 'ArrowDown');
  await page.keyboard.press('Enter');
  await expect(outcome(page)).toContainText('Solved', LONG_WAIT);
});

test('predict it', async ({ page }) => {
  await open(page, '#/challenges?play=predict/one-more-server');
  await expect(page.getByRole('main')).toContainText('the arrow keys set an answer, and Enter');
  for (const question of await page.getByRole('main').getByRole('group').all()) {
    const answer = question.getByRole('radio', { name: 'No, A gets no more replies' });
    await moveTo(page, question.getByRole('radio').first());
    await moveTo(page, answer, 'ArrowDown');
    await page.keyboard.press('Space');
  }
  await page.keyboard.press('Enter');
  await expect(outcome(page)).toContainText('Solved', LONG_WAIT);
});

/** Opens a challenge's run, and checks that its instructions are on the screen. */
async function openRun(page: Page, id: string, instructions: string): Promise<void> {
  await open(page, `#/challenges?play=${id}`);
  await expect(page.getByRole('main')).toContainText(instructions);
  await press(page, page.getByRole('link', { name: 'Open the run' }));
  const strip = page.getByRole('region', { name: /^Challenge: / });
  // The instructions for three or more tools start folded.
  const folded = strip.locator('details:not([open]) > summary');
  await expect(strip).toBeVisible();
  if (await folded.isVisible()) await press(page, folded);
  await expect(strip).toContainText(instructions, { useInnerText: true });
  await expect(strip).toContainText('Home selects the first event', { useInnerText: true });
}

/** Steps through the run until a screen reader would announce this event. */
async function selectEvent(page: Page, event: RegExp): Promise<void> {
  const announcer = page.locator('[data-announcer]');
  await page.keyboard.press('Home');
  await waitForIdle(page);
  for (let presses = 0; presses < MAX_PRESSES; presses++) {
    if (event.test((await announcer.textContent()) ?? '')) break;
    await page.keyboard.press('ArrowRight');
  }
  await expect(announcer).toContainText(event);
}

async function runCommand(page: Page, search: string, name: RegExp): Promise<void> {
  await page.keyboard.press('Control+k');
  await expect(page.getByRole('combobox', { name: 'Search commands' })).toBeFocused();
  await page.keyboard.type(search);
  const chosen = page.getByRole('option', { name, selected: true });
  for (let presses = 0; presses < MAX_PRESSES && !(await chosen.isVisible()); presses++) {
    await page.keyboard.press('ArrowDown');
  }
  await expect(chosen).toBeVisible();
  await page.keyboard.press('Enter');
  await waitForIdle(page);
}

async function press(page: Page, control: Locator): Promise<void> {
  await moveTo(page, control);
  await page.keyboard.press('Enter');
}

/** Presses a key until the control has the focus. */
async function moveTo(page: Page, control: Locator, key = 'Tab'): Promise<void> {
  await control.waitFor({ state: 'attached' });
  for (let presses = 0; presses < MAX_PRESSES; presses++) {
    if (await hasFocus(control)) break;
    if (key === 'Tab') await page.keyboard.press(key);
    else await pressArrow(page, key);
  }
  await expect(control).toBeFocused();
}

/** A menu moves the focus a moment after the key. An early second press would pass an item. */
async function pressArrow(page: Page, key: string): Promise<void> {
  const before = await page.evaluateHandle(() => document.activeElement);
  await page.keyboard.press(key);
  await page.waitForFunction((element) => document.activeElement !== element, before);
}

const MAX_PRESSES = 60;

function outcome(page: Page): Locator {
  return page.getByRole('region', { name: 'What came of it' });
}
