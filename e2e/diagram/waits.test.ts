/** The wait-for graph. Covers a deadlocked pool, an expired lease and two blocking sends. */
import { expect, type Page } from '@playwright/test';
import { test } from '../support/fixtures.ts';
import { chooseVariant } from '../support/header-actions.ts';
import { chooseSpeed } from '../support/lab-actions.ts';
import { open, verdict } from '../support/page-actions.ts';

const POOL = '#/queries/pool-deadlock?variant=any-order&seed=1&tab=waits&at=0';
const LEASE = '#/locks/lease?variant=lease&seed=2&tab=events';

test('a user sees a pool deadlock, adds a thread, and runs dependencies first', async ({
  page,
}) => {
  await open(page, POOL);
  await expect(graphHeading(page)).toHaveText('Nothing is blocked');
  await chooseSpeed(page, 4);
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  await expect(graphHeading(page)).toHaveText('D, Q1 and Q2 wait in a cycle');
  await expect(graph(page).getByRole('listitem')).toHaveText([
    'D waits for a thread of A, which Q1 and Q2 hold.',
    'Q1 waits for a reply from D.',
    'Q2 waits for a reply from D.',
  ]);
  await page.getByRole('tab', { name: 'Queries' }).click();
  const threads = page.getByRole('group', { name: 'Threads of A' });
  await expect(threads.getByRole('listitem')).toHaveText(['Q1 (waiting)', 'Q2 (waiting)']);

  await chooseVariant(page, 'one more thread and query');
  await page.keyboard.press('End');
  await expect(verdict(page, 'deadlock')).toBeVisible();
  await expect(threads.getByRole('listitem')).toHaveText([
    /^Q\d \(waiting\)$/,
    /^Q\d \(waiting\)$/,
    /^Q\d \(waiting\)$/,
  ]);
  await page.getByRole('tab', { name: 'Waits' }).click();
  await expect(graphHeading(page)).toHaveText(/^D, Q\d, Q\d and Q\d wait in a cycle$/);

  await chooseVariant(page, 'dependencies first');
  await page.keyboard.press('End');
  await expect(verdict(page, /^Verdict: /)).toContainText(/every (?:exercised )?claim holds/);
  await expect(graphHeading(page)).toHaveText('Nothing is blocked');
});

test('a paused holder overwrites a newer value, and a fencing token prevents it', async ({
  page,
}) => {
  await open(page, LEASE);
  const story = page.getByRole('complementary', { name: 'Story' });
  await expect(story).toContainText('which holds the lock, is paused');
  await expect(story).toContainText(
    'A overwrote an update to file without reading it: it replaced 1 with 1',
  );
  await expect(story).toContainText('A wrote after B, which got the lock later.');

  await chooseVariant(page, 'fencing tokens, reads and writes');
  await expect(verdict(page, /^Verdict: /)).toContainText(/every (?:exercised )?claim holds/);
  await page.keyboard.press('End');
  await page.getByRole('tab', { name: 'Operations' }).click();
  const operations = page.getByRole('tabpanel', { name: 'Operations' });
  await expect(operations).toContainText('stale token');
});

test('two blocking sends wait for each other', async ({ page }) => {
  await open(page, '#/proxy/crossed-sends?seed=1&tab=waits');
  await page.keyboard.press('End');
  await expect(verdict(page, 'deadlock')).toBeVisible();
  await expect(graphHeading(page)).toHaveText('A and B wait for each other');
  await expect(graph(page).getByRole('listitem')).toHaveText([
    'A waits for a reply from B.',
    'B waits for a reply from A.',
  ]);

  await chooseVariant(page, 'non-blocking, serve one request');
  await page.keyboard.press('End');
  await expect(verdict(page, /^Verdict: /)).toContainText(/every (?:exercised )?claim holds/);
  await expect(graphHeading(page)).toHaveText('Nothing is blocked');
});

function graph(page: Page) {
  return page.getByRole('region', { name: 'Who waits for whom' });
}

function graphHeading(page: Page) {
  return graph(page).getByRole('heading');
}
