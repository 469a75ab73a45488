/** Importing logs in the formats that test harnesses write. */
import { expect, type Page } from '@playwright/test';
import { test } from '../support/fixtures.ts';
import { open, openTables } from '../support/page-actions.ts';

const LOG = [
  '{"at":1714644000123456789,"kind":"send","node":"default/client",' +
    '"peer":"default/etcd-0","type":"put","id":1}',
  '{"at":"1714644000124306789","kind":"deliver","node":"default/etcd-0","cause":"1","peer":null}',
].join('\r\n');

test('JSON Lines with nanoseconds and pod names are drawn', async ({ page }) => {
  await openLog(page, 'cluster.jsonl', LOG);
  await expect(page.getByRole('img', { name: /^Space-time diagram/ })).toBeVisible();
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('cluster');
  await expect(page.getByText('The times were read as nanoseconds')).toBeVisible();
  await openTables(page, 'Events');
  await page.getByRole('combobox', { name: 'Search events' }).fill('node=default/etcd-0');
  const rows = page.getByRole('grid', { name: 'Events' }).getByRole('row');
  await expect(rows).toHaveCount(2);
  await expect(rows.last()).toContainText('default/etcd-0');
});

test('a truncated log is reported as truncated, whatever its extension', async ({ page }) => {
  await openLog(page, 'cluster.log', LOG.slice(0, -5));
  await expect(page.getByText('Line 2 is incomplete')).toBeVisible();
});

async function openLog(page: Page, name: string, text: string): Promise<void> {
  await open(page);
  const file = { name, mimeType: 'text/plain', buffer: Buffer.from(text) };
  await page.getByLabel('Run file').setInputFiles(file);
}
