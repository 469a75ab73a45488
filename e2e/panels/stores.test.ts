/** State panels beside the timeline. They follow the playhead and link back to the events. */
import { expect, type Page } from '@playwright/test';
import { test } from '../support/fixtures.ts';
import { openTables, waitForIdle, inspector, open } from '../support/page-actions.ts';

const RACE = '#/store/put-versus-update?variant=both-update&seed=1';
/** The server is down when C sends its request. */
const LATE = '#/rpc/blocked-forever?variant=no-time-out&seed=11&at=36';
/** Node A never received the new member list, and keeps using the old one. */
const RING = '#/ring/resize?variant=first-only-lossy&seed=2';
const CHAINED = '#/kvs/watch-chaining?variant=chained';

test('an entry shows its writer and links to the write', async ({ page }) => {
  await open(page, RACE);
  await openTables(page);
  await expect(page.getByRole('tab', { name: 'Store' })).toHaveAttribute('aria-selected', 'true');
  await expect(car(page)).toContainText('roadster');
  await page.getByRole('button', { name: 'version 1 sedan by B' }).click();
  await expect(inspector(page)).toContainText('server stores car = sedan');
  await expect(car(page)).toHaveText(/sedan \(changed\)/);
  await expect(car(page)).not.toContainText('roadster');
  await page.keyboard.press('Home');
  await expect(page.getByText('There are no entries yet.')).toBeVisible();
});

test('the store panel works by keyboard, and the link stores the open table', async ({ page }) => {
  await open(page, RACE);
  await openTables(page);
  await page.getByRole('button', { name: 'version 2 roadster by A' }).focus();
  await page.keyboard.press('Enter');
  await expect(car(page)).toHaveText(/roadster \(changed\)/);
  await page.getByRole('tab', { name: 'Store' }).focus();
  await page.keyboard.press('ArrowRight');
  await expect(page.getByRole('grid', { name: 'Events' })).toBeVisible();
  await waitForIdle(page);
  await expect(page).toHaveURL(/&tab=events/);
  await open(page, '#/raft/election?tab=store');
  await expect(page.getByText('The link names the unknown table “store”')).toBeVisible();
  await expect(page.getByRole('grid', { name: 'Events' })).toBeVisible();
});

test('a user sees a watcher’s notifications and a lagging rank’s tree', async ({ page }) => {
  await open(page, CHAINED);
  await openTables(page);
  const watcher = page.getByRole('table', { name: 'Notifications to watchers' }).getByRole('row');
  await expect(watcher.filter({ hasText: 'lwj.next-id' })).toContainText(', notified');
  await watcher
    .filter({ hasText: 'lwj.next-id' })
    .getByRole('button', { name: /^version 1 7/ })
    .click();
  await expect(inspector(page)).toContainText('JSC.1 is notified that lwj.next-id is 7');
  const ranks = page.getByRole('table', { name: 'Root versions of the ranks' });
  await expect(ranks.getByRole('row', { name: /rank1/ })).toContainText('1 behind');
  await ranks.getByRole('button', { name: 'rank1' }).click();
  const tree = page.getByRole('table', { name: 'Tree of rank1' });
  await expect(tree.getByRole('row', { name: /next-id/ })).toContainText('6');
});

test('a user sees queued messages and jumps to where one was queued', async ({ page }) => {
  await open(page, LATE);
  await openTables(page);
  const sockets = page.getByRole('region', { name: 'Sockets' });
  await expect(sockets.getByRole('heading')).toHaveText('C’s request waits for S, which is down');
  await sockets.getByRole('button', { name: /^From C to S: C#1 to be sent/ }).press('Enter');
  await expect(inspector(page)).toContainText('C’s req handles send');
  await page.keyboard.press('End');
  await expect(sockets.getByRole('heading')).toHaveText('All queues are empty');
  await expect(sockets.getByRole('button', { name: 'S REP ready' })).toBeVisible();
});

test('a user sees two lists in use and jumps to a job that ran twice', async ({ page }) => {
  // The ring was once a table, and such links open it in the topology.
  await open(page, `${RING}&tab=store`);
  const ring = page.getByRole('region', { name: 'Topology' }).getByRole('region', { name: 'Ring' });
  await expect(ring.getByRole('heading')).toHaveText(/^Two lists are in use/);
  await expect(ring.getByRole('row', { name: /^A / })).toContainText('A B C');
  await ring.getByRole('button', { name: 'Job 9: run by A and D' }).press('Enter');
  await expect(inspector(page)).toContainText('D executes job 9');
  await ring.getByRole('button', { name: 'Master no resize' }).click();
  await expect(ring.getByRole('heading')).not.toHaveText(/^Two lists/);
});

function car(page: Page) {
  return page
    .getByRole('table', { name: 'Entries of the store' })
    .getByRole('row', { name: /car/ });
}
