/** Scenario: two threads need both locks. The variants differ in how they acquire them. */
import { ms } from '../../../../sim-core/base/time.ts';
import { deadlock, everyThreadEnds, getsTheLock } from '../../protocol/claims/claims.ts';
import { transferThread, lock, process, type TransferConfig } from '../../protocol/index.ts';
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

const FORWARD = ['lock1', 'lock2'] as const;
const REVERSE = ['lock2', 'lock1'] as const;

const VARIANTS: Readonly<Record<string, Pick<TransferConfig, 'locks' | 'onTaken'>>> = {
  unordered: { locks: REVERSE, onTaken: 'waits' },
  ordered: { locks: FORWARD, onTaken: 'waits' },
  'try-lock': { locks: REVERSE, onTaken: 'lets go' },
};

export const scenario: Scenario = {
  lesson,
  question,
  build: (variant) => build(variant, 5),
  // Two threads can retry forever, so the search enumerates states instead of runs.
  minimalModel: (variant) =>
    variant === 'try-lock'
      ? minimalModel(build(variant, 1))
      : { ...build(variant, 1), disabled: [] },
};

function build(variant: string, turns: number): Cluster {
  const config = lookUp(VARIANTS, variant);
  const { onTaken } = config;
  const timings = {
    rest: within(0, 160),
    between: within(4, 8),
    work: within(4, 8),
    again: within(1, 30),
  };
  return {
    nodes: [
      process('process', [
        transferThread('A', { locks: FORWARD, onTaken, turns }, timings),
        transferThread('B', { locks: config.locks, onTaken, turns }, timings),
        lock('lock1', 'Lock'),
        lock('lock2', 'Lock'),
      ]),
    ],
    network: reliableNetwork,
    script: [],
    claims: selectClaims(lesson, variant, [deadlock(), getsTheLock(), everyThreadEnds()]),
    lasts: ms(300),
  };
}
