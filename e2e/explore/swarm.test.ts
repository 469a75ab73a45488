/** Search harder: a swarm in the Explore page's model-checking section. */
import { expect, type Page } from '@playwright/test';
import { test } from '../support/fixtures.ts';
import {
  BRIEF,
  countSimulationWorkers,
  open,
  waitForIdle,
  LONG_WAIT,
} from '../support/page-actions.ts';

test('a swarm’s counterexample opens, and survives Back', async ({ page }) => {
  await open(page, `#/explore/models/two-phase?${BRIEF}&variant=forgets-a-vote`);
  const checker = getChecker(page);
  await checker.getByRole('button', { name: 'Search harder' }).click();
  const heading = checker.getByRole('heading', { name: /^Found by search \d+$/ });
  await expect(heading).toBeVisible(LONG_WAIT);
  await expect(checker).toContainText('The counterexample is within the model’s own limits.');
  await expect(checker).toContainText('a shorter one may exist');
  await expect(page).toHaveURL(/check\.run=swarm/);
  const text = await heading.innerText();

  await checker.getByRole('link', { name: 'Open as a run' }).click();
  await waitForIdle(page);
  await expect(page.getByRole('heading', { name: 'Witness' })).toBeVisible();
  await expect.poll(() => countSimulationWorkers(page)).toBeLessThanOrEqual(1);
  await page.goBack();
  await expect(heading).toHaveText(text);
});

test('a stopped swarm keeps its result, and a full swarm claims no proof', async ({ page }) => {
  const link = `#/explore/models/two-phase?${BRIEF}&check.run=swarm`;
  await open(page, `${link}&check.stop=2`);
  const checker = getChecker(page);
  const heading = checker.getByRole('heading', { level: 3 });
  await expect(heading).toHaveText('Not found in 2 searches');
  await expect(checker.getByRole('progressbar')).toBeHidden();
  await expect(page).toHaveURL(/check\.stop=2/);

  const release = await holdResults(page);
  await checker.getByRole('button', { name: 'Search harder' }).click();
  await expect(checker.getByRole('progressbar', { name: /^4 of 64 searches/ })).toBeVisible(
    LONG_WAIT,
  );
  await checker.getByRole('button', { name: 'Stop' }).click();
  await expect(heading).toHaveText('Not found in 4 searches');
  await expect(page).toHaveURL(/check\.stop=4/);
  await release();

  await open(page, link);
  await expect(heading).toHaveText('Not found in 64 searches');
  await expect(page).not.toHaveURL(/check\.stop/);
  await expect(checker).toContainText('a violation may still be possible');
  await expect(checker.getByRole('list', { name: 'Claims' })).not.toContainText(/holds|never/);
});

test('a swarm shows its upper limits, and a typed default is a limit', async ({ page }) => {
  await open(page, `#/explore/raft/election?${BRIEF}&check.run=swarm&check.stop=1`);
  const checker = getChecker(page);
  const limits = checker.getByText(/^Budgets: /);
  await expect(limits).toContainText('at most 2 crashes, no message loss, at most 1 duplicate');
  const crashes = checker.getByRole('spinbutton', { name: 'Crashes' });
  await expect(crashes).toHaveValue('0');
  await crashes.selectText();
  await page.keyboard.press('0');
  await expect(page).toHaveURL(/check\.crashes=0/);
  await checker.getByRole('spinbutton', { name: /^Max\. timeouts \(S1/ }).fill('4');
  await checker.getByRole('button', { name: 'Search harder' }).click();
  await expect(limits).toContainText('no crash, no message loss, at most 1 duplicate', LONG_WAIT);
  await expect(limits).toContainText('S1/raft/electionTimeout fires at most 4 times');
  await expect(limits).toContainText('S2/raft/electionTimeout fires at most 3 times');
  await checker.getByRole('button', { name: 'Reset the limits' }).click();
  await expect(page).not.toHaveURL(/check\.(?:crashes|timeouts)/);
  await expect(checker.getByRole('spinbutton', { name: /^Max\. timeouts \(S1/ })).toHaveValue('1');
});

/**
 * Lets only the first four searches reach a worker, so that a swarm cannot finish before Stop.
 * Returns a function that ends this.
 */
async function holdResults(page: Page): Promise<() => Promise<void>> {
  const hold = await page.evaluateHandle(() => {
    const { postMessage } = Worker.prototype;

    Worker.prototype.postMessage = function (message) {
      if (!(message.step?.task > 4)) postMessage.call(this, message);
    };
    return () => void (Worker.prototype.postMessage = postMessage);
  });
  return () => hold.evaluate((release) => release());
}

function getChecker(page: Page) {
  return page.getByRole('region', { name: 'All states' });
}
