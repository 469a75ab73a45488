/**
 * Explore searches that do not finish (Stop, the memory limit, sampling), and links out of Explore.
 */
import { expect, type Page } from '@playwright/test';
import { readFile } from 'node:fs/promises';
import { findAxeViolations } from '../support/axe.ts';
import { test } from '../support/fixtures.ts';
import {
  BRIEF,
  countSimulationWorkers,
  waitForIdle,
  verdict,
  LONG_WAIT,
} from '../support/page-actions.ts';

const FAILS = 'store/put-versus-update?variant=both-update&seed=1';

test('a search that is stopped or runs out of memory does not say “never”', async ({ page }) => {
  await explore(page, 'raft/forgotten-vote?variant=on-the-disk&seed=1');
  const checker = section(page, 'All states');
  await checker.getByRole('spinbutton', { name: 'Other timeouts' }).fill('');
  await checker.getByRole('button', { name: 'Run the model checker' }).click();
  await expect(
    checker.getByRole('heading', { name: /^Not found up to depth \d+, so far/ }),
  ).toBeVisible(LONG_WAIT);
  await expect(checker.getByRole('progressbar')).toHaveAccessibleName(
    /states, .* states per second\./,
  );
  await checker.getByRole('button', { name: 'Stop' }).press('Enter');
  await expect(checker.getByText(/^The search was stopped after [\d,]+ states/)).toBeVisible();
  await expect(checker.getByRole('heading', { name: /^Not found up to depth \d+$/ })).toBeVisible();
  await expect(checker.getByRole('button', { name: 'Run the model checker' })).toBeFocused();

  await checker.getByRole('spinbutton', { name: 'Memory in MB' }).fill('2');
  await page.keyboard.press('Enter');
  const full =
    /^The search used up its 2 MB of memory after [\d,]+ states.* most distinct values is /;
  await expect(checker.getByText(full)).toBeVisible(LONG_WAIT);
  await expect(checker.getByRole('img', { name: /^A cut-off shape/ })).toBeVisible();
  await expect(checker.getByText(/model-checked, [\d,]+ states/)).toHaveCount(0);
  expect(await findAxeViolations(page, 'section[aria-label="All states"]')).toEqual([]);

  await checker.getByRole('button', { name: 'Sample seeds' }).click();
  await expect(
    checker.getByRole('heading', { name: /^Never happened \(sampled, [\d,]+ seeds\)/ }),
  ).toBeVisible(LONG_WAIT);
  // The page states a confidence level only after 30 runs.
  const caveat = checker.getByRole('figure').getByText(/It may still be possible\./);
  await expect(caveat).toBeVisible(LONG_WAIT);
  await checker.getByRole('button', { name: 'Stop' }).click();
  await expect(checker.getByRole('img', { name: /^Threads/ })).toBeVisible();
  await expect(caveat).toBeVisible(LONG_WAIT);

  // Leaving the page ends a search.
  await checker.getByRole('spinbutton', { name: 'Memory in MB' }).fill('256');
  await checker.getByRole('button', { name: 'Run the model checker' }).click();
  await expect(checker.getByRole('progressbar')).toBeVisible();
  await page.getByRole('link', { name: 'Back to the run' }).click();
  await waitForIdle(page);
  await expect.poll(() => countSimulationWorkers(page)).toBeLessThanOrEqual(1);
});

test('a counterexample is proven minimal, saved as a test and opened', async ({ page }) => {
  await explore(page, FAILS);
  const shortest = section(page, 'The shortest run');
  await expect(shortest.getByText(/No shorter run exists within/)).toBeVisible(LONG_WAIT);
  expect(await findAxeViolations(page, 'section[aria-label="The shortest run"]')).toEqual([]);
  await shortest.getByRole('button', { name: 'Save as a test' }).click();
  const text = await page.getByRole('textbox', { name: 'Test' }).inputValue();
  expect(text).toContain("await follow('silent-conflict'");
  const saved = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Save as a file' }).click();
  expect(await readFile(await (await saved).path(), 'utf8')).toBe(text);

  await page.keyboard.press('Escape');
  const checker = section(page, 'All states');
  await checker.getByRole('button', { name: 'Run the model checker' }).click();
  await expect(checker.getByRole('heading', { name: /^Happens in \d+ steps$/ })).toBeVisible(
    LONG_WAIT,
  );
  await expect(
    checker.getByText(/No shorter run exists within these budgets: no crash/),
  ).toBeVisible();
  expect(await findAxeViolations(page, 'section[aria-label="All states"]')).toEqual([]);
  await checker.getByRole('link', { name: 'Open as a run' }).click();
  await waitForIdle(page);
  await expect(verdict(page, 'A silent conflict occurred')).toBeVisible();
});

test('a passing run links to a failing one', async ({ page }) => {
  await explore(page, 'store/counter?variant=compare-and-swap&seed=1&claim=update-lost');
  const shortest = section(page, 'The shortest run');
  await expect(shortest.getByText(/^Seed \d+ of “read, then write” violates it/)).toBeVisible(
    LONG_WAIT,
  );
  await shortest.getByRole('link').click();
  await expect(shortest.getByRole('heading')).toHaveText(/\ssteps reproduce the result/, LONG_WAIT);
});

test('coverage is shown as a curve, a table and a fraction of the state space', async ({
  page,
}) => {
  await explore(page, FAILS);
  const coverage = section(page, 'Coverage');
  await coverage.evaluate(stopAfterThousandRuns);
  await coverage.getByRole('button', { name: /^Count distinct states/ }).click();
  await expect(coverage.getByRole('rowheader', { name: /^1,000$/ })).toBeVisible(LONG_WAIT);
  const heading = /^\d,\d{3} runs covered \d\d% of the minimal model’s 94 states/;
  await expect(coverage.getByRole('heading')).toHaveText(heading, LONG_WAIT);
  await expect(coverage.getByRole('img', { name: /^Plot of new states/ })).toBeVisible();
  await expect(coverage.getByRole('progressbar')).toHaveCount(0);
  expect(await findAxeViolations(page, 'section[aria-label="Coverage"]')).toEqual([]);
});

/**
 * Clicks Stop after 1,000 runs. This code runs in the page, because a fast machine could finish all
 * runs before a click from the test arrives.
 */
function stopAfterThousandRuns(coverage: Element): void {
  new MutationObserver(() => {
    if (!/^1,000$/.test(coverage.querySelector('tbody th')?.textContent ?? '')) return;
    const buttons = [...coverage.querySelectorAll('button')];
    buttons.find(({ textContent }) => textContent === 'Stop')?.click();
  }).observe(coverage, { childList: true, characterData: true, subtree: true });
}

/** Opens Explore. Does not wait for the sections that compute in the background. */
async function explore(page: Page, link: string): Promise<void> {
  await page.goto(`./#/explore/${link}&${BRIEF}`);
  await expect(section(page, 'All states').getByRole('group')).toBeVisible(LONG_WAIT);
}

function section(page: Page, name: string) {
  return page.getByRole('region', { name });
}
