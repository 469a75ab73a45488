/** The protocols in `examples/`, each with the fault model that its header states. */
import { assert } from '../../sim-core/base/assert.ts';
import type { Assumption } from '../../sim-core/lesson/fault-model.ts';
import type { Scenario } from '../../sim-core/lesson/scenario.ts';
import { readText } from '../../sim-core/testing/repository.ts';
import { loadSource } from '../../sim-core/testing/authoring/user-protocol.ts';
import { findMissingAcceptors } from '../classics/lessons/paxos/fault-model.ts';

type Rule = Omit<Assumption, 'sentence' | 'source' | 'lesson'>;

const keepDisks = (...nodes: string[]): Rule => ({
  neededFor: 'safety',
  faults: ['disk-loss'],
  nodes,
});
const keepRunning = (nodes: string[]): Rule => ({
  neededFor: 'progress',
  faults: ['crash'],
  nodes,
});

const DEPOSIT: readonly Rule[] = [
  keepDisks('bank'),
  keepRunning(['*']),
  { neededFor: 'progress', faults: ['loss'], upTo: 1 },
  // Each of these can lose both attempts.
  { neededFor: 'progress', faults: ['partition', 'restart'], nodes: ['bank'] },
];

const ASSUMPTIONS: Readonly<Record<string, readonly Rule[]>> = {
  'abd-register.ts': [keepDisks('S*', 'writer')],
  'chain.ts': [keepDisks('head', 'tail'), { neededFor: 'safety', faults: ['duplication'] }],
  'election.ts': [keepDisks('*')],
  'lease-lock.ts': [keepDisks('lock', 'storage')],
  'lesson.ts': DEPOSIT,
  'order.ts': [keepDisks('bank')],
  'paxos.ts': [
    keepDisks('*'),
    keepRunning(['P*']),
    { ...keepRunning(['A*']), findEvidence: findMissingAcceptors },
  ],
  'snapshot.ts': [
    { neededFor: 'safety', faults: ['loss', 'duplication', 'partition', 'restart', 'crash'] },
  ],
  'starter.ts': DEPOSIT,
  'two-phase-commit.ts': [keepDisks('*'), keepRunning(['*'])],
};

export function loadExample(file: string): Scenario {
  const source = readText(`examples/${file}`);
  const rules = ASSUMPTIONS[file];
  assert(source !== null && rules !== undefined, `${file} is an example with a fault model`);
  const { scenario } = loadSource(source);
  const words = { sentence: 'The header rules this out.', source: file, lesson: '' };
  const assumptions = rules.map((rule) => ({ ...rule, ...words }));
  const variants = scenario.lesson.variants.map((variant) => {
    return { ...variant, kind: variant.id === 'main' ? 'correct' : 'buggy' } as const;
  });
  return { ...scenario, lesson: { ...scenario.lesson, variants, faultModel: { assumptions } } };
}
