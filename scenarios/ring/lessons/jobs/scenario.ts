/**
 * Scenario: D leaves the ring while jobs remain. The variants differ in the last job that the old
 * member list assigns (the cut), in how the Master accepts new jobs, and in how results are
 * recorded.
 */
import { ratio } from '../../../../sim-core/base/random/integers.ts';
import { ms } from '../../../../sim-core/base/time.ts';
import type { NodeSpec } from '../../../../sim-core/kernel/parts/part.ts';
import { at, when, type ScriptedFault } from '../../../../sim-core/kernel/schedule/script.ts';
import { heal, isolate } from '../../../../sim-core/network/faults.ts';
import { TWELVE_HOURS } from '../../protocol/nodes/clock.ts';
import { submittedOnceRunTwice, resultRecordedTwice } from '../../protocol/claims/fault-claims.ts';
import {
  submitJobs,
  MASTER,
  ring,
  ringClient,
  ringRecord,
  type RingOptions,
} from '../../protocol/index.ts';
import {
  executedTwice,
  stoppedTime,
  theRingResumes,
} from '../../protocol/claims/progress-claims.ts';
import type { Cluster, Scenario, MinimalModel } from '../../../../sim-core/lesson/scenario.ts';
import { selectClaims, minimalModel, lookUp, prose, within } from '../../../shared/vocabulary.ts';
import { CONNECTIONS, D_JOINS, D_JOINS_A, FOUR, JOBS, THREE } from '../four-members.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

/** Long jobs, so that a round outlasts the client's timeout. */
const D_LEAVES: Omit<RingOptions, 'resize'> = {
  ...D_JOINS,
  members: FOUR,
  to: THREE,
  work: { A: within(480, 520), B: within(730, 770), C: within(600, 650), D: within(480, 520) },
};

const RECORD = ['R1', 'R2', 'R3'];

interface VariantConfig {
  readonly options: Partial<RingOptions>;
  readonly clients?: readonly NodeSpec[];
  readonly script?: readonly ScriptedFault[];
}

const client = ringClient('Client', {
  program: submitJobs({ jobs: 1, think: within(0, 4000), pause: within(400, 500) }),
});

/** Isolates A just after it runs a job, so that its result is lost in flight. */
const cutOff = when({ kind: 'fact', node: 'A', type: 'executed', nth: 2 }, isolate('A'), {
  chance: ratio(1, 2),
});

const VARIANTS: Readonly<Record<string, VariantConfig>> = {
  'at-the-least': { options: { cut: 'least' } },
  'at-the-most': { options: { cut: 'most' } },
  'handed-in-twice': { options: { hasOneThread: true, keys: false }, clients: [client] },
  'with-a-key': { options: { hasOneThread: true }, clients: [client] },
  'on-raft': {
    options: { repairs: { record: RECORD } },
    script: [cutOff, at(ms(6000), heal())],
  },
};

export const scenario: Scenario = {
  lesson,
  question,
  build,
  minimalModel: buildMinimalModel,
  whyNoModel: prose`Dropping a member with three Raft servers produces too many states.
    ring/false-suspicion model-checks it with one server.`,
};

function build(variant: string): Cluster {
  const config = lookUp(VARIANTS, variant);
  const { options, clients = [], script = [] } = config;
  const clock = { ...TWELVE_HOURS, jobs: JOBS };
  const record = options.repairs ? ringRecord({ clock, members: FOUR, master: MASTER }) : null;
  return {
    nodes: [...clients, ...ring({ ...D_LEAVES, ...options, resize: within(600, 1400) })],
    network: CONNECTIONS,
    script,
    claims: selectClaims(lesson, variant, [
      executedTwice(),
      submittedOnceRunTwice(),
      resultRecordedTwice(record),
      theRingResumes(JOBS),
    ]),
    measures: [stoppedTime()],
    ends: ms(16_000),
  };
}

/**
 * Minimal model: D leaves a ring of A and D that has three jobs. In the variants with a client, the
 * client's job is the only job, and the client times out once and requests its result once.
 */
function buildMinimalModel(variant: string): MinimalModel | null {
  const { options, clients } = VARIANTS[variant] ?? {};
  if (options?.repairs) return null;
  const leaves = { ...D_JOINS_A, members: ['A', 'D'], to: ['A'], jobs: clients ? 0 : 3 };
  return minimalModel(build(variant), {
    nodes: [...(clients ?? []), ...ring({ ...leaves, ...options })],
    ...(clients ? { budgets: { timeouts: { 'client/patience': 1, 'program/pause': 0 } } } : {}),
  });
}
