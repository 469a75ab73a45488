/** Links and run files of an earlier release open, and the page says what was corrected. */
import { expect } from '@playwright/test';
import { readFileSync } from 'node:fs';
import { atRest, fingerprintOf, open, test } from './visitor.ts';

const FIGURE_8 = '#/raft/figure-8?variant=counts-old-terms&seed=181&fp=b4d90289c18a4a5d&v=2';

test('a corrected run offers a seed that shows the bug', { tag: '@smoke' }, async ({ page }) => {
  await open(page, FIGURE_8);
  const alert = page.getByRole('alert');
  await expect(alert).toContainText('Seed 149 is the nearest that shows it.', { timeout: 30_000 });
  await expect(alert).toContainText('The client now tries each server once');
  await alert.getByRole('link', { name: 'Open seed 149' }).click();
  await expect(page.getByText('replayed exactly')).toBeAttached();
  await expect(alert).toHaveCount(0);
  expect(page.url()).toMatch(/seed=149&.*claim=committed-entry-overwritten/);
});

test('a link opens without the edits that no longer apply', async ({ page }) => {
  const links: readonly { link: string; fingerprint: string; skipped?: number }[] = JSON.parse(
    readFileSync('compatibility/testdata/links-45537a2.json', 'utf8'),
  );
  const stale = links.filter(({ skipped }) => skipped);
  expect(stale).toHaveLength(2);
  for (const { link, fingerprint } of stale) {
    await open(page, link);
    await expect(page.getByText(/no longer applies to this lesson/).first()).toBeVisible();
    await expect(page.getByRole('alert')).toContainText('This lesson was corrected');
    expect(await fingerprintOf(page)).toBe(fingerprint);
  }
});

test('a run file opens with numbers as text, and names what it ignores', async ({ page }) => {
  const spec = { scenario: 'store/counter', seed: '7', parameters: { think: '80' } };
  const file = { format: 'lightcone-run', version: '1', spec, view: null, note: 'Monday' };
  await open(page);
  await page.getByLabel('File with a run').setInputFiles({
    name: 'run.json',
    mimeType: 'application/json',
    buffer: Buffer.from(JSON.stringify(file)),
  });
  await expect(page.getByText(/A run has no field/)).toBeVisible();
  await atRest(page);
  await expect(page).toHaveURL(/seed=7&think=80/);
});
