/**
 * The five safety properties over many seeds, under message loss, duplication and reordering,
 * crashes and restarts, partitions, and clients with short timeouts. Random search finds most bugs.
 * The others have their own scenarios.
 */
import { describe, expect, it } from 'vitest';
import { uniformBelow, ratio } from '../../../sim-core/base/random/integers.ts';
import { keyedRng } from '../../../sim-core/base/random/rng.ts';
import { ms } from '../../../sim-core/base/time.ts';
import { standardStepper } from '../../../sim-core/kernel/parts/stepper.ts';
import { at, type ScriptedFault } from '../../../sim-core/kernel/schedule/script.ts';
import { crash, heal, restart } from '../../../sim-core/network/faults.ts';
import type { Network } from '../../../sim-core/network/rules.ts';
import { runCluster } from '../../../sim-core/run/run.ts';
import type { Cluster } from '../../../sim-core/lesson/scenario.ts';
import { safety } from './claims/claims.ts';
import { appliedTwice } from './claims/client-claims.ts';
import { aCommandCommits } from './claims/commit-claims.ts';
import { counter, raftClient, raftServer } from './index.ts';

const SERVERS = ['S1', 'S2', 'S3'];
const CLIENTS = ['A', 'B'];
const RUNS = 60;

/** Faults stop at this time, which leaves time to recover. */
const FAULTS_END = 1200;
const END = 2000;

describe('three servers', () => {
  it.each([
    ['lose, duplicate and reorder', harsh(), crashes],
    ['are partitioned', harsh(), partitions],
  ])('satisfy all five properties when they %s', (_, network, script) => {
    const stepper = standardStepper();
    for (let seed = 1; seed <= RUNS; seed++) {
      const built = cluster(network, script(seed));
      const spec = { scenario: '', variant: '', parameters: {}, seed, interventions: [] };
      const { verdicts } = runCluster(built, spec, { stepper });
      const wrong = verdicts.filter(({ outcome }) => outcome !== 'holds');
      expect(wrong, `seed ${seed}`).toEqual([]);
    }
  });
});

function cluster(network: Network, script: readonly ScriptedFault[]): Cluster {
  const options = {
    servers: SERVERS,
    electionTimeout: { low: ms(50), high: ms(100) },
    heartbeat: ms(20),
    machine: counter(),
  };
  const client = {
    servers: SERVERS,
    commands: [{ op: 'add', by: 1 }],
    think: { low: 0, high: ms(20) },
    patience: ms(60),
    repeat: true,
  };
  return {
    nodes: [
      ...SERVERS.map((name) => raftServer(name, options)),
      ...CLIENTS.map((name) => raftClient(name, client)),
    ],
    network,
    script,
    claims: [...safety(), appliedTwice(), aCommandCommits()],
    ends: ms(END),
  };
}

/** One message in ten is lost, one in ten duplicated, and one in ten delayed by up to 60 ms. */
function harsh(): Network {
  const chance = ratio(1, 10);
  return {
    links: 'unordered',
    rules: [
      { type: 'latency', latency: { shape: 'uniform', low: ms(1), high: ms(10) } },
      { type: 'loss', chance },
      { type: 'duplication', chance },
      { type: 'reordering', chance, by: { low: ms(10), high: ms(60) } },
    ],
  };
}

/** Every 200 ms a server crashes, and restarts before the next crash. */
function crashes(seed: number): readonly ScriptedFault[] {
  return moments().flatMap((moment, n) => {
    const victim = pickServer(seed, n);
    return [
      at(ms(moment), crash(victim)),
      at(ms(moment + 20 * randomInt(seed, n, 8)), restart(victim)),
    ];
  });
}

/** Every 200 ms a server is isolated for 100 ms. One time in three it also crashes meanwhile. */
function partitions(seed: number): readonly ScriptedFault[] {
  return moments().flatMap((moment, n) => {
    const node = pickServer(seed, n);
    const alone = { type: 'partition', wall: { type: 'isolate', node } } as const;
    const alsoCrashes = randomInt(seed, n, 3) === 1;
    return [
      at(ms(moment), alone),
      ...(alsoCrashes
        ? [at(ms(moment + 50), crash(node)), at(ms(moment + 120), restart(node))]
        : []),
      at(ms(moment + 100), heal()),
    ];
  });
}

function moments(): readonly number[] {
  return Array.from({ length: FAULTS_END / 200 }, (_, n) => 200 * n + 100);
}

function pickServer(seed: number, n: number): string {
  return SERVERS[uniformBelow(SERVERS.length, keyedRng(seed).u32('test', 'who', n))] ?? '';
}

/** Returns a random integer from 1 to `max`. */
function randomInt(seed: number, n: number, max: number): number {
  return 1 + uniformBelow(max, keyedRng(seed).u32('test', 'how', n));
}
