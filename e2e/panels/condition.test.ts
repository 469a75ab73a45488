/**
 * The editable condition of a register table, which decides when a batch of messages fires a
 * handler. The table counts messages from any sender, until the user types a condition that names
 * the senders.
 */
import { expect, type Page } from '@playwright/test';
import { test } from '../support/fixtures.ts';
import {
  openTables,
  waitForIdle,
  getFingerprint,
  inspector,
  open,
  verdict,
  expectFingerprint,
} from '../support/page-actions.ts';

/** The first batch of this run has three updates, all from the fast worker. */
const UNEVEN = '#/proxy/fast-worker?seed=3';
const ONE_PER_WORKER = 'worker_1:update:1 AND worker_2:update:1 AND worker_3:update:1';

test('a user types a condition that counts no worker twice', async ({ page }) => {
  await open(page, UNEVEN);
  await openTables(page);
  await expect(table(page).getByRole('heading', { level: 2 })).toHaveText(
    'Three updates, all from worker_1',
  );
  await status(page).getByRole('button', { name: 'message 3', exact: true }).click();
  const unit = table(page).getByRole('group', { name: '*:update:3' });
  await expect(unit.getByRole('button')).toHaveText(['worker_1', 'worker_1', 'worker_1']);

  const condition = table(page).getByRole('textbox', { name: 'Condition' });
  await expect(condition).toHaveValue('*:update:3');
  await condition.fill('worker:update:3');
  await expect(status(page)).toContainText('“worker” is not a type of peer');
  await expect(status(page)).toContainText('MARO accepts it but fails on the first message');
  await condition.fill(ONE_PER_WORKER);
  await expect(status(page)).toContainText(
    'On its own, it would have fired at message 5, with worker_1',
  );
  await condition.press('Enter');
  await waitForIdle(page);
  await expect(verdict(page, /^Verdict: /)).toContainText(/every (?:exercised )?claim holds/);
  await expectEvenBatches(page);

  const fingerprint = await getFingerprint(page);
  await expect(page).toHaveURL(/condition=/);
  await page.reload();
  await expectFingerprint(page, fingerprint);
  await expect(condition).toHaveValue(ONE_PER_WORKER);
  await table(page).getByRole('button', { name: 'Reset', exact: true }).click();
  await expect(condition).toHaveValue('*:update:3');
  await waitForIdle(page);
  await expect(page).not.toHaveURL(/condition=/);
});

test('a message in the table links to its delivery', async ({ page }) => {
  await open(page, UNEVEN);
  await openTables(page);
  await status(page).getByRole('button', { name: 'message 6', exact: true }).click();
  await table(page).getByRole('button', { name: 'worker_2', exact: true }).press('Enter');
  await expect(inspector(page)).toContainText('master received update');
  await expect(table(page).getByRole('group', { name: '*:update:3' })).toContainText('2 of 3');
});

/** Checks that every batch that fires the handler has one update from each worker. */
async function expectEvenBatches(page: Page): Promise<void> {
  for (const message of [5, 7, 9]) {
    await status(page)
      .getByRole('button', { name: `message ${message}`, exact: true })
      .click();
    for (const worker of ['worker_1', 'worker_2', 'worker_3']) {
      const unit = table(page).getByRole('group', { name: `${worker}:update:1` });
      await expect(unit.getByRole('button').first()).toHaveText(worker);
    }
    await expect(table(page).getByRole('heading', { level: 2 })).toHaveText(
      'Three updates, from three senders',
    );
  }
}

function table(page: Page) {
  return page.getByRole('region', { name: 'Conditions' });
}

function status(page: Page) {
  return table(page).getByRole('status');
}
