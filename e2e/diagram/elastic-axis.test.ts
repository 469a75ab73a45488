/** The Elastic axis, on which a lesson opens: panning, zooming, playback and links. */
import { expect, type Page } from '@playwright/test';
import { getState } from '../support/automation.ts';
import { test } from '../support/fixtures.ts';
import { chooseView, expectAxis, storySteps } from '../support/lab-actions.ts';
import { open, waitForIdle, openAsNewUser } from '../support/page-actions.ts';

const LESSON = '#/raft/leader-in-the-minority?seed=1&story.step=0';
/** A run that continues after its figure. */
const LONG = '#/raft/forgotten-vote?seed=1';

test('a link keeps the axis, window and playhead', async ({ page }) => {
  await open(page, LESSON);
  await expectAxis(page, 'Elastic');
  await expectSameFromLink(page, 'Elastic');
  await page.getByRole('button', { name: 'Fit the whole run' }).click();
  await expectSameFromLink(page, 'Elastic');
  await chooseView(page, 'Time');
  await expectSameFromLink(page, 'Time');
});

test('a user zooms and drags the figure, and a step brings itself into view', async ({ page }) => {
  await open(page, LESSON);
  const figure = await getWindow(page);
  const { x = 0, y = 0, width = 0, height = 0 } = (await diagram(page).boundingBox()) ?? {};
  await page.mouse.move(x + width * 0.7, y + height / 2);
  await page.mouse.wheel(0, -600);
  await expect.poll(async () => (await getWindow(page)).from).toBeGreaterThan(figure.from);
  const zoomed = await getWindow(page);
  expect(zoomed.until).toBeLessThan(figure.until);

  await page.mouse.down();
  await page.mouse.move(x + width * 0.5, y + height / 2, { steps: 4 });
  await page.mouse.up();
  const dragged = await getWindow(page);
  expect(dragged.from).toBeGreaterThan(zoomed.from);
  expect(dragged.until).toBeGreaterThan(zoomed.until);
  await expectSameFromLink(page, 'Elastic');

  await storySteps(page).first().click();
  const { link, at } = await getState(page);
  expect(at).toBeLessThan(dragged.from);
  expect(link).toContain('story.step=1&');
});

test.describe('with motion', () => {
  test.use({ contextOptions: { reducedMotion: 'no-preference' } });

  test('playback stops at the end of the figure, and shows all of it', async ({ page }) => {
    await open(page, `${LONG}&speed=4`);
    await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible();
    const played = await getWindow(page);
    const { at } = await getState(page);
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await open(page, '#/');
    await open(page, LONG);
    expect(await getWindow(page)).toEqual(played);
    expect((await getState(page)).at).toBe(at);
  });
});

function diagram(page: Page): Locator {
  return page.getByRole('img', { name: /^Space-time diagram/ });
}

/** Reads the visible interval from the link, in microseconds. */
async function getWindow(page: Page): Promise<{ readonly from: number; readonly until: number }> {
  await waitForIdle(page);
  const { link } = await getState(page);
  expect(link).toMatch(/&from=\d+&until=\d+/);
  const [, from, until] = /&from=(\d+)&until=(\d+)/.exec(link) ?? [];
  return { from: Number(from), until: Number(until) };
}

async function expectSameFromLink(page: Page, axisName: string): Promise<void> {
  await waitForIdle(page);
  const before = await getState(page);
  await openAsNewUser(page);
  await expectAxis(page, axisName);
  expect(await getState(page)).toEqual(before);
}
