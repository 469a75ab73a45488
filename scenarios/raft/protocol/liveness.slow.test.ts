/**
 * Liveness mode. Five servers suffer random faults. Then a core of three servers and the client
 * is healed, while all other faults remain. From then on there must be a leader, and every command
 * must get a reply in time.
 *
 * This excludes partitions and clogs, which remain outside the core. A server that can send but not
 * receive keeps starting elections and deposes every leader, so plain Raft does not converge. With
 * PreVote the core keeps its leader (thesis, 9.6).
 */
import { expect, it } from 'vitest';
import { ratio } from '../../../sim-core/base/random/integers.ts';
import { ms } from '../../../sim-core/base/time.ts';
import { readFact } from '../../../sim-core/checkers/claims/stated.ts';
import type { Intervention } from '../../../sim-core/kernel/schedule/interventions.ts';
import type { Recorder } from '../../../sim-core/kernel/events/recorder.ts';
import { standardStepper } from '../../../sim-core/kernel/parts/stepper.ts';
import { RANDOM_FAULT_KINDS } from '../../../sim-core/network/random-faults.ts';
import { runCluster } from '../../../sim-core/run/run.ts';
import type { Cluster } from '../../../sim-core/lesson/scenario.ts';
import { safety } from './claims/claims.ts';
import { counter, raftClient, raftServer, type RaftOptions } from './index.ts';

const RUNS = 50;
/** The core is healed while the random faults, which would last until the end, are still active. */
const HEALED = ms(2000);
const CONVERGED = ms(4000);
const SERVERS = ['S1', 'S2', 'S3', 'S4', 'S5'];
const CORE = ['S2', 'S4', 'S5', 'C'];

const swarm = {
  do: 'swarm',
  kinds: RANDOM_FAULT_KINDS.filter((kind) => kind !== 'partition' && kind !== 'clog'),
  on: ratio(2, 3),
  until: CONVERGED,
} as const;

const healed: Intervention = { do: 'fault', at: HEALED, fault: { type: 'liveness', core: CORE } };

it('a healed majority replies to a command, whatever else stays broken', () => {
  const silent = seeds(RUNS).filter((seed) => {
    const { answers, wrong, hasLeader, isWaiting } = runWith(seed, [swarm, healed]);
    const converged = { wrong: [], hasLeader: true, isWaiting: false };
    expect({ wrong, hasLeader, isWaiting }, `seed ${seed}`).toEqual(converged);
    return answers === 0;
  });
  expect(silent, 'seeds without a reply').toEqual([]);
});

it('without a healed core, some swarms leave no server able to reply', () => {
  const silent = seeds(RUNS).filter((seed) => runWith(seed, [swarm]).answers === 0);
  expect(silent.length).toBeGreaterThan(0);
});

it('does not converge if a server that receives nothing deposes every leader', () => {
  const withPartitions = { ...swarm, kinds: RANDOM_FAULT_KINDS };
  const runs = seeds(RUNS).map((seed) => runWith(seed, [withPartitions, healed]));
  const silent = runs.filter(({ answers }) => answers === 0);
  expect(silent.length).toBeGreaterThan(0);
  expect(silent.length).toBeLessThan(RUNS / 4);
  for (const run of silent) expect(run).toMatchObject({ wrong: [], isWaiting: true });
});

it('keeps its leader under every partition with PreVote and CheckQuorum', () => {
  const withPartitions = { ...swarm, kinds: RANDOM_FAULT_KINDS };
  const deposed = (cluster: Cluster) =>
    seeds(RUNS).filter((seed) => {
      return runWith(seed, [withPartitions, healed], cluster).deposed > 0;
    });
  expect(deposed(CLUSTER).length).toBeGreaterThan(0);
  expect(deposed(cluster({ preVote: 'full', stepsDownWithoutQuorum: true }))).toEqual([]);
});

function seeds(count: number): number[] {
  return Array.from({ length: count }, (_, n) => n + 1);
}

/**
 * Returns the number of acks after healing, the number of leaders deposed after the cluster had
 * time to settle, and the verdicts that do not hold. `isWaiting` is true if the run ends with a
 * command that has waited for a second since the healing.
 */
function runWith(seed: number, interventions: readonly Intervention[], cluster = CLUSTER) {
  let answers = 0;
  let deposed = 0;
  let askedAt = Infinity;
  let newest = { node: '', term: 0 };
  const spec = { scenario: '', variant: '', parameters: {}, seed, interventions };
  const recorder: Recorder = {
    event(event) {
      const { kind, type, why, at, node } = event;
      const leads = readFact(event, 'leads');
      if (leads && leads.term > newest.term) newest = { node, term: leads.term };
      if (node === newest.node && (kind === 'crash' || readFact(event, 'resigns')))
        newest.node = '';
      if (kind === 'begin') askedAt = Math.max(at, HEALED);
      if (kind === 'end' && why === 'ok') askedAt = Infinity;
      if (kind === 'end' && why === 'ok' && at > HEALED) answers++;
      if (kind === 'fact' && type === 'resigns' && at > HEALED + ms(1000)) deposed++;
    },
  };
  const { verdicts } = runCluster(cluster, spec, { stepper, recorder });
  const wrong = verdicts.filter(({ outcome }) => outcome !== 'holds');
  const isWaiting = askedAt < CONVERGED - ms(1000);
  return { answers, deposed, wrong, hasLeader: newest.node !== '', isWaiting };
}

function cluster(more: Partial<RaftOptions> = {}): Cluster {
  const options = {
    servers: SERVERS,
    electionTimeout: { low: ms(150), high: ms(300) },
    heartbeat: ms(50),
    machine: counter(),
    ...more,
  };
  const client = {
    servers: SERVERS,
    commands: [{ op: 'add', by: 1 }],
    think: { low: 0, high: ms(100) },
    patience: ms(100),
    repeat: true,
  };
  return {
    nodes: [...SERVERS.map((name) => raftServer(name, options)), raftClient('C', client)],
    network: {
      links: 'unordered',
      rules: [{ type: 'latency', latency: { shape: 'uniform', low: ms(1), high: ms(10) } }],
    },
    script: [],
    claims: safety(),
    ends: CONVERGED,
  };
}

const CLUSTER = cluster();
const stepper = standardStepper();
