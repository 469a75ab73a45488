/** Explore. Shrinks a long failing run to a few steps, and then model-checks the fix. */
import { expect, type Page } from '@playwright/test';
import { runCli } from '../support/node.ts';
import { test } from '../support/fixtures.ts';
import {
  BRIEF,
  countSimulationWorkers,
  waitForIdle,
  open,
  verdict,
  openAsNewUser,
  LONG_WAIT,
} from '../support/page-actions.ts';

const LESSON = 'proxy/fast-worker';

test('a failing run is shrunk, and its fix model-checked', async ({ page }) => {
  const fromCli = runCli<{ readonly states: number }>('explore', LESSON, '--variant', 'senders');
  await open(page, `#/${LESSON}?seed=3`);
  await page.getByRole('button', { name: 'Minimal counterexample' }).first().click();
  await expect(page).toHaveURL(/#\/explore\//);
  await open(page, `${new URL(page.url()).hash}&seeds.count=20&races.curve=3000`);

  const shortest = section(page, 'The shortest run');
  await expect(shortest.getByRole('heading')).toHaveText(
    /^The failing run has 446 events\. \w+\ssteps reproduce the result\.$/,
    LONG_WAIT,
  );
  const steps = await shortest.getByRole('list', { name: 'Steps' }).getByRole('listitem').count();
  expect(steps).toBeLessThan(30);
  await expect(shortest.getByRole('img', { name: /^Space-time diagram/ })).toBeVisible();

  const orders = section(page, 'Other orders');
  await expect(orders.getByRole('heading', { level: 2 })).toHaveText(
    /could have been reordered\. Of these, \d+ changes? the verdict\.$/,
    LONG_WAIT,
  );
  await expect(orders.getByRole('link').first()).toBeVisible();

  const checker = section(page, 'All states');
  await checker.getByRole('combobox', { name: 'Variant to check' }).selectOption('senders');
  await checker.getByRole('button', { name: 'Run the model checker' }).click();
  const result = checker.getByRole('heading', {
    name: /^Never happens \(model-checked, [\d,]+ states\)$/,
  });
  await expect(result).toBeVisible(LONG_WAIT);
  expect(Number((await result.innerText()).replace(/\D/g, ''))).toBe((await fromCli).states);
  await expect(checker.getByRole('img', { name: /^A closed shape/ })).toBeVisible();

  await shortest.getByRole('link', { name: 'Open as a run' }).click();
  await waitForIdle(page);
  await expect(verdict(page, 'The handler was called without every worker’s reply')).toBeVisible();
  await expect(page.getByRole('heading', { name: 'Witness' })).toBeVisible();
  // Leaving Explore terminates its Web Workers. Only the lab's remains.
  await expect.poll(() => countSimulationWorkers(page)).toBeLessThanOrEqual(1);
});

test('a counterexample fits the screen, and its step is in the link', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await open(page, `#/explore/queries/pool-deadlock?${BRIEF}&variant=any-order&seed=1`);
  const shortest = section(page, 'The shortest run');
  const stepper = shortest.getByRole('group', { name: 'Steps of the story' });
  await expect(stepper).toBeInViewport({ ratio: 1 });
  await expect(shortest.getByRole('img', { name: /^Space-time/ })).toBeInViewport({ ratio: 1 });
  await stepper.getByRole('button', { name: 'Back' }).click();
  await expect(page).toHaveURL(/shortest\.step=19/);
  await openAsNewUser(page);
  await expect(stepper).toContainText('19 / 19');
  await stepper.getByRole('button', { name: 'Next' }).click();
  await expect(page).not.toHaveURL(/shortest\.step/);
});

test('the probability curve names an observation and a vacuous claim', async ({ page }) => {
  await open(
    page,
    `#/explore/store/counter?${BRIEF}&variant=compare-and-swap&seed=3&claim=conflict-refused`,
  );
  await expect(
    page.getByRole('img', { name: /^Probability that it does not happen/ }),
  ).toBeVisible();

  await open(page, `#/explore/kvs/two-caches?${BRIEF}&seed=1&claim=append-stream-is-a-prefix`);
  await expect(page.getByRole('img', { name: 'Not exercised in these runs' })).toBeVisible();
});

test('the lab shows how the safety claims of a fix were checked', async ({ page }) => {
  await open(page, `#/${LESSON}?variant=senders&seed=3`);
  const never = page.getByText(/^never happens \(model-checked, \d+ states\)$/).first();
  await expect(page.getByText('(stored result)').first()).toBeVisible();
  await never.click();
  await expect(page.getByText(/^Budgets: no crash, no message loss/).first()).toBeVisible();
  await open(page, '#/store/split-ring?variant=quorum&seed=2');
  await expect(
    page.getByText(/^(?:never happened|always held) \(sampled, 200 seeds\)$/).first(),
  ).toBeVisible();
});

function section(page: Page, name: string) {
  return page.getByRole('region', { name });
}
