/**
 * Property tests of a hive over random runs. After any faults the hive converges, with every node
 * in its ring position and every entry on its owner. Clients cannot distinguish the hive from a
 * single server as long as it only grows, or has replicas and loses only one node.
 */
import { describe, expect, it } from 'vitest';
import { ms } from '../../../sim-core/base/time.ts';
import type { NodeReading } from '../../../sim-core/kernel/events/recorder.ts';
import { standardStepper, type Stepper } from '../../../sim-core/kernel/parts/stepper.ts';
import { runCluster } from '../../../sim-core/run/run.ts';
import { openTrace } from '../../../sim-core/trace/trace.ts';
import {
  oneSuccessfulPutPerAlias,
  sessionGuaranteesHold,
  storeIsLinearizable,
} from './claims/claims.ts';
import type { Versions } from './nodes/hive-messages.ts';
import type { Migration } from './nodes/hive.ts';
import { neverTwoSuccessfulPuts } from './claims/hive-claims.ts';
import { findInconsistencies } from './testing/convergence.ts';
import { CONTENTS, buildRandomHive, type RandomHiveConfig } from './testing/random-hive.ts';

const RUNS = 10;

const rejecting = { migration: 'join, refuse, pull' } as const;
const handover = { migration: 'copy, hand over, join' } as const;

describe(`in ${RUNS} random runs, a hive converges after`, () => {
  it.each<[string, Omit<RandomHiveConfig, 'seed'>]>([
    ['nodes join', { options: {} }],
    ['nodes copy their entries and join', { options: handover }],
    ['a node leaves', { options: { replication: 2 }, faults: 'one leaves' }],
    ['a node crashes, with three copies', withFaults(3, 'one crash')],
    ['a node crashes, with four copies', withFaults(4, 'one crash')],
    ['nodes crash and restart', { options: {}, faults: 'crashes' }],
    ['nodes with replicas crash and restart', withFaults(3, 'crashes')],
    ['partitions, with two copies', withFaults(2, 'partitions')],
    ['partitions, with three copies', withFaults(3, 'partitions')],
  ])('%s', (_, config) => {
    const stepper = standardStepper();
    for (let seed = 1; seed <= RUNS; seed++) expectConverged({ ...config, seed }, stepper);
  });
});

it('converges after four nodes join that could all wait for each other', () => {
  const joins = { low: ms(100), high: ms(110) };
  expectConverged({ seed: 22, options: rejecting, newcomers: 4, joins }, standardStepper());
});

function expectConverged(config: RandomHiveConfig, stepper: Stepper): void {
  const { trace } = runCluster(buildRandomHive(config, []), createSpec(config.seed), {
    record: true,
    stepper,
  });
  expect(trace && findInconsistencies(openTrace(trace)), `seed ${config.seed}`).toEqual([]);
}

function withFaults(
  replication: number,
  faults: RandomHiveConfig['faults'] & string,
): Omit<RandomHiveConfig, 'seed'> {
  return { options: { replication }, faults };
}

// "A node will not remove an entry until the peer has fully acknowledged the migration."
describe('no entry leaves a node before another has it on disk', () => {
  it.each<[Migration, boolean]>([
    ['join, then pull', true],
    ['join, refuse, pull', true],
    ['copy, hand over, join', true],
    // This mode treats a stale copy as good enough.
    ['copy, then join', false],
  ])('%s: %s', (migration, isSafe) => {
    const disks = watchDisks();
    for (let seed = 1; seed <= RUNS; seed++) {
      runCluster(buildRandomHive({ seed, options: { migration } }, []), createSpec(seed), {
        recorder: disks,
      });
      disks.clear();
    }
    expect(disks.left()).toBeGreaterThan(RUNS);
    expect(disks.lost.length === 0, disks.lost[0]).toBe(isSafe);
  });
});

/** Tracks every node's entry versions at each step. */
function watchDisks() {
  const lost: string[] = [];
  const known = new Map<string, Versions>();
  const disks = new Map<string, Versions>();
  let left = 0;

  function settled(_step: number, { name, parts }: NodeReading): void {
    const store = parts.find((part) => part.name === 'store' && 'owns' in part.context);
    if (!store) return;
    const now = store.context['versions'] as Versions;
    for (const [alias, version] of Object.entries(known.get(name) ?? {})) {
      if (Object.hasOwn(now, alias)) continue;
      left++;
      const others = [...disks].filter(([node]) => node !== name);
      const isSafe = others.some(([, disk]) => version <= (disk[alias] ?? 0));
      if (!isSafe) lost.push(`${name} deleted ${alias}, and no other node has it`);
    }
    known.set(name, now);
    disks.set(name, (store.durable as { versions: Versions } | null)?.versions ?? now);
  }
  function clear(): void {
    known.clear();
    disks.clear();
  }
  return { event: () => undefined, settled, clear, lost, left: () => left };
}

const oneCrash = { faults: 'one crash', founders: 4, newcomers: 0 } as const;

describe('clients cannot distinguish a hive from a single server', () => {
  it.each<[string, Omit<RandomHiveConfig, 'seed'>]>([
    ['it grows and new nodes reject calls until they have their entries', { options: rejecting }],
    ['it grows and new nodes get a handover', { options: handover }],
    ['it grows and has replicas', { options: { ...handover, replication: 3 } }],
    ['a node crashes, with two copies', { options: { replication: 2 }, ...oneCrash }],
    ['a node crashes, with four copies', { options: { replication: 4 }, ...oneCrash }],
  ])('while %s', (_, config) => {
    expect(findViolations(config)).toEqual({});
  });

  it.each<[string, Omit<RandomHiveConfig, 'seed'>]>([
    ['new nodes join before they have their entries', { options: {} }],
    [
      'new nodes copy their entries and miss later changes',
      { options: { migration: 'copy, then join' } },
    ],
    ['a node crashes and there are no replicas', { options: {}, ...oneCrash }],
  ])('but not if %s', (_, config) => {
    expect(findViolations(config)).toHaveProperty('store-is-linearizable');
  });
});

/** Returns the first failing seed of each claim. */
function findViolations(config: Omit<RandomHiveConfig, 'seed'>): Record<string, string> {
  const claims = [
    storeIsLinearizable(CONTENTS),
    sessionGuaranteesHold(),
    oneSuccessfulPutPerAlias(),
    neverTwoSuccessfulPuts(CONTENTS),
  ];
  const stepper = standardStepper();
  const found: Record<string, string> = {};
  for (let seed = 1; seed <= RUNS; seed++) {
    const { verdicts } = runCluster(
      buildRandomHive({ ...config, seed }, claims),
      createSpec(seed),
      { stepper },
    );
    for (const { claim, outcome, sentence } of verdicts) {
      if (outcome !== 'holds') found[claim] ??= `seed ${seed}: ${sentence}`;
    }
  }
  return found;
}

function createSpec(seed: number) {
  return { scenario: '', variant: '', parameters: {}, seed, interventions: [] };
}
