/** Scenario: two threads read a counter and increment it. */
import { deadlock, everyThreadEnds, updateLost } from '../../../sim-core/protocols/locks/claims.ts';
import {
  lock,
  memory,
  process,
  upgrade,
  type LockKind,
  type Upgrading,
} from '../../../sim-core/protocols/locks/index.ts';
import type { Built, Scenario } from '../../../sim-core/run/scenario.ts';
import { calmConnections, claimsOf, lookUp, within } from '../../vocabulary.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

interface Way {
  readonly kind: LockKind;
  readonly by: Upgrading['by'];
}

const WAYS: Readonly<Record<string, Way>> = {
  promote: { kind: 'RWLock', by: 'promote' },
  'release-first': { kind: 'RWLock', by: 'release' },
  'one-upgrader': { kind: 'one upgrader', by: 'promote' },
};

export const scenario: Scenario = {
  lesson,
  question,
  build: (variant) => build(variant, ['P1', 'P2']),
  smallest: (variant) => ({
    ...build(variant, ['P1', 'P2', 'P3']),
    disabled: [],
    eager: ['call process', 'P1/change', 'P2/change', 'P3/change'],
    keepsEager: true,
  }),
};

function build(variant: string, threads: readonly string[]): Built {
  const way = lookUp(WAYS, variant);
  const upgrading = { lock: 'lock', counter: 'counter', by: way.by };
  const pace = {
    rest: within(0, 80),
    think: within(15, 30),
    change: within(5, 10),
    again: within(5, 15),
  };
  return {
    nodes: [
      process('process', [
        ...threads.map((name) => upgrade(name, upgrading, pace)),
        lock('lock', way.kind),
        memory('counter', { count: 10 }),
      ]),
    ],
    network: calmConnections,
    script: [],
    claims: claimsOf(lesson, variant, [updateLost(), deadlock(), everyThreadEnds()]),
  };
}
