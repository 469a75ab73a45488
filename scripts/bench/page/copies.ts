/**
 * An extra family of generated lessons. The cost of loading the page must not grow with the
 * number of lessons.
 */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

export const COPIES = 100;

/** Adds the family to the copy of the sources in `root`. */
export function addCopies(root: string): void {
  mkdirSync(join(root, 'scenarios/copies'));
  writeFileSync(join(root, 'scenarios/copies/family.ts'), FAMILY);
  writeFileSync(join(root, 'scenarios/copies/scenarios.ts'), SCENARIOS);
  const list = join(root, 'scenarios/systems.ts');
  writeFileSync(list, readFileSync(list, 'utf8').replace(/};\n$/, `${ENTRY}};\n`));
}

const ENTRY = `  copies: {
    family: () => import('./copies/family.ts'),
    scenarios: () => import('./copies/scenarios.ts'),
  },
`;

const FAMILY = `/** Copies of lessons under other names, to measure the cost of many lessons. */
import type { Family } from '../../sim-core/lesson/family.ts';
import { FAMILY as kvs } from '../kvs/family.ts';
import { FAMILY as raft } from '../raft/family.ts';
import { FAMILY as store } from '../store/family.ts';

const originals = [store, kvs, raft].flatMap(({ lessons }) => lessons);

export const FAMILY: Family = {
  ...raft,
  id: 'copies',
  lessons: Array.from({ length: ${COPIES} }, (_, n) => {
    const lesson = originals[n % originals.length]!;
    return { ...lesson, id: \`copies/\${lesson.id.replace('/', '-')}-\${n}\` };
  }),
};
`;

const SCENARIOS = `/** The copies are never run. */
import type { Scenario } from '../../sim-core/lesson/scenario.ts';

export const SCENARIOS: readonly Scenario[] = [];
`;
