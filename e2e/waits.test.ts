/** The wait-for graph. Covers a deadlocked pool, an expired lease and two blocking sends. */
import { expect, type Page } from '@playwright/test';
import { atRest, open, test, verdict } from './visitor.ts';

const POOL = '#/queries/pool-deadlock?variant=any-order&seed=1&tab=waits&at=0';
const LEASE = '#/locks/lease?variant=lease&seed=2&tab=events';

test('a user sees a pool deadlock, adds a thread, and runs dependencies first', async ({
  page,
}) => {
  await open(page, POOL);
  await expect(finding(page)).toHaveText('None of them waits');
  await page.getByRole('combobox', { name: 'Speed' }).selectOption('4');
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  await expect(finding(page)).toHaveText('D, Q1 and Q2 wait in a circle');
  await expect(graph(page).getByRole('listitem')).toHaveText([
    'D waits for a thread of A, which Q1 and Q2 have.',
    'Q1 waits for an answer from D.',
    'Q2 waits for an answer from D.',
  ]);
  await page.getByRole('tab', { name: 'Queries' }).click();
  const threads = page.getByRole('group', { name: 'Threads of A' });
  await expect(threads.getByRole('listitem')).toHaveText(['Q1 waits', 'Q2 waits']);

  await page.getByRole('radio', { name: 'one more thread and query' }).click();
  await atRest(page);
  await page.keyboard.press('End');
  await expect(verdict(page, 'deadlock')).toBeVisible();
  await expect(threads.getByRole('listitem')).toHaveText([
    /^Q\d waits$/,
    /^Q\d waits$/,
    /^Q\d waits$/,
  ]);
  await page.getByRole('tab', { name: 'Who waits' }).click();
  await expect(finding(page)).toHaveText(/^D, Q\d, Q\d and Q\d wait in a circle$/);

  await page.getByRole('radio', { name: 'dependencies first' }).click();
  await atRest(page);
  await page.keyboard.press('End');
  await expect(verdict(page, /^Verdict: /)).toContainText(/every (?:exercised )?claim holds/);
  await expect(finding(page)).toHaveText('None of them waits');
});

test('a paused holder overwrites a newer value, and a fencing token prevents it', async ({
  page,
}) => {
  await open(page, LEASE);
  const story = page.getByRole('complementary', { name: 'Story' });
  await expect(story).toContainText('The process that has the lock is paused');
  await expect(story).toContainText('A wrote file over an update that it had not read.');
  await expect(story).toContainText('A wrote after B, which got the lock later.');

  await page.getByRole('radio', { name: 'the file checks reads, too' }).click();
  await atRest(page);
  await expect(verdict(page, /^Verdict: /)).toContainText(/every (?:exercised )?claim holds/);
  await page.keyboard.press('End');
  await page.getByRole('tab', { name: 'Operations' }).click();
  const operations = page.getByRole('tabpanel', { name: 'Operations' });
  await expect(operations).toContainText('number too low');
});

test('two blocking sends wait for each other', { tag: '@smoke' }, async ({ page }) => {
  await open(page, '#/proxy/crossed-sends?seed=1&tab=waits');
  await page.keyboard.press('End');
  await expect(verdict(page, 'deadlock')).toBeVisible();
  await expect(finding(page)).toHaveText('A and B wait for each other');
  await expect(graph(page).getByRole('listitem')).toHaveText([
    'A waits for an answer from B.',
    'B waits for an answer from A.',
  ]);

  await page.getByRole('radio', { name: 'isend, then answer one' }).click();
  await atRest(page);
  await page.keyboard.press('End');
  await expect(verdict(page, /^Verdict: /)).toContainText(/every (?:exercised )?claim holds/);
  await expect(finding(page)).toHaveText('None of them waits');
});

function graph(page: Page) {
  return page.getByRole('region', { name: 'Who waits for whom' });
}

function finding(page: Page) {
  return graph(page).getByRole('heading');
}
