/** A course's sketches, from the step to the mark. Unit tests cover the rules. */
import { expect } from '@playwright/test';
import { writeFileSync } from 'node:fs';
import { freshTest } from '../support/fixtures.ts';
import { LONG_WAIT, open } from '../support/page-actions.ts';

const PACK = {
  format: 'lightcone-pack',
  version: 1,
  id: 'time',
  title: 'Time',
  steps: [
    { sketch: 'own', title: 'One message', rows: ['P: a>m', 'Q: b<m', 'ask: lamport'] },
    { sketch: 'set', generate: { kind: 'diagram', level: 1, count: 2, seed: 12 } },
  ],
};

freshTest('a sketch is checked, handed in and graded', async ({ page }, info) => {
  const pack = info.outputPath('pack.json');
  const answers = info.outputPath('ada.json');
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  const link = (name: string) => page.getByRole('link', { name, exact: true });
  writeFileSync(pack, JSON.stringify(PACK));
  await open(page, '#/teach');
  await page.getByLabel('Run file').setInputFiles(pack);
  await link('Start').click();
  await page.getByRole('textbox', { name: 'Lamport stamp of a' }).fill('1');
  await page.getByRole('textbox', { name: 'Lamport stamp of b' }).fill('1');
  await button('Check').click();
  await expect(page.getByText('1 of 2 right')).toBeVisible();
  await page
    .getByRole('main')
    .getByRole('link', { name: /^Next: Clocks and cuts/ })
    .click();
  await expect(page.getByRole('heading', { level: 1 })).toContainText('1 of 2');
  await link('Time').click();
  await expect(page.getByText('Score: 50%.')).toBeVisible();
  await expect(page.getByText('0 of 2 answered.')).toBeVisible();

  await page.getByLabel('Your name').fill('Ada');
  const downloaded = page.waitForEvent('download');
  await button('Save as a file').click();
  await (await downloaded).saveAs(answers);
  await link('Grade a class').click();
  await page.getByLabel('Class files').setInputFiles(answers);
  await expect(page.getByRole('row', { name: /^Ada/ })).toContainText('0.5 of 2◐·', LONG_WAIT);
  await button('Ada').click();
  await expect(page.getByText('Lamport stamp of b: “1”, instead of “2”')).toBeVisible();
});
