/** Search harder: a swarm in the Explore page's model-checking section. */
import { expect, type Page } from '@playwright/test';
import { freshTest, test } from './fixtures.ts';
import { BRIEF, countSimulationWorkers, open, waitForIdle } from './page-actions.ts';

test('a swarm’s counterexample opens, and survives Back', async ({ page }) => {
  await open(page, `#/explore/models/two-phase?${BRIEF}&variant=forgets-a-vote`);
  const checker = getChecker(page);
  await checker.getByRole('button', { name: 'Search harder' }).click();
  const heading = checker.getByRole('heading', { name: /^Found by search \d+$/ });
  await expect(heading).toBeVisible();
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

test('a swarm without a violation claims no proof', async ({ page }) => {
  await open(page, `#/explore/models/two-phase?${BRIEF}&check.run=swarm`);
  const checker = getChecker(page);
  await expect(checker.getByRole('heading', { name: 'Not found in 64 searches' })).toBeVisible();
  await expect(checker).toContainText('a violation may still be possible');
  await expect(checker.getByRole('list', { name: 'Claims' })).not.toContainText(/holds|never/);
});

freshTest('a stopped swarm keeps its result, and its link repeats it', async ({ page }) => {
  await open(page, `#/explore/models/two-phase?${BRIEF}`);
  const checker = getChecker(page);
  await holdResults(page);
  await checker.getByRole('button', { name: 'Search harder' }).click();
  await expect(checker.getByRole('progressbar', { name: /^4 of 64 searches/ })).toBeVisible();
  await checker.getByRole('button', { name: 'Stop' }).click();
  const heading = checker.getByRole('heading', { name: 'Not found in 4 searches' });
  await expect(heading).toBeVisible();
  await expect(page).toHaveURL(/check\.stop=4/);
  await page.reload();
  await waitForIdle(page);
  await expect(heading).toBeVisible();
  await expect(checker.getByRole('progressbar')).toBeHidden();
});

test('a full swarm runs after the link of a stopped swarm', async ({ page }) => {
  const link = `#/explore/models/two-phase?${BRIEF}&check.run=swarm`;
  const heading = getChecker(page).getByRole('heading', { level: 3 });
  await open(page, `${link}&check.stop=2`);
  await expect(heading).toHaveText('Not found in 2 searches');
  await expect(page).toHaveURL(/check\.stop=2/);
  await open(page, link);
  await expect(heading).toHaveText('Not found in 64 searches');
  await expect(page).not.toHaveURL(/check\.stop/);
});

freshTest('a full swarm runs after Stop', async ({ page }) => {
  const link = `#/explore/models/two-phase?${BRIEF}&check.run=swarm`;
  await open(page, `#/explore/models/two-phase?${BRIEF}`);
  const checker = getChecker(page);
  const release = await holdResults(page);
  await checker.getByRole('button', { name: 'Search harder' }).click();
  await expect(checker.getByRole('progressbar', { name: /^4 of 64 searches/ })).toBeVisible();
  await checker.getByRole('button', { name: 'Stop' }).click();
  await expect(page).toHaveURL(/check\.stop=4/);
  await release();
  await open(page, link);
  await expect(checker.getByRole('heading', { name: 'Not found in 64 searches' })).toBeVisible();
});

test('a variant without a minimal model gets a warning about timing', async ({ page }) => {
  await open(page, `#/explore/ring/master-dies?variant=standby&claim=two-masters&${BRIEF}`);
  const checker = getChecker(page);
  await checker.getByRole('button', { name: 'Search harder' }).click();
  const result = checker.getByRole('figure').filter({ hasText: /^Found by search \d+[A-Z]/ });
  await expect(result).toContainText('This variant has no minimal model. It depends on timing');
  await expect(result).toContainText('which the lesson’s timing may rule out');
  await expect(checker).toContainText('a shorter one may exist');
  await expect(checker).not.toContainText(/model’s (own )?limits/);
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
  await expect(limits).toContainText('no crash, no message loss, at most 1 duplicate');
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
    const state = { isOn: true };
    Worker.prototype.postMessage = function (message) {
      if (!(state.isOn && message.step?.task > 4)) postMessage.call(this, message);
    };
    return state;
  });
  return () => hold.evaluate((state) => void (state.isOn = false));
}

function getChecker(page: Page) {
  return page.getByRole('region', { name: 'All states' });
}
