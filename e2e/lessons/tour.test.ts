/** The tour, by mouse, by keyboard and by touch. */
import { expect, type Locator, type Page } from '@playwright/test';
import { findAxeViolations } from '../support/axe.ts';
import { test } from '../support/fixtures.ts';
import { open, waitForIdle } from '../support/page-actions.ts';

/** The steps before the drop, with the number of shapes that each one highlights. */
const READING_STEPS = [
  ['Each lane is a node', 3],
  ['Time runs to the right', 2],
  ['An arrow is a message', 2],
  ['A lane shows what its node stores', 1],
  ['red marks a violation', 5],
  ['Select an event to see its causes', 1],
] as const;

const ONE_BOOKING = /You dropped B’s get request.* B timed out .* A had the seat.* is gone/;

test('the whole tour by mouse', async ({ page }) => {
  await open(page, '#/tour');
  const stored = await readStorage(page);
  await readSteps(page, () => button(page, 'Next').click());
  const { x, y } = await findCentre(spots(page));
  await page.mouse.click(x, y);
  await expect(status(page)).toContainText('choose “Drop”');
  await page.getByRole('menuitem', { name: 'Drop' }).click();
  await expect(narration(page)).toContainText(ONE_BOOKING);
  await expect(page.getByRole('menu')).toBeHidden();
  expect(await findAxeViolations(page)).toEqual([]);
  await button(page, 'Next').click();
  expect(await readStorage(page)).toBe(stored);
  await page.getByRole('link', { name: 'Next: the first lesson' }).click();
  await expect(page.getByText('Lesson 1 of 6')).toBeVisible();
  await expect(page).toHaveURL(/#\/store\/counter/);
});

test('the whole tour by keyboard', async ({ page }) => {
  await open(page, '#/tour');
  await expect(page.getByRole('heading')).toBeFocused();
  for (let tabs = 0; tabs < 3; tabs++) await page.keyboard.press('Tab');
  await expect(button(page, 'Next')).toBeFocused();
  await readSteps(page, () => page.keyboard.press('Enter'));
  await page.keyboard.press('Delete');
  await expect(status(page)).toContainText('No message is selected.');
  await selectByKeyboard(page, 'B’s get request is sent');
  await page.keyboard.press('Delete');
  await expect(narration(page)).toContainText(ONE_BOOKING);
  await page.keyboard.press('Enter');
  await expect(page.getByRole('link', { name: 'Next: the first lesson' })).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL(/#\/store\/counter/);
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 740 }, hasTouch: true, colorScheme: 'dark' });

  test('the whole tour by touch, without scrolling', async ({ page }) => {
    await open(page, '#/tour');
    await readSteps(page, async () => {
      await expectNoScrolling(page);
      expect(await findAxeViolations(page)).toEqual([]);
      await button(page, 'Next').tap();
    });
    const { x, y } = await findCentre(spots(page));
    await page.touchscreen.tap(x, y);
    await page.getByRole('menuitem', { name: 'Drop' }).tap();
    await expect(narration(page)).toContainText(ONE_BOOKING);
    await expectNoScrolling(page);
    await button(page, 'Next').tap();
    await expectNoScrolling(page);
    await page.getByRole('link', { name: 'Next: the first lesson' }).tap();
    await expect(page).toHaveURL(/#\/store\/counter/);
  });
});

test('another message can be dropped, and the tour can drop its own', async ({ page }) => {
  await open(page, '#/tour?step=7');
  await expect(spots(page)).toHaveCount(1);
  await selectByKeyboard(page, 'A’s update request is sent');
  await page.keyboard.press('Backspace');
  await expect(narration(page)).toContainText(/You dropped A’s update.* still booked twice/);
  await page.keyboard.press('Delete');
  await expect(status(page)).toContainText('one message at a time');
  await button(page, 'Undo').click();
  await button(page, 'Do it for me').click();
  await expect(narration(page)).toContainText(ONE_BOOKING);
  // The earlier steps show the unedited run.
  await button(page, 'Back').click();
  await expect(status(page)).toContainText('B’s update request is sent. A booked earlier');
  await page.keyboard.press('ArrowRight');
  await expect(status(page)).toContainText('A’s booking is among its possible causes');
});

test('reload keeps the step, Back returns to the last one, and Exit leaves', async ({ page }) => {
  await open(page, '#/tour?step=3');
  await button(page, 'Next').click();
  await page.reload();
  await expect(narration(page)).toContainText('Step 4 of 8');
  await page.goBack();
  await expect(narration(page)).toContainText('Step 3 of 8');
  await page.getByRole('link', { name: 'Exit the tour' }).click();
  await expect(page).toHaveURL(/#\/$/);
});

/** Goes from the first step to the drop, and checks each step's announcement and highlights. */
async function readSteps(page: Page, next: () => Promise<void>): Promise<void> {
  for (const [title, shapes] of READING_STEPS) {
    await expect(narration(page)).toContainText(title);
    await expect(spots(page)).toHaveCount(shapes);
    await next();
  }
  await expect(narration(page)).toContainText('Your turn: drop a message');
  await waitForIdle(page);
}

async function selectByKeyboard(page: Page, event: string): Promise<void> {
  for (let presses = 0; presses < 40; presses++) {
    await page.keyboard.press('ArrowRight');
    if ((await status(page).innerText()).includes(event)) break;
  }
  await expect(status(page)).toContainText(event);
}

async function expectNoScrolling(page: Page): Promise<void> {
  const size = await page.evaluate(() => {
    const { scrollWidth, scrollHeight } = document.documentElement;
    return { width: scrollWidth, height: scrollHeight };
  });
  expect(size).toEqual(page.viewportSize());
}

async function findCentre(shape: Locator): Promise<{ x: number; y: number }> {
  const { x, y, width, height } = (await shape.boundingBox())!;
  return { x: x + width / 2, y: y + height / 2 };
}

function readStorage(page: Page): Promise<string> {
  return page.evaluate(() => JSON.stringify([localStorage, sessionStorage]));
}

/** The step's text, which a screen reader announces when it changes. */
function narration(page: Page): Locator {
  return page.getByRole('main').locator('[aria-live]');
}

function status(page: Page): Locator {
  return page.getByRole('main').locator('[role="status"]');
}

function spots(page: Page): Locator {
  return page.locator('[data-spots] > *');
}

function button(page: Page, name: string): Locator {
  return page.getByRole('button', { name, exact: true });
}
