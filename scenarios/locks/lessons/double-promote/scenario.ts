/** Scenario: two threads read a counter and increment it. */
import { deadlock, everyThreadEnds, updateLost } from '../../protocol/claims/claims.ts';
import {
  lock,
  memory,
  process,
  upgradeThread,
  type LockKind,
  type UpgradeConfig,
} from '../../protocol/index.ts';
import type { Cluster, Scenario } from '../../../../sim-core/lesson/scenario.ts';
import { reliableNetwork, selectClaims, lookUp, within } from '../../../shared/vocabulary.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

interface VariantConfig {
  readonly kind: LockKind;
  readonly by: UpgradeConfig['by'];
}

const VARIANTS: Readonly<Record<string, VariantConfig>> = {
  promote: { kind: 'RWLock', by: 'promote' },
  'release-first': { kind: 'RWLock', by: 'release' },
  'one-upgrader': { kind: 'one upgrader', by: 'promote' },
};

export const scenario: Scenario = {
  lesson,
  question,
  build: (variant) => build(variant, ['P1', 'P2']),
  minimalModel: (variant) => ({
    ...build(variant, ['P1', 'P2', 'P3']),
    disabled: [],
    eager: ['call process', 'P1/change', 'P2/change', 'P3/change'],
    keepsEager: true,
  }),
};

function build(variant: string, threads: readonly string[]): Cluster {
  const config = lookUp(VARIANTS, variant);
  const upgrading = { lock: 'lock', counter: 'counter', by: config.by };
  const timings = {
    rest: within(0, 80),
    think: within(15, 30),
    change: within(5, 10),
    again: within(5, 15),
  };
  return {
    nodes: [
      process('process', [
        ...threads.map((name) => upgradeThread(name, upgrading, timings)),
        lock('lock', config.kind),
        memory('counter', { count: 10 }),
      ]),
    ],
    network: reliableNetwork,
    script: [],
    claims: selectClaims(lesson, variant, [updateLost(), deadlock(), everyThreadEnds()]),
  };
}
