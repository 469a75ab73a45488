/** Error messages for an outside family that cannot be loaded. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { extractFamily } from './library.ts';

const folder = mkdtempSync(join(tmpdir(), 'lightcone-family-'));
afterAll(() => {
  rmSync(folder, { recursive: true });
  delete process.env['LIGHTCONE_FAMILY'];
});

test.each([
  ['an empty folder', null, /^There is no family in “.*”: scenarios\.ts is missing\.$/],
  ['no scenarios', 'export const SCENARIOS = [];', /^The family has no scenarios\.$/],
  ['a missing import', "import './gone.js';", /^The family cannot be loaded: .*gone/],
])('%s', async (name, source, sentence) => {
  const own = mkdtempSync(join(folder, name.replaceAll(' ', '-')));
  if (source !== null) writeFileSync(join(own, 'scenarios.js'), source);
  writeFileSync(join(own, 'package.json'), '{ "type": "module" }');
  const taken = await extractFamily(['list', '--family', own]);
  expect(taken).toEqual({ ok: false, error: expect.stringMatching(sentence) });
});

test('a second family is refused', async () => {
  const taken = await extractFamily(['--family', folder, `--family=${folder}`]);
  expect(taken).toEqual({ ok: false, error: '--family is given twice.' });
});
