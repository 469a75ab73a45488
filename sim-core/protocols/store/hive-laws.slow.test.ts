/**
 * Property tests of a hive over random runs. After any faults it converges, with every node in its
 * ring position and every entry on its owner. While it only grows, or has replicas and loses one
 * node, clients cannot distinguish it from a single server.
 */
import { describe, expect, it } from 'vitest';
import { ms } from '../../base/time.ts';
import type { NodeReading } from '../../kernel/recorder.ts';
import { standardStepper, type Stepper } from '../../kernel/stepper.ts';
import { runBuilt } from '../../run/run.ts';
import { openTrace } from '../../trace/trace.ts';
import { oneSuccessfulPutPerAlias, sessionsAreKept, storeIsLinearizable } from './claims.ts';
import type { Versions } from './hive-messages.ts';
import type { Migration } from './hive.ts';
import { neverTwoSuccessfulPuts } from './hive-claims.ts';
import { disorder } from './testing/disorder.ts';
import { CONTENTS, liveOn, type Life } from './testing/hive-life.ts';

const RUNS = 10;

const refuses = { migration: 'join, refuse, pull' } as const;
const handsOver = { migration: 'copy, hand over, join' } as const;

describe(`in ${RUNS} random runs, a hive converges after`, () => {
  it.each<[string, Omit<Life, 'seed'>]>([
    ['nodes join', { options: {} }],
    ['nodes copy their entries and join', { options: handsOver }],
    ['a node leaves', { options: { replication: 2 }, faults: 'one leaves' }],
    ['a node crashes, with three copies', of(3, 'one death')],
    ['a node crashes, with four copies', of(4, 'one death')],
    ['nodes crash and restart', { options: {}, faults: 'deaths' }],
    ['nodes with replicas crash and restart', of(3, 'deaths')],
    ['partitions, with two copies', of(2, 'walls')],
    ['partitions, with three copies', of(3, 'walls')],
  ])('%s', (_, life) => {
    const stepper = standardStepper();
    for (let seed = 1; seed <= RUNS; seed++) expectOrder({ ...life, seed }, stepper);
  });
});

it('converges after four nodes join that could all wait for each other', () => {
  const joins = { low: ms(100), high: ms(110) };
  expectOrder({ seed: 22, options: refuses, newcomers: 4, joins }, standardStepper());
});

function expectOrder(life: Life, stepper: Stepper): void {
  const { trace } = runBuilt(liveOn(life, []), specOf(life.seed), { record: true, stepper });
  expect(trace && disorder(openTrace(trace)), `seed ${life.seed}`).toEqual([]);
}

function of(replication: number, faults: Life['faults'] & string): Omit<Life, 'seed'> {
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
      runBuilt(liveOn({ seed, options: { migration } }, []), specOf(seed), { recorder: disks });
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

const oneDeath = { faults: 'one death', founders: 4, newcomers: 0 } as const;

describe('clients cannot distinguish a hive from a single server', () => {
  it.each<[string, Omit<Life, 'seed'>]>([
    ['it grows and new nodes reject calls until they have their entries', { options: refuses }],
    ['it grows and new nodes get a handover', { options: handsOver }],
    ['it grows and has replicas', { options: { ...handsOver, replication: 3 } }],
    ['a node crashes, with two copies', { options: { replication: 2 }, ...oneDeath }],
    ['a node crashes, with four copies', { options: { replication: 4 }, ...oneDeath }],
  ])('while %s', (_, life) => {
    expect(judgeLives(life)).toEqual({});
  });

  it.each<[string, Omit<Life, 'seed'>]>([
    ['new nodes join before they have their entries', { options: {} }],
    [
      'new nodes copy their entries and miss later changes',
      { options: { migration: 'copy, then join' } },
    ],
    ['a node crashes and there are no replicas', { options: {}, ...oneDeath }],
  ])('but not if %s', (_, life) => {
    expect(judgeLives(life)).toHaveProperty('store-is-linearizable');
  });
});

/** Returns the first failing seed of each claim. */
function judgeLives(life: Omit<Life, 'seed'>): Record<string, string> {
  const claims = [
    storeIsLinearizable(CONTENTS),
    sessionsAreKept(),
    oneSuccessfulPutPerAlias(),
    neverTwoSuccessfulPuts(CONTENTS),
  ];
  const stepper = standardStepper();
  const found: Record<string, string> = {};
  for (let seed = 1; seed <= RUNS; seed++) {
    const { verdicts } = runBuilt(liveOn({ ...life, seed }, claims), specOf(seed), { stepper });
    for (const { claim, outcome, sentence } of verdicts) {
      if (outcome !== 'holds') found[claim] ??= `seed ${seed}: ${sentence}`;
    }
  }
  return found;
}

function specOf(seed: number) {
  return { scenario: '', variant: '', parameters: {}, seed, interventions: [] };
}
