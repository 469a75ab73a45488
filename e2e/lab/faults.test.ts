/**
 * Faults in a link. They are drawn on the lanes, described in text, removable, and rejected if
 * impossible.
 */
import { deflateRawSync } from 'node:zlib';
import { expect } from '@playwright/test';
import { test } from '../support/fixtures.ts';
import {
  getFingerprint,
  inspector,
  open,
  expectOtherFingerprint,
} from '../support/page-actions.ts';

const CRASH = { do: 'fault', at: 30_000, fault: { type: 'crash', node: 'server' } };
const RESTART = { do: 'fault', at: 60_000, fault: { type: 'restart', node: 'server' } };

test('a crash and a restart are shown, and one is removed', async ({ page }) => {
  await open(page, linkWith(CRASH, RESTART));
  const before = await getFingerprint(page);
  const legend = page.getByRole('list', { name: 'Legend' });
  await expect(legend.getByText('crash', { exact: true })).toBeVisible();
  await expect(legend.getByText('restart', { exact: true })).toBeVisible();
  await page.getByRole('combobox', { name: 'Search events' }).fill('server crashes');
  await page.getByRole('row', { name: /server crashes/ }).click();
  await expect(inspector(page)).toContainText('The node is down');
  const edits = page.getByRole('region', { name: 'Your interventions' });
  await expect(edits.getByRole('listitem')).toHaveText([
    'server crashes at 30 ms',
    'server restarts at 60 ms',
  ]);
  await edits.getByRole('button', { name: 'Remove: server restarts at 60 ms' }).click();
  await expect(edits.getByRole('listitem')).toHaveText(['server crashes at 30 ms']);
  await expect(legend.getByText('restart', { exact: true })).toBeHidden();
  await expectOtherFingerprint(page, before);
});

test('selecting a network fault does not dim the whole diagram', async ({ page }) => {
  const clog = { do: 'fault', at: 5000, fault: { type: 'clog', to: 'server' } };
  await open(page, linkWith(clog));
  await page.getByRole('combobox', { name: 'Search events' }).fill('messages to server');
  await page.getByRole('row', { name: /messages to server are held/ }).click();
  await expect(page.getByRole('list', { name: 'Legend' })).not.toContainText('possible causes');
});

function linkWith(...interventions: readonly object[]): string {
  const packed = deflateRawSync(JSON.stringify(interventions)).toString('base64url');
  return `#/store/counter?seed=7&tab=events&x=2.${packed}`;
}
