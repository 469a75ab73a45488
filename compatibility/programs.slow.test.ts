/**
 * Failures that a released `lightcone test` found. Its printed command and its shrunk plan repeat
 * the same runs. Shrinking may improve, so the command need not give the same plan again.
 */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { testNodes } from '../package/index.ts';
import { requireGo } from '../scripts/go.ts';
import failures from './testdata/failures-f44e75c.json' with { type: 'json' };
import plans from './testdata/plans-f44e75c.json' with { type: 'json' };
import { copyReleasedFiles } from './testing/released-folder.ts';
import { runLine } from './testing/run-line.ts';

const folder = copyReleasedFiles();
const programs = join(folder, 'f44e75c/programs');
afterAll(() => rmSync(folder, { recursive: true }));

test.each(failures.map(({ command, report }) => [command, report]))('%s', async (line, report) => {
  if (report.runtime === 'go') await requireGo();
  const quick = line.replace('test', 'test --json --no-shrink --cores 1');
  const { exit, json, error } = await runLine(quick, programs);
  expect({ exit, json }, error).toMatchObject({ exit: 1, json: report });
});

test.each(plans)('the shrunk plan of $options.bin fails as before', async ({ options, report }) => {
  const bin = join(programs, options.bin);
  expect(await testNodes({ ...options, bin, noShrink: true })).toMatchObject(report);
});
