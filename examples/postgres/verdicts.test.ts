/** Verdicts on the histories that `scripts/record-postgres.ts` recorded from a real PostgreSQL. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { LEVELS } from '../../sim-core/checkers/transactions/levels.ts';
import { toInputFile } from '../../sim-core/formats/imports/given.ts';
import { openFiles } from '../../sim-core/formats/open/open.ts';

test.each([
  ['serializable', 'strict-serializable', ''],
  ['repeatable-read', 'snapshot-isolation', 'G2-item'],
  ['read-committed', 'read-committed', 'G-single'],
] as const)('%s satisfies %s and no stronger level', (name, strongest, anomaly) => {
  const bytes = readFileSync(new URL(`${name}.edn`, import.meta.url));
  const { convert } = openFiles([toInputFile(name, bytes)]).value;
  LEVELS.forEach((consistency, index) => {
    const { verdicts, notices } = convert({ consistency }).value.recording;
    const expected =
      index <= LEVELS.indexOf(strongest)
        ? { outcome: 'holds' }
        : { outcome: 'violated', title: expect.stringContaining(anomaly), cycle: [{}, {}] };
    expect([consistency, verdicts[0], notices]).toMatchObject([consistency, expected, []]);
  });
});
