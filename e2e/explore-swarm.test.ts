/** Search harder: a swarm in the Explore page's model-checking section. */
import { expect, type Page } from '@playwright/test';
import { open, test, waitForIdle } from './page-actions.ts';

test('a swarm’s counterexample opens, and survives Back', { tag: '@smoke' }, async ({ page }) => {
  await open(page, '#/explore/models/two-phase?variant=forgets-a-vote');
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
  await expect.poll(() => page.workers().length).toBeLessThanOrEqual(1);
  await page.goBack();
  await expect(heading).toHaveText(text);
});

test('a swarm without a violation claims no proof', async ({ page }) => {
  await open(page, '#/explore/models/two-phase?check.run=swarm');
  const checker = getChecker(page);
  await expect(checker.getByRole('heading', { name: 'Not found in 64 searches' })).toBeVisible();
  await expect(checker).toContainText('a violation may still be possible');
  await expect(checker.getByRole('list', { name: 'Claims' })).not.toContainText(/holds|never/);
});

test('a stopped swarm keeps its result, and its link repeats it', async ({ page }) => {
  await open(page, '#/explore/models/two-phase');
  const checker = getChecker(page);
  // Only two results of each worker arrive, so the swarm cannot finish before Stop.
  await page.evaluate(() => {
    const { addEventListener } = Worker.prototype;
    Worker.prototype.addEventListener = function (type: string, listener: EventListener) {
      addEventListener.call(this, type, (event) => {
        const data = (event as MessageEvent).data;
        const isHeld = data?.isOver || data?.found?.tallies?.length > 2;
        if (!isHeld) listener(event);
      });
    };
  });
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

function getChecker(page: Page) {
  return page.getByRole('region', { name: 'All states' });
}
