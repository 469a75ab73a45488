/** Scenario: two threads and a lock. The variants differ in lock type and in a missing release. */
import { ms } from '../../../../sim-core/base/time.ts';
import { getsTheLock, othersWaitForever, waitsForItself } from '../../protocol/claims/claims.ts';
import { lock, nestedThread, process, type LockKind } from '../../protocol/index.ts';
import type { Cluster, Scenario } from '../../../../sim-core/lesson/scenario.ts';
import {
  reliableNetwork,
  selectClaims,
  minimalModel,
  lookUp,
  within,
} from '../../../shared/vocabulary.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

const VARIANTS: Readonly<Record<string, { readonly kind: LockKind; readonly releases: 1 | 2 }>> = {
  lock: { kind: 'Lock', releases: 2 },
  rlock: { kind: 'RLock', releases: 2 },
  'released-once': { kind: 'RLock', releases: 1 },
};

export const scenario: Scenario = {
  lesson,
  question,
  build,
  // If the lock is never released, the search also covers B acquiring it before A. In a timed run,
  // B always comes later.
  minimalModel: (variant) =>
    variant === 'released-once'
      ? minimalModel(build(variant))
      : { ...build(variant), disabled: [] },
};

function build(variant: string): Cluster {
  const config = lookUp(VARIANTS, variant);
  const { kind, releases } = config;
  const work = within(10, 20);
  return {
    nodes: [
      process('process', [
        nestedThread('A', { lock: 'lock', acquires: 2, releases }, { rest: within(2, 6), work }),
        nestedThread(
          'B',
          { lock: 'lock', acquires: 1, releases: 1 },
          { rest: within(25, 35), work },
        ),
        lock('lock', kind),
      ]),
    ],
    network: reliableNetwork,
    script: [],
    claims: selectClaims(lesson, variant, [waitsForItself(), othersWaitForever(), getsTheLock()]),
    lasts: ms(100),
  };
}
