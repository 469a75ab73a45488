/** The gradebook in LibreOffice Calc, which must show every cell as it was written. */
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { parse } from 'csv-parse/sync';
import { expect, test } from 'vitest';
import { writeGradebook } from '../../../grading/class/gradebook.ts';
import {
  explain,
  gradeAnswers,
  handIn,
  PUT,
} from '../../../grading/class/testing/grade-answers.ts';
import { toItems } from '../../../grading/downloads/testing/submissions.ts';
import { findOnPath } from '../../../scripts/tools/browser.ts';
import { requireCalc } from '../../../scripts/tools/calc.ts';
import { isDue } from '../../../sim-core/testing/depth.ts';
import { write } from './testing/folder.ts';

const PLAIN = [
  'He said "no", twice; then\tleft',
  'One\nTwo\n\nFour',
  'Zoë 李明 🙂',
  '42',
  '2 of 3',
];
const FORMULAS = ['=1+1', '+1 for put', '- a list', '@all', ' =SUM(1;2)'];
const VALUES = ['007', '1/2', '10:30', '3 pm', '2027-03-01', '1 March', '1e3', '0.50', '5%', '(1)'];
const GUARDED = [...FORMULAS, ...VALUES, '$5', 'true', '1,000', '12345678901234567890'];

async function writeClass() {
  const files = [...PLAIN, ...GUARDED].map((text, index) => [
    `${index}.json`,
    handIn(`Student ${index}`, [PUT, explain(text)]),
  ]);
  const numbered = { '0012345/answers.json': handIn('Zoë', [PUT]) };
  return writeGradebook(await gradeAnswers(toItems({ ...Object.fromEntries(files), ...numbered })));
}

test('text that a spreadsheet would change gets an apostrophe', async () => {
  const rows = parse(await writeClass(), { bom: true, columns: true });
  const texts = [...PLAIN, ...GUARDED.map((text) => `'${text}`), ''];
  expect(rows.map((row) => row['2. Text'])).toEqual(texts);
  expect(rows.at(-1).ID).toBe("'0012345");
});

// Installing Calc takes longer than this whole folder's tests.
if (findOnPath('soffice') !== null || isDue('LibreOffice Calc')) {
  test('Calc changes no cell, and takes the scores for numbers', { timeout: 900_000 }, async () => {
    const csv = await writeClass();
    const folder = write({ 'marks.csv': csv });
    // Commas, quotes and UTF-8. Calc detects dates and fractions, as Excel does. It then writes
    // each value unformatted, with quotes around every text.
    const args = [
      `-env:UserInstallation=${pathToFileURL(join(folder, 'profile'))}`,
      '--headless',
      '--infilter=CSV:44,34,76,1,,1033,false,true',
      '--convert-to',
      'csv:Text - txt - csv (StarCalc):44,34,76,1,,1033,true,true,false',
      '--outdir',
      join(folder, 'out'),
      join(folder, 'marks.csv'),
    ];
    execFileSync(await requireCalc(), args, { stdio: 'pipe' });
    const shown = readFileSync(join(folder, 'out', 'marks.csv'), 'utf8');
    expect(parse(shown, { bom: true })).toEqual(parse(csv, { bom: true }));
    expect(shown).toMatch(/^"Student 0",,,1,3,1,1,"not marked",/m);
  });
}
