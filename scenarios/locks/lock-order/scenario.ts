/** Scenario: two threads need both locks. The variants differ in how they acquire them. */
import { ms } from '../../../sim-core/base/time.ts';
import {
  deadlock,
  everyThreadEnds,
  getsTheLock,
} from '../../../sim-core/protocols/locks/claims.ts';
import { both, lock, process, type Both } from '../../../sim-core/protocols/locks/index.ts';
import type { Built, Scenario } from '../../../sim-core/run/scenario.ts';
import { calmConnections, claimsOf, inStates, lookUp, within } from '../../vocabulary.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

const ONE = ['lock1', 'lock2'] as const;
const OTHER = ['lock2', 'lock1'] as const;

const WAYS: Readonly<Record<string, Pick<Both, 'locks' | 'onTaken'>>> = {
  unordered: { locks: OTHER, onTaken: 'waits' },
  ordered: { locks: ONE, onTaken: 'waits' },
  'try-lock': { locks: OTHER, onTaken: 'lets go' },
};

export const scenario: Scenario = {
  lesson,
  question,
  build: (variant) => build(variant, 5),
  // Two threads can retry forever, so the search enumerates states instead of runs.
  smallest: (variant) =>
    variant === 'try-lock' ? inStates(build(variant, 1)) : { ...build(variant, 1), disabled: [] },
};

function build(variant: string, turns: number): Built {
  const way = lookUp(WAYS, variant);
  const { onTaken } = way;
  const pace = {
    rest: within(0, 160),
    between: within(4, 8),
    work: within(4, 8),
    again: within(1, 30),
  };
  return {
    nodes: [
      process('process', [
        both('A', { locks: ONE, onTaken, turns }, pace),
        both('B', { locks: way.locks, onTaken, turns }, pace),
        lock('lock1', 'Lock'),
        lock('lock2', 'Lock'),
      ]),
    ],
    network: calmConnections,
    script: [],
    claims: claimsOf(lesson, variant, [deadlock(), getsTheLock(), everyThreadEnds()]),
    lasts: ms(300),
  };
}
