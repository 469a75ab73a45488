/**
 * Jobs scenario. W1 is paused in the middle of a job. The Master gives up on W1, and W2 gets the
 * job. The variants differ in what the log records.
 */
import { ratio } from '../../../../sim-core/base/random/integers.ts';
import { ms, type Micros } from '../../../../sim-core/base/time.ts';
import { at, when, type ScriptedFault } from '../../../../sim-core/kernel/schedule/script.ts';
import { pause, resume } from '../../../../sim-core/network/faults.ts';
import { safety } from '../../protocol/claims/claims.ts';
import {
  noJobIsLost,
  resultRecordedTwice,
  executedTwice,
  stepsRedone,
} from '../../protocol/claims/job-claims.ts';
import { raftServer } from '../../protocol/index.ts';
import { jobs as jobsInTheLog } from '../../protocol/jobs/index.ts';
import { master, worker } from '../../protocol/jobs/workers.ts';
import type { Cluster, Parameters, Scenario } from '../../../../sim-core/lesson/scenario.ts';
import { selectClaims, lookUp, within } from '../../../shared/vocabulary.ts';
import { datagrams, serverNames, DEFAULT_TIMES } from '../cluster.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

interface VariantConfig {
  readonly reportsEvery: number;
  readonly fences: boolean;
}

const VARIANTS: Readonly<Record<string, VariantConfig>> = {
  'with-the-worker': { reportsEvery: 0, fences: false },
  'in-the-log': { reportsEvery: 2, fences: false },
  fenced: { reportsEvery: 2, fences: true },
};

export const scenario: Scenario = {
  lesson,
  question,
  build,
  /** Only the order of the commands and of the Master's timeouts matters. */
  minimalModel: (variant) => ({
    ...buildCluster(variant, { servers: ['S1'], steps: 1 }),
    disabled: ['raft/heartbeat', 'work/alive', 'client/patience'],
    // The server becomes leader before the job is submitted, because the Master does not retry.
    keepsEager: true,
    eager: [
      'raft/electionTimeout',
      'master/begin',
      'Master>S1',
      'Master>W1',
      'Master>W2',
      'S1>Master',
      'S1>W1',
      'S1>W2',
    ],
  }),
};

interface ClusterConfig {
  readonly servers: readonly string[];
  readonly steps: number;
}

const DEFAULT_CLUSTER: ClusterConfig = { servers: serverNames(3), steps: 10 };

function build(variant: string, parameters: Parameters): Cluster {
  const silent = ms(parameters['silent'] ?? 300);
  // Leaves time for both workers to finish.
  const ends = Math.max(ms(1300), ms(1000) + silent);
  return { ...buildCluster(variant, DEFAULT_CLUSTER), script: pauseScript(silent), ends };
}

function buildCluster(variant: string, { servers, steps }: ClusterConfig): Cluster {
  const config = lookUp(VARIANTS, variant);
  const machine = jobsInTheLog({ fences: config.fences });
  const options = { ...DEFAULT_TIMES, servers, machine };
  const s1Options = { ...options, electionTimeout: within(130, 140) };
  const client = { servers, patience: ms(100) };
  const { reportsEvery } = config;
  const work = { ...client, master: 'Master', steps, reportsEvery, alive: ms(50) };
  return {
    nodes: [
      master('Master', {
        ...client,
        job: 'J1',
        workers: ['W1', 'W2'],
        begins: within(200, 300),
        silence: ms(150),
      }),
      ...['W1', 'W2'].map((name) => worker(name, { ...work, step: within(30, 50) })),
      ...servers.map((name) => raftServer(name, name === 'S1' ? s1Options : options)),
    ],
    network: datagrams(),
    script: [],
    claims: selectClaims(lesson, variant, [
      executedTwice(),
      resultRecordedTwice(machine),
      noJobIsLost(machine),
      ...safety(),
    ]),
    measures: [stepsRedone(machine)],
  };
}

/** Pauses W1. In one run in eight it resumes before the Master suspects it. */
function pauseScript(silent: Micros): readonly ScriptedFault[] {
  return [
    at(ms(500), pause('W1')),
    when({ kind: 'pause' }, resume('W1'), { after: ms(40), chance: ratio(1, 8) }),
    when({ kind: 'pause' }, resume('W1'), { after: silent }),
  ];
}
