/** The screen on which a link opens: its step, its stepper and its verdicts. */
import { expect } from '@playwright/test';
import { test } from '../support/fixtures.ts';
import { open } from '../support/page-actions.ts';

test('a crowded counterexample opens on its violation, with its stepper', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  // The page is not idle until Explore's other sections have finished.
  await page.goto('./#/explore/raft/jobs?variant=with-the-worker&seed=6121');
  const section = page.getByRole('region', { name: 'The shortest run' });
  const stepper = section.getByRole('group', { name: 'Steps of the story' });
  await stepper.waitFor();
  await expect(stepper).toContainText('25 / 25');
  await expect(stepper).toBeInViewport({ ratio: 1 });
  await stepper.getByRole('button', { name: 'Next' }).click();
  await expect(page).toHaveURL(/shortest\.step=0/);
  await expect(stepper).toContainText('Overview');
});

const COMPARISON = '#/raft/expired-session?variant=own-clocks&seed=787&with-variant=a-new-session';

for (const [name, width, link] of [
  [
    'a replayed run',
    1280,
    '#/pubsub/slow-joiner?variant=requests&seed=3387&fp=60d08a52c6bc1bf1&v=2',
  ],
  ['a comparison', 1280, COMPARISON],
  ['a comparison', 360, COMPARISON],
] as const) {
  test(`no verdict of ${name} is cut at ${width} px`, async ({ page }) => {
    await page.setViewportSize({ width, height: 720 });
    await open(page, link);
    const texts = page.getByRole('button', { name: /^Verdict:/ }).locator('span');
    const cut = await texts.evaluateAll((all) =>
      all.map((one) => one.scrollHeight - one.clientHeight > 2),
    );
    expect(new Set(cut)).toEqual(new Set([false]));
  });
}
