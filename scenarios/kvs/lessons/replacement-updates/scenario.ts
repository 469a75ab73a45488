/**
 * Scenario: several clients write one key, and a scheduler acts on each value. Variants differ in
 * how the key is written and watched.
 */
import { ms, type Micros } from '../../../../sim-core/base/time.ts';
import { at, type ScriptedFault } from '../../../../sim-core/kernel/schedule/script.ts';
import { crash, restart } from '../../../../sim-core/network/faults.ts';
import { fluxClient, fluxInstance } from '../../protocol/flux/index.ts';
import { contract } from '../../protocol/claims/claims.ts';
import { kvsModules, type WatchFlag } from '../../protocol/index.ts';
import {
  counter,
  NOTHING_SUBMITTED,
  scheduler,
  SUBMITTED,
  submitter,
} from '../../protocol/programs/submissions.ts';
import {
  historyInferred,
  latestKnown,
  valueNeverSeen,
} from '../../protocol/claims/stream-claims.ts';
import type { Cluster, Parameters, Scenario } from '../../../../sim-core/lesson/scenario.ts';
import { selectClaims, lookUp } from '../../../shared/vocabulary.ts';
import { createTreeNetwork } from '../instance.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

interface VariantConfig {
  /** Jobs that A, B and C submit. With `sums`, A alone writes running totals instead. */
  readonly values?: readonly string[];
  readonly sums?: readonly number[];
  readonly appends?: boolean;
  readonly merges?: boolean;
  readonly flags?: readonly WatchFlag[];
  readonly schedulerRestarts?: boolean;
}

const JOBS = ['sim.sh', 'render.sh', 'train.sh'];

const VARIANTS: Readonly<Record<string, VariantConfig>> = {
  merged: { values: JOBS },
  'watcher-restarts': { values: JOBS, merges: false, schedulerRestarts: true },
  'equal-values': {
    values: ['sim.sh', 'render.sh', 'sim.sh'],
    merges: false,
    flags: ['WATCH_UNIQ'],
  },
  appended: { values: JOBS, appends: true, flags: ['WATCH_APPEND'], schedulerRestarts: true },
  'counter-by-one': { sums: [1, 2, 3, 4, 5, 6] },
  'counter-by-any-step': { sums: [2, 3, 7, 8, 12, 13] },
};

export const scenario: Scenario = {
  lesson,
  question,
  build,
  minimalModel: (variant) => ({
    ...build(variant, {}),
    // No crashes are needed. The scheduler may start late, which has the same effect as a restart.
    script: [],
    disabled: [],
    // No client acts on a response.
    eager: ['A', 'B', 'C', 'scheduler'].map((client) => `rank0>${client}`),
  }),
};

function build(variant: string, parameters: Parameters): Cluster {
  const config = lookUp(VARIANTS, variant);
  const { values = [], sums, appends = false, merges = true, flags = [] } = config;
  const think = ms(parameters['think'] ?? 0);
  const busy = ms(parameters['busy'] ?? 0);
  const work = busy === 0 ? {} : { busy: { low: 0, high: busy } };
  const kvs = { contents: NOTHING_SUBMITTED, merges, ...work };
  const programs = sums
    ? [counter(think === 0 ? sums.slice(0, 2) : sums, think)]
    : values.map((value) => submitter({ value, appends, flags: [] }, think));
  const writers = programs.map((program, index) => ({
    name: ['A', 'B', 'C'][index] ?? '',
    program,
  }));
  const stream = { key: SUBMITTED, watcher: 'scheduler' };
  return {
    nodes: [
      ...writers.map(({ name, program }) => fluxClient(name, { rank: 0, program })),
      ...fluxInstance({ size: 1, modules: (rank) => kvsModules(rank, kvs) }),
      fluxClient('scheduler', { rank: 0, program: scheduler(flags) }),
    ],
    network: createTreeNetwork([...writers.map(({ name }) => name), 'scheduler']),
    script: config.schedulerRestarts ? createOutage(think === 0 ? ms(1) : think) : [],
    claims: selectClaims(lesson, variant, [
      valueNeverSeen(stream),
      historyInferred(stream, variant === 'counter-by-one'),
      latestKnown(stream),
      ...contract(),
    ]),
  };
}

/**
 * Takes the scheduler down for most of the submission period, and until the jobs are stored.
 * @param think length of that period; must be positive, since a restart cannot be instant
 */
function createOutage(think: Micros): readonly ScriptedFault[] {
  return [
    at(Math.floor(think / 3), crash('scheduler')),
    at(Math.floor((4 * think) / 3), restart('scheduler')),
  ];
}
