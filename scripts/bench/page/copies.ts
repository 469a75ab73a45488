/**
 * An extra family of generated lessons. The cost of loading the page must not grow with the
 * number of lessons.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runCommand, tool } from '../../tools/command.ts';

export const COPIES = 100;

/** Adds the family to the copy of the sources in `root`. */
export async function addCopies(root: string): Promise<void> {
  mkdirSync(join(root, 'scenarios/copies'));
  writeFileSync(join(root, 'scenarios/copies/family.ts'), FAMILY);
  writeFileSync(join(root, 'scenarios/copies/scenarios.ts'), SCENARIOS);
  const { code, output } = await runCommand({
    ...tool('tsx', 'scripts/update.ts', '--lists'),
    cwd: root,
  });
  if (code !== 0) throw new Error(`The copies could not be listed.\n${output}`);
}

const FAMILY = `/** Copies of lessons under other names, to measure the cost of many lessons. */
import type { Family } from '../../../sim-core/lesson/family.ts';
import { FAMILY as kvs } from '../kvs/family.ts';
import { FAMILY as raft } from '../raft/family.ts';
import { FAMILY as store } from '../store/family.ts';

const originals = [store, kvs, raft].flatMap(({ lessons }) => lessons);

export const FAMILY: Family = {
  ...raft,
  id: 'copies',
  place: 100,
  lessons: Array.from({ length: ${COPIES} }, (_, n) => {
    const lesson = originals[n % originals.length]!;
    return { ...lesson, id: \`copies/\${lesson.id.replace('/', '-')}-\${n}\` };
  }),
};
`;

const SCENARIOS = `/** The copies are never run. */
import type { Scenario } from '../../../sim-core/lesson/scenario.ts';

export const SCENARIOS: readonly Scenario[] = [];
`;
