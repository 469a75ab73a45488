/** Panning and zooming the diagram by wheel, drag, touch and scrubber. */
import { expect, type CDPSession, type Locator, type Page } from '@playwright/test';
import { getState } from '../support/automation.ts';
import { freshTest, test } from '../support/fixtures.ts';
import { waitForIdle, open, pauseClock } from '../support/page-actions.ts';

const RACE = '#/raft/leader-in-the-minority?seed=1&from=0&until=3390000';

interface Interval {
  readonly from: number;
  readonly until: number;
}

test('by mouse: zoom, drag, use the scrubber, and fit', async ({ page }) => {
  await open(page, RACE);
  const { x, y, width, height } = await getBox(diagram(page));
  const whole = await getVisibleInterval(page);
  await page.mouse.move(x + width * 0.6, y + height / 2);
  await page.mouse.wheel(0, -400);
  const zoomed = await getVisibleInterval(page);
  expect(getDuration(zoomed)).toBeLessThan(0.7 * getDuration(whole));

  await page.mouse.down();
  await page.mouse.move(x + width * 0.4, y + height / 2, { steps: 4 });
  await page.mouse.up();
  const dragged = await getVisibleInterval(page);
  expect(dragged.from).toBeGreaterThan(zoomed.from);
  expect(getDuration(dragged) / getDuration(zoomed)).toBeCloseTo(1, 1);

  await dragGrip(page, 'both', -100);
  const panned = await getVisibleInterval(page);
  expect(panned.until).toBeLessThan(dragged.until);
  await dragGrip(page, 'until', -100);
  const narrowed = await getVisibleInterval(page);
  expect(narrowed.from).toBeCloseTo(panned.from, -1);
  expect(narrowed.until).toBeLessThan(panned.until);
  await page.getByRole('button', { name: 'Fit the whole run' }).click();
  await expect.poll(() => getVisibleInterval(page)).toEqual({ from: NaN, until: NaN });
});

test('the legend jumps to the next mark of a kind, and reports hidden marks', async ({ page }) => {
  await open(page, RACE);
  const hidden = page.getByText(/^\d+ messages folded/);
  await expect(hidden).toBeVisible();
  await page.getByRole('button', { name: 'Show all', exact: true }).click();
  await expect(hidden).toBeHidden();
  await page.getByRole('button', { name: 'Legend' }).click();
  const lost = page.getByRole('dialog').getByRole('button', { name: 'lost: go to next' });
  await lost.click();
  await waitForIdle(page);
  const first = (await getState(page)).selected ?? -1;
  await lost.click();
  await waitForIdle(page);
  await expect.poll(async () => (await getState(page)).selected).toBeGreaterThan(first);
  await expect(page.getByRole('complementary', { name: 'Inspector' })).toContainText('partition');
});

test('Safari’s trackpad pinch events zoom the diagram', async ({ page }) => {
  await open(page, RACE);
  const before = await getVisibleInterval(page);
  const isDefaultAllowed = await diagram(page).evaluate((element) => {
    const { left, width, top } = element.getBoundingClientRect();
    const where = { clientX: left + width / 2, clientY: top + 100, cancelable: true };
    return [1, 1.4, 2].map((scale, index) => {
      const event = new MouseEvent(index === 0 ? 'gesturestart' : 'gesturechange', where);
      return element.dispatchEvent(Object.assign(event, { scale }));
    });
  });
  expect(isDefaultAllowed).toEqual([false, false, false]);
  expect(getDuration(await getVisibleInterval(page)) / getDuration(before)).toBeCloseTo(0.5, 1);
});

test.describe('on a phone, in the dark theme', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, colorScheme: 'dark' });
  // The clock is paused during a gesture, because a long press opens a menu.
  freshTest.beforeEach(({ page }) => page.clock.install());

  freshTest('two fingers zoom, and a tap fits the run again', async ({ page, context }) => {
    await open(page, RACE);
    const before = await getVisibleInterval(page);
    const { x, y, width, height } = await getBox(diagram(page));
    const middle = { x: x + width * 0.6, y: y + height * 0.5 };
    await pauseClock(page);
    await pinchOut(await context.newCDPSession(page), middle, [30, 60, 90, 120]);
    await page.clock.resume();
    expect(getDuration(await getVisibleInterval(page))).toBeLessThan(0.5 * getDuration(before));
    await page.getByRole('button', { name: 'Fit the whole run' }).tap();
    await expect.poll(() => getVisibleInterval(page)).toEqual({ from: NaN, until: NaN });
  });

  freshTest('one finger pans along the run and scrolls the lanes', async ({ page, context }) => {
    await page.setViewportSize({ width: 390, height: 420 });
    await open(page, RACE.replace('from=0', 'from=1000000'));
    const before = await getVisibleInterval(page);
    const { x, y } = await getBox(diagram(page));
    const session = await context.newCDPSession(page);
    const swipe = async (aside: number, up: number) => {
      const at = (fraction: number) => [
        { x: x + 250 - aside * fraction, y: y + 100 - up * fraction },
      ];
      await pauseClock(page);
      await session.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: at(0) });
      for (const fraction of [0.25, 0.5, 0.75, 1]) {
        await session.send('Input.dispatchTouchEvent', {
          type: 'touchMove',
          touchPoints: at(fraction),
        });
      }
      await session.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
      await page.clock.resume();
    };
    await swipe(80, 5);
    const aside = await getVisibleInterval(page);
    expect(aside.from).toBeGreaterThan(before.from);
    expect((await getBox(diagram(page))).y).toBe(y);
    await swipe(5, 80);
    await expect.poll(async () => (await getBox(diagram(page))).y).toBeLessThan(y - 30);
    expect(await getVisibleInterval(page)).toEqual(aside);
  });
});

function diagram(page: Page): Locator {
  return page.getByRole('img', { name: /^Space-time diagram/ });
}

async function getBox(element: Locator) {
  const box = await element.boundingBox();
  if (!box) throw new Error('The diagram must be visible.');
  return box;
}

/**
 * Reads the visible interval from the link, in microseconds. Both ends are NaN if the whole run is
 * shown.
 */
async function getVisibleInterval(page: Page): Promise<Interval> {
  await waitForIdle(page);
  const { link } = await getState(page);
  const [from, until] = ['from', 'until'].map((name) => {
    return Number(new RegExp(`&${name}=(\\d+)`).exec(link)?.[1] ?? NaN);
  });
  return { from: from ?? NaN, until: until ?? NaN };
}

function getDuration({ from, until }: Interval): number {
  return until - from;
}

/** Moves two fingers apart horizontally around a point. */
async function pinchOut(
  session: CDPSession,
  { x, y }: { readonly x: number; readonly y: number },
  distances: readonly number[],
): Promise<void> {
  const fingers = (by: number) => [
    { x: x - by / 2, y, id: 0 },
    { x: x + by / 2, y, id: 1 },
  ];
  const touch = (type: 'touchStart' | 'touchMove' | 'touchEnd', by: number) =>
    session.send('Input.dispatchTouchEvent', {
      type,
      touchPoints: type === 'touchEnd' ? [] : fingers(by),
    });
  await touch('touchStart', distances[0] ?? 0);
  for (const by of distances) await touch('touchMove', by);
  await touch('touchEnd', 0);
}

/** Drags the bar of the scrubber's visible range, or one of its ends. */
async function dragGrip(page: Page, grip: 'both' | 'until', by: number): Promise<void> {
  const { x, y, width, height } = await getBox(page.locator(`[data-grip="${grip}"]`));
  await page.mouse.move(x + width / 2, y + height / 3);
  await page.mouse.down();
  await page.mouse.move(x + width / 2 + by, y + height / 3, { steps: 3 });
  await page.mouse.up();
}
