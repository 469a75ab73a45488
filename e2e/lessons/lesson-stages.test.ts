/** A lesson's stages: “How it works”, links to a stage and a step, and the room for the figure. */
import { expect, type Page } from '@playwright/test';
import { test } from '../support/fixtures.ts';
import {
  getFingerprint,
  getShareLink,
  open,
  openChoices,
  stepper,
  expectFingerprint,
} from '../support/page-actions.ts';
import { waitForIdle } from '../support/page-actions.ts';

test('“How it works” leads to the question', async ({ page }) => {
  await open(page, '#/raft/figure-8');
  await page.getByRole('link', { name: 'How it works: Raft' }).click();
  await expect(stepper(page)).toContainText('1 / 7');
  await page.keyboard.press('ArrowRight');
  await expect(page.getByRole('status', { name: 'This step' })).toContainText('S2’s random');
  await expect(page).toHaveURL(/#\/raft\/figure-8\?story.stage=intro&story.step=2$/);
  await page.getByRole('button', { name: 'Go to the question' }).click();
  await expect(page.getByRole('button', { name: 'Check' })).toBeDisabled();
  await expect(page).toHaveURL(/#\/raft\/figure-8\?ask$/);
  await page.goBack();
  await expect(stepper(page)).toContainText('2 / 7');
});

test('the home page and a course open “How it works” first', async ({ page }) => {
  await open(page, '#/');
  await page.getByRole('link', { name: 'A counter' }).first().click();
  await expect(page.getByRole('heading', { name: /^How it works/ })).toBeVisible();
  await open(page, '#/teach?course=ninety-minutes');
  await page.locator('a[href^="#/raft/"]').first().click();
  await expect(page.getByRole('heading', { name: 'How it works: Raft' })).toBeVisible();
});

test('a shared link shows its stage, run and step, and records no answer', async ({ page }) => {
  await open(page, '#/store/counter?story.stage=answer&story.step=1');
  await openChoices(page);
  await page.getByRole('button', { name: /^Show a run: .*12/ }).click();
  await waitForIdle(page);
  await page.keyboard.press('PageDown');
  const fingerprint = await getFingerprint(page);
  const link = await getShareLink(page);
  expect(link).toMatch(/story.stage=answer&story.seed=\d+&story.step=2/);
  await open(page, '#/');
  await open(page, new URL(link).hash);
  await expect(stepper(page)).toContainText('2 /');
  await expectFingerprint(page, fingerprint);
  expect(await page.evaluate(() => localStorage.getItem('lightcone.answers'))).toBeNull();
});

test('the fix folds the other variants, and offers a run with a hidden bug', async ({ page }) => {
  await open(page, '#/classics/two-phase-commit?story.stage=fix&story.step=1');
  const variants = page.getByRole('group', { name: 'Variants' });
  await expect(variants.locator('[aria-pressed]')).toHaveCount(2);
  await variants.getByRole('button', { name: '2 more variants' }).click();
  await variants.getByRole('button', { name: /buggy$/ }).click();
  await variants.getByRole('button', { name: 'Show the bug' }).click();
  await waitForIdle(page);
  await expect(page).toHaveURL(/story.stage=fix&story.variant=no-log&story.seed=\d+/);
  await expect(variants.getByRole('button', { name: 'Show the bug' })).toBeHidden();
});

for (const [width, height, share] of [
  [1280, 720, 0.65],
  [360, 640, 0.4],
] as const) {
  test(`the figure has the first screen at ${width} × ${height}`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    for (const stage of ['intro', 'answer', 'fix']) {
      await open(page, `#/ring/resize?story.stage=${stage}&story.step=2`);
      await expectFigureInView(page, share * height);
      await expect(stepper(page)).toBeInViewport({ ratio: 1 });
    }
    await open(page, '#/ring/resize');
    await expectFigureInView(page, 0.4 * height);
  });
}

async function expectFigureInView(page: Page, leastHeight: number): Promise<void> {
  const figure = page.getByRole('figure');
  await expect(figure).toBeInViewport({ ratio: 1 });
  await expect.poll(async () => (await figure.boundingBox())!.height).toBeGreaterThan(leastHeight);
}
