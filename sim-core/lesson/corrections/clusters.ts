/**
 * Corrections that can make a released link's edits impossible. Preparing a run needs only these,
 * so the worker loads the others on demand. Each is also in its release's list.
 */
import { ms } from '../../base/time.ts';
import { at, when, type ScriptedFault } from '../../kernel/schedule/script.ts';
import { crash, restart } from '../../network/faults.ts';
import type { RunSpec } from '../../spec/spec.ts';
import type { Correction } from './correction.ts';

export interface ClusterCorrection extends Correction {
  /** Parts that no longer exist. An old link may name them in an edit. */
  readonly removedParts?: readonly RemovedPart[];
  /** The lesson's faults before the correction. An old link's edits were checked against them. */
  readonly formerScript?: (spec: RunSpec, script: Script) => Script;
}

type Script = readonly ScriptedFault[];

interface RemovedPart {
  readonly node: string;
  readonly name: string;
  readonly timers: Readonly<Record<string, true>>;
}

export const LONGER_OUTAGE: ClusterCorrection = {
  after: '45537a2',
  lessons: ['kvs/replacement-updates'],
  variants: ['watcher-restarts', 'appended'],
  sentence: 'The scheduler now stays down three times as long, until the jobs are stored.',
  formerScript: ({ parameters }) => {
    const think = ms(Number(parameters['think'] ?? 30));
    return [
      at(Math.floor(think / 3), crash('scheduler')),
      at(Math.floor((2 * think) / 3), restart('scheduler')),
    ];
  },
};

export const NO_HEARTBEAT: ClusterCorrection = {
  after: '45537a2',
  lessons: ['kvs/broker-dies'],
  sentence:
    'Rank 0 no longer has a heartbeat module, so the run ends when its work is done instead ' +
    'of at a fixed time.',
  removedParts: [{ node: 'rank0', name: 'heartbeat', timers: { period: true } }],
};

export const NO_SECOND_CRASH: ClusterCorrection = {
  after: '45537a2',
  lessons: ['kvs/broker-dies'],
  variants: ['interior', 'mid-commit'],
  sentence: 'The lesson no longer crashes rank 3 itself, and restarts rank 1 after every crash.',
  formerScript: (_, script) => [
    ...script,
    when({ kind: 'linkDown', node: 'rank3', peer: 'rank1' }, crash('rank3')),
  ],
};

export const CLUSTER_CORRECTIONS: readonly ClusterCorrection[] = [
  LONGER_OUTAGE,
  NO_HEARTBEAT,
  NO_SECOND_CRASH,
];
