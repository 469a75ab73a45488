/**
 * Links to a moment in a run. The page shows that moment however the link was sent and wherever it
 * is opened.
 */
import { expect, type Page } from '@playwright/test';
import { getState } from '../support/automation.ts';
import { freshTest, test } from '../support/fixtures.ts';
import { storySteps } from '../support/lab-actions.ts';
import { dockInspector, waitForIdle, open, pauseClock } from '../support/page-actions.ts';

const RACE = '#/store/put-versus-update?variant=both-update&seed=1';
const LONG = '#/raft/forgotten-vote?seed=1';
const MANY_STEPS = '#/raft/figure-8?variant=counts-old-terms';

test.describe('on a short screen', () => {
  test.use({ viewport: { width: 1280, height: 720 } });

  test('the story scrolls to the current step and follows the playhead', async ({ page }) => {
    await open(page, MANY_STEPS);
    const steps = storySteps(page);
    await expect(story(page).getByRole('heading', { level: 2 })).toBeInViewport();
    await steps.last().click();
    const { link } = await getState(page);
    await open(page, '#/');
    await page.goto(link);
    await waitForIdle(page);
    await expect(currentStep(page)).toBeInViewport({ ratio: 1 });
    await dockInspector(page);
    await page.keyboard.press('Home');
    // Twenty presses share a frame, because painting each step takes seconds in all.
    for (let frames = 0; frames < 6; frames++) {
      await page.evaluate(() => {
        for (let presses = 0; presses < 20; presses++) {
          document.body.dispatchEvent(
            new KeyboardEvent('keydown', { key: 'ArrowRight', bubbles: true }),
          );
        }
      });
      await waitForIdle(page);
    }
    await expect(currentStep(page)).toBeInViewport({ ratio: 1 });
  });

  test('the story stays put if the user has scrolled it', async ({ page }) => {
    await open(page, `${MANY_STEPS}&at=0`);
    await dockInspector(page);
    const turn = story(page).getByRole('heading', { name: 'Your turn' });
    await turn.scrollIntoViewIfNeeded();
    await page.keyboard.press('End');
    await waitForIdle(page);
    await expect(turn).toBeInViewport();
  });
});

test.describe('in a background tab, which gets no animation frames', () => {
  test.use({ contextOptions: { reducedMotion: 'no-preference' } });

  freshTest('playback starts when the tab becomes visible', async ({ page }) => {
    await page.clock.install({ time: 0 });
    await page.goto('./');
    await pauseClock(page);
    await page.evaluate((hash) => void (location.hash = hash), RACE);
    const slider = page.getByRole('slider', { name: 'Time' });
    await expect(slider).toBeAttached();
    const start = await getState(page);
    expect(start.at).toBe(parseWindow(start.link).from);
    await page.clock.fastForward(600_000);
    await page.clock.runFor(100);
    const { at, playing } = await getState(page);
    expect(playing).toBe(true);
    expect(at).toBeGreaterThan(start.at);
    expect(at).toBeLessThan(start.at + 2_000);

    // A link to a moment does not play.
    await page.evaluate((hash) => void (location.hash = hash), `${RACE}&at=45`);
    await expect.poll(() => getState(page)).toMatchObject({ event: 45 });
    await page.clock.fastForward(600_000);
    expect(await getState(page)).toMatchObject({ event: 45, playing: false });
  });
});

test('the view follows the playhead when the slider moves', async ({ page }) => {
  await open(page, `${LONG}&at=20&from=0&until=50000`);
  const box = (await page.getByRole('slider', { name: 'Time' }).boundingBox())!;
  await page.mouse.click(box.x + 300, box.y + box.height / 2);
  await waitForIdle(page);
  const { at, link } = await getState(page);
  expect(at).toBeGreaterThan(50_000);
  expect(parseWindow(link).until).toBeGreaterThanOrEqual(at);
});

for (const reducedMotion of ['reduce', 'no-preference'] as const) {
  test.describe(`opening a related variant, motion: ${reducedMotion}`, () => {
    test.use({ contextOptions: { reducedMotion }, viewport: { width: 1280, height: 560 } });

    freshTest('starts at the beginning of its story and of its figure', async ({ page }) => {
      await page.clock.install();
      await open(page, `${RACE}&speed=0.25&at=68&claim=silent-conflict`);
      await pauseClock(page);
      await story(page)
        .getByRole('button', { name: /^See “both put \(create if absent\)” with/ })
        .click();
      await expect(
        page
          .getByLabel('Variant', { exact: true })
          .getByRole('radio', { checked: true })
          .or(page.getByLabel('Variant', { exact: true }).locator('option:checked')),
      ).toHaveText('both put (create if absent)');
      const { at, playing, link } = await getState(page);
      expect(at).toBe(parseWindow(link).from);
      expect(playing).toBe(reducedMotion === 'no-preference');
      expect(link).not.toContain('claim=');
      await expect(story(page).getByRole('heading', { level: 2 })).toBeInViewport();
    });
  });
}

function story(page: Page) {
  return page.getByRole('complementary', { name: 'Story' });
}

function currentStep(page: Page) {
  return story(page).locator('[aria-current="step"]');
}

function parseWindow(link: string): { readonly from: number; readonly until: number } {
  const [, from, until] = /&from=(\d+)&until=(\d+)/.exec(link) ?? [];
  return { from: Number(from), until: Number(until) };
}
