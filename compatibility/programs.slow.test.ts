/** Plans that a released `lightcone test` shrank. Each still gives the same run. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { testNodes } from '../package/index.ts';
import plans from './testdata/plans-f44e75c.json' with { type: 'json' };
import { copyReleasedFiles } from './testing/released-folder.ts';

const folder = copyReleasedFiles();
const programs = join(folder, 'f44e75c/programs');
afterAll(() => rmSync(folder, { recursive: true }));

test.each(plans)('the shrunk plan of $options.bin fails as before', async ({ options, report }) => {
  const bin = join(programs, options.bin);
  expect(await testNodes({ ...options, bin, noShrink: true })).toMatchObject(report);
});
