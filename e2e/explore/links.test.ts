/** Explore's budgets and results are in the link, and survive Back without another search. */
import { expect, type Locator, type Page } from '@playwright/test';
import { findAxeViolations } from '../support/axe.ts';
import { runCli } from '../support/node.ts';
import { test } from '../support/fixtures.ts';
import { BRIEF, open, waitForIdle, openAsNewUser, LONG_WAIT } from '../support/page-actions.ts';

const BUGGY = `#/explore/models/two-phase?variant=forgets-a-vote&${BRIEF}`;
/** Without a limit on timeouts, this search ends only at the memory limit. */
const ENDLESS = `#/explore/models/election?${BRIEF}&check.timeouts.raft/electionTimeout=any`;

test('budgets and results survive Back, and their link repeats them', async ({ page }) => {
  await open(page, BUGGY);
  const entries = await page.evaluate(() => history.length);
  await limit(page, 'Duplicates').fill('1');
  await limit(page, 'Partitions').fill('1');
  await limit(page, 'Memory in MB').pressSequentially('0');
  await limit(page, 'Memory in MB').fill('64');
  await checker(page).getByRole('button', { name: 'Run the model checker' }).click();
  await expect(
    checker(page)
      .getByText(/1 duplicate, at most 1 partition/)
      .last(),
  ).toBeVisible(LONG_WAIT);
  await waitForIdle(page);
  const link = page.url();
  const shown = await readSections(page);
  expect(link).toMatch(/check.duplicates=1&check.partitions=1&check.memory=64&check.run=states$/);
  expect(await page.evaluate(() => history.length)).toBe(entries);

  await checker(page).getByRole('link', { name: 'Open as a run' }).click();
  await expect(page.getByText('replayed exactly')).toBeVisible();
  await waitForIdle(page);
  const countWork = await watchWork(page);
  await page.goBack();
  await expect(limit(page, 'Memory in MB')).toHaveValue('64');
  await waitForIdle(page);
  await expect.poll(() => readSections(page)).toEqual(shown);
  expect(await countWork()).toBe(0);
  await expect(page).toHaveURL(link);

  await openAsNewUser(page, link);
  await expect(limit(page, 'Partitions')).toHaveValue('1');
  await expect.poll(() => readSections(page)).toEqual(shown);
  await expect(checker(page).getByRole('heading', { level: 3 })).toBeInViewport();
});

test('the link of a stopped search repeats it up to the same state', async ({ page }) => {
  await page.goto(`./${ENDLESS}&check.run=states`);
  await expect(checker(page).getByRole('heading', { name: /so far$/ })).toBeVisible(LONG_WAIT);
  await checker(page).getByRole('button', { name: 'Stop' }).click();
  await waitForIdle(page);
  await expect(page).toHaveURL(/check\.stop=\d+/);
  const shown = await checker(page).innerText();
  expect(shown).toMatch(/The search was stopped after [\d,]+ states/);
  await openAsNewUser(page);
  await expect(checker(page)).toHaveText(shown, { useInnerText: true });
});

test('Back shows a search that the user left as stopped, and can restart it', async ({ page }) => {
  await page.goto(`./${ENDLESS}&check.run=states`);
  await expect(checker(page).getByRole('heading', { name: /so far$/ })).toBeVisible(LONG_WAIT);
  await page.getByRole('link', { name: 'Back to the run' }).click();
  await waitForIdle(page);
  await page.goBack();
  await expect(checker(page).getByText(/^The search was stopped after/)).toBeVisible();
  await expect(page).toHaveURL(/check\.stop=\d+/);
  await checker(page).getByRole('button', { name: 'Run the model checker' }).click();
  await expect(checker(page).getByRole('heading', { name: /so far$/ })).toBeVisible(LONG_WAIT);
  await expect(page).not.toHaveURL(/check\.stop/);
});

test('the searched variant, sampling and coverage are in the link', async ({ page }) => {
  await open(page, `${BUGGY}&coverage.seeds=30`);
  await expect(page.getByRole('heading', { name: /^30 runs/ })).toBeVisible();
  await checker(page).getByRole('combobox').selectOption('as-published');
  await waitForIdle(page);
  await open(page, `${new URL(page.url()).hash}&check.run=seeds&check.stop=45`);
  await expect(checker(page).getByRole('combobox')).toHaveValue('as-published');
  const result = checker(page).getByRole('heading', { level: 3 });
  await expect(result).toHaveText('Always held (sampled, 45 seeds)');
  await waitForIdle(page);
  const shown = await readSections(page);
  await page.getByRole('link', { name: 'Back to the run' }).click();
  await waitForIdle(page);
  const countWork = await watchWork(page);
  await page.goBack();
  await expect(result).toBeVisible();
  await waitForIdle(page);
  await expect.poll(() => readSections(page)).toEqual(shown);
  expect(await countWork()).toBe(0);
});

test('a bad value gets a message, and starts no search', async ({ page }) => {
  await open(page, `${BUGGY}&check.crashes=lots&check.losses=1&check.run=states`);
  await expect(checker(page).getByRole('alert')).toContainText(
    '“check.crashes” should be a whole number from 0 to 99, not “lots”.',
  );
  await expect(checker(page).getByRole('heading', { level: 3 })).toHaveCount(0);
  await expect(limit(page, 'Losses')).toHaveValue('1');
  await checker(page).getByRole('button', { name: 'Run the model checker' }).click();
  await expect(checker(page).getByRole('heading', { level: 3 })).toHaveText(
    /^Violated in/,
    LONG_WAIT,
  );
  await expect(checker(page).getByRole('alert')).toHaveCount(0);

  // The result does not apply to other budgets.
  await limit(page, 'Duplicates').fill('1');
  await expect(page).toHaveURL(/check\.duplicates=1/);
  await waitForIdle(page);
  await expect(checker(page).getByRole('heading', { level: 3 })).toHaveCount(0);
});

test('a model names its published count, and the page reaches it', async ({ page }) => {
  const reduced = await runCli<{ readonly states: number }>('explore', 'models/two-phase');
  await open(page, `#/explore/models/two-phase?${BRIEF}&check.run=states`);
  const result = checker(page).getByRole('heading', { level: 3 });
  await expect(result).toHaveText(`Always holds (model-checked, ${reduced.states} states)`);
  await expect(checker(page)).toContainText('is 288 states, without symmetry reduction');
  await checker(page).getByRole('link', { name: 'Run the search that gives this count' }).click();
  await waitForIdle(page);
  await expect(result).toHaveText('Always holds (model-checked, 288 states)');
  await expect(checker(page).getByRole('checkbox', { name: 'Symmetry' })).not.toBeChecked();
  expect(await findAxeViolations(page, 'section[aria-label="All states"]')).toEqual([]);
});

function checker(page: Page): Locator {
  return page.getByRole('region', { name: 'All states' });
}

function limit(page: Page, name: string): Locator {
  return checker(page).getByRole('spinbutton', { name });
}

function readSections(page: Page): Promise<string[]> {
  return page.getByRole('main').getByRole('region').allInnerTexts();
}

/** Returns a function that stops watching, and counts the jobs that workers have received. */
async function watchWork(page: Page): Promise<() => Promise<number>> {
  const requests = await page.evaluateHandle(() => {
    const types: string[] = [];
    const { postMessage } = Worker.prototype;
    Worker.prototype.postMessage = new Proxy(postMessage, {
      apply(post, worker, args: [{ type: string }]) {
        types.push(args[0].type);
        return Reflect.apply(post, worker, args);
      },
    });
    return () => {
      Worker.prototype.postMessage = postMessage;
      return types.filter((type) => type === 'job').length;
    };
  });
  return () => requests.evaluate((stop) => stop());
}
