/** Each example keeps its claims under every edit that its header does not rule out. */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { sweepEdits } from '../scenarios/testing/random/tolerated-edits.ts';
import { byDepth } from '../sim-core/testing/depth.ts';
import { loadSource } from '../sim-core/testing/user-protocol.ts';

const keepDisks = (...nodes) => ({ neededFor: 'safety', faults: ['disk-loss'], nodes });
const keepRunning = (nodes, upTo = 0) => ({
  neededFor: 'progress',
  faults: ['crash'],
  nodes,
  upTo,
});

const DEPOSIT = [
  keepDisks('bank'),
  keepRunning(['*']),
  { neededFor: 'progress', faults: ['loss'], upTo: 1 },
  // Each of these can lose both attempts.
  { neededFor: 'progress', faults: ['partition', 'restart'], nodes: ['bank'] },
];

const ASSUMPTIONS = {
  'abd-register.ts': [keepDisks('S*', 'writer')],
  'chain.ts': [keepDisks('head', 'tail'), { neededFor: 'safety', faults: ['duplication'] }],
  'election.ts': [keepDisks('*')],
  'lease-lock.ts': [keepDisks('lock', 'storage')],
  'lesson.ts': DEPOSIT,
  'paxos.ts': [keepDisks('*'), keepRunning(['P*']), keepRunning(['A*'], 1)],
  'snapshot.ts': [
    { neededFor: 'safety', faults: ['loss', 'duplication', 'partition', 'restart', 'crash'] },
  ],
  'starter.ts': DEPOSIT,
  'two-phase-commit.ts': [keepDisks('*'), keepRunning(['*'])],
};

const files = readdirSync(import.meta.dirname).filter((name) => /^[\w-]+\.ts$/.test(name));

it.each(files)('%s', (file) => {
  const { scenario } = loadSource(readFileSync(new URL(file, import.meta.url), 'utf8'));
  const lesson = {
    ...scenario.lesson,
    variants: [{ ...scenario.lesson.variants.find(({ id }) => id === 'main'), kind: 'correct' }],
    faultModel: { assumptions: ASSUMPTIONS[file] },
  };
  const { violations } = sweepEdits({ ...scenario, lesson }, 'main', {
    runs: byDepth(15, 120),
    seed: 1,
  });
  expect(violations.map(({ edits, sentence }) => `${edits}: ${sentence}`)).toEqual([]);
});
