/** Text from a file stays text in every panel. It keeps its case, and long values are cut. */
import { expect } from '@playwright/test';
import { test } from '../support/fixtures.ts';
import { open, openTables } from '../support/page-actions.ts';

const TEXT = 'a *b* `c` {value} [d](https://e.example) <a href="#f">g</a> quorum';
const LONG = `${'x'.repeat(400)}end`;

const RECORDING = {
  format: 'lightcone-recording',
  version: 1,
  time: 'logical',
  events: [
    { at: 1, kind: 'begin', node: 'p5', type: 'read', id: 'a', details: { [TEXT]: TEXT, LONG } },
    { at: 2, kind: 'end', node: 'p5', cause: 'a', outcome: 'ok', value: TEXT, id: 'b' },
  ],
  verdicts: [1, 2].map((key) => ({
    claim: `key-${key}`,
    outcome: 'violated',
    title: `key ${key} ${TEXT}`,
    sentence: `p5 read ${TEXT}.`,
    witness: ['b'],
  })),
};

test('the panels show a recording’s texts as they were written', async ({ page }) => {
  await open(page);
  const buffer = Buffer.from(JSON.stringify(RECORDING));
  await page.getByLabel('Run file').setInputFiles({ name: 'a.json', mimeType: '', buffer });
  const chip = page.getByRole('banner').getByRole('button', { name: /^Verdict/ });
  await expect(chip).toContainText(`key 1 ${TEXT}`);
  await chip.click();

  const inspector = page.getByRole('complementary', { name: 'Inspector' });
  await inspector.getByRole('combobox', { name: 'Choose a verdict' }).selectOption({ index: 1 });
  await expect(inspector.getByRole('heading', { name: `key 2 ${TEXT}` })).toBeVisible();
  // `innerText` includes any change of case by CSS.
  const sentence = inspector.getByText(`p5 read ${TEXT}.`);
  await expect(sentence).toHaveText(/^p5/, { useInnerText: true });

  const details = inspector.getByRole('region', { name: 'From the file' });
  await expect(details.getByText(TEXT)).toHaveCount(2);
  await expect(details).not.toContainText(LONG);
  await details.getByRole('button', { name: 'Show all 403 characters' }).click();
  await expect(details).toContainText(LONG);

  for (const name of ['Events', 'Operations', 'Verdicts']) {
    await openTables(page, name);
    await expect(page.getByRole('grid', { name })).toContainText(TEXT);
    await expect(page.locator('footer')).not.toContainText(/\d\s(?:µs|ms|s)|Duration/);
  }
  await expect(page.locator('a[href="#f"], a[href*="e.example"]')).toHaveCount(0);
});
