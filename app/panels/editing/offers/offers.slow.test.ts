/**
 * Tests that the edits cover every intervention that the engine accepts, and none that it rejects.
 */
import { expect, it } from 'vitest';
import type { Fault, Intervention, Rule } from '../../../../sim-core/spec/spec.ts';
import { FAULTS } from '../../../../sim-core/trace/faults/descriptors.ts';
import { SCENARIOS } from '../../../../scenarios/all.ts';
import { prepareRun } from '../../../../sim-core/run/prepare.ts';
import { SAMPLE, sampleEditedRun, sampleRun } from '../../../testing/sample-run.ts';
import { withIntervention } from './interventions.ts';
import { findEdit, flattenEdits, getLocalEditGroups, getEditGroups } from './offers.ts';
import { resolveTarget, type EditTarget } from './edit-context.ts';
import { getMenuEdits } from './menu-edits.ts';
import type { OpenRun } from '../../../model/run/open-run.ts';

const store = sampleRun();
const raft = sampleRun({ scenario: 'raft/replication', variant: 'after-all', seed: 3 });
const healed = withFaults(store, [
  { type: 'crash', node: 'server' },
  { type: 'partition', wall: { type: 'isolate', node: 'A' } },
  { type: 'clog', to: 'B' },
]);
const paused = withFaults(store, [{ type: 'pause', node: 'A' }]);

const interventions = [store, raft, healed, paused]
  .flatMap((run) => everyTarget(run).flatMap((target) => flattenEdits(getEditGroups(run, target))))
  .flatMap(({ interventions }) => interventions);
const faults = interventions.flatMap((one) => ('fault' in one ? [one.fault] : []));
const partitions = faults.flatMap((fault) => (fault.type === 'partition' ? [fault.wall] : []));

/** Only the live screen offers these. */
type LiveOnly = 'command' | 'dropAt' | 'hold' | 'release';

it('has an edit for every kind of intervention', () => {
  const kinds: Record<Exclude<Intervention['do'], LiveOnly | 'steps'>, true> = {
    drop: true,
    delay: true,
    duplicate: true,
    deliver: true,
    last: true,
    loseReplies: true,
    hurry: true,
    collide: true,
    fault: true,
    when: true,
    crashAfter: true,
    swarm: true,
  };
  expect(uniqueSorted(interventions.map((one) => one.do))).toEqual(Object.keys(kinds).sort());
});

it('has an edit for every kind of fault', () => {
  const { command: _, ...kinds } = FAULTS;
  expect(uniqueSorted(faults.map(({ type }) => type))).toEqual(Object.keys(kinds).sort());
});

it('has an edit for every partition shape, fixed or random', () => {
  const shapes = partitions.map((partition) =>
    partition.type === 'drawn' ? `drawn ${partition.shape}` : partition.type,
  );
  expect(uniqueSorted(shapes)).toEqual([
    'bridge',
    'drawn bridge',
    'drawn halves',
    'drawn isolate',
    'drawn majorityRing',
    'drawn reaches',
    'groups',
    'isolate',
    'majorityRing',
    'oneWay',
  ]);
});

it('has an edit for every network rule', () => {
  const kinds: Record<Rule['type'], true> = {
    latency: true,
    offset: true,
    loss: true,
    duplication: true,
    reordering: true,
    bandwidth: true,
    capacity: true,
    connection: true,
  };
  const rules = faults.flatMap((fault) => (fault.type === 'weather' ? fault.rules : []));
  expect(uniqueSorted(rules.map(({ type }) => type))).toEqual(Object.keys(kinds).sort());
});

it.each([
  ['a message', { on: 'event', event: findFirst(store, 'send') }],
  ['a node', { on: 'lane', lane: 0, at: 20_000 }],
  ['a gap', { on: 'gap', lanes: [0, 1], at: 20_000 }],
] as const)('offers no edit on %s that the engine rejects', (_what, target) => {
  for (const { title, interventions: make } of flattenEdits(getLocalEditGroups(store, target))) {
    const interventions = make.reduce(withIntervention, []);
    expect(prepareRun(SCENARIOS, { ...SAMPLE, interventions }), title).toMatchObject({ ok: true });
  }
});

it('applies an edit after its event, so earlier events do not change', () => {
  const event = findFirst(store, 'deliver');
  const { at } = resolveTarget(store, { on: 'event', event });
  expect(at).toBe(store.trace.at(event) + 1);
  const crash = findEdit(store, { on: 'event', event }, 'crash')!;
  const { trace } = sampleRun({ interventions: crash.interventions });
  for (let before = 0; before <= event; before++) {
    expect(trace.event(before)).toEqual(store.trace.event(before));
  }
  expect(trace.kind(findFirst({ trace }, 'crash'))).toBe('crash');
});

it('offers to restart a crashed node and to resume a paused one', () => {
  const { trace } = healed;
  const down = { on: 'lane', lane: findLane(healed, 'server'), at: trace.ends } as const;
  const [restart, emptied, ...others] = getLocalEditGroups(healed, down)[0]!.sections[0]!;
  expect(restart!.title).toMatch(/^server restarts at /);
  expect(emptied!.title).toMatch(/^server restarts with an empty disk at /);
  expect(others).toEqual([]);
  const pausedLane = { on: 'lane', lane: findLane(paused, 'A'), at: paused.trace.ends } as const;
  const ids = getLocalEditGroups(paused, pausedLane)[0]!.sections[0]!.map(({ id }) => id);
  expect(ids).toContain('resume');
  expect(ids).not.toContain('pause');
});

it('delivers a message now if it is in flight, else as soon as it is sent', () => {
  const span = raft.spans.messages.find(({ fate }) => fate === 'delivered')!;
  const sent = raft.trace.at(span.sent);
  const ends = raft.trace.at(span.until);
  const deliver = (now: number) =>
    findEdit(raft, { on: 'event', event: span.sent, now }, 'deliver')!;
  expect(deliver(ends - 1).interventions[0]).toMatchObject({ at: ends - 1 });
  expect(deliver(ends - 1).short).toMatch(/^Deliver now/);
  expect(deliver(ends).interventions[0]).toMatchObject({ at: sent + 1 });
  expect(deliver(ends).short).toMatch(/^Deliver as soon as it is sent/);
});

it('applies a network edit to the whole run once the run has gone quiet', () => {
  const atEnd = { on: 'network', at: store.trace.ends } as const;
  const [network] = getEditGroups(store, atEnd);
  expect(network!.name).toBe('The whole network, from the start');
  const hold = flattenEdits([network!]).find(({ id }) => id === 'clog')!;
  expect(hold.interventions).toMatchObject([{ at: 0 }]);
  const { fingerprint, notApplied } = sampleRun({ interventions: hold.interventions });
  expect(notApplied).toEqual([]);
  expect(fingerprint).not.toBe(store.fingerprint);
});

it.each([
  ['dropped replies', store, ['loseReplies']],
  [
    'dropped replies and, if messages can be reordered, deliver last',
    raft,
    ['loseReplies', 'last'],
  ],
])('offers targeted faults that change the run at any time: %s', (_, run, ids) => {
  for (const at of [0, Math.floor(run.trace.ends / 3), run.trace.ends]) {
    const offers = getEditGroups(run, { on: 'network', at });
    const intents = flattenEdits(offers.filter(({ name }) => name.startsWith('Targeted faults')));
    // No message arrives after the end, so none can be named to arrive last.
    const wanted = ids.filter((id) => id !== 'last' || at < run.trace.ends);
    expect(intents.map(({ id }) => id)).toEqual(expect.arrayContaining(wanted));
    for (const { id, title, interventions } of intents) {
      if (id === 'collide') continue;
      const { fingerprint, spec } = sampleEditedRun(run, interventions);
      const unedited = sampleRun({ ...spec, interventions: [] });
      expect(fingerprint, `${title}, at ${at}`).not.toBe(unedited.fingerprint);
    }
  }
});

it('partitions the lanes above a gap from those below, in display order', () => {
  const target = { on: 'gap', lanes: [2, 0], at: 1000 } as const;
  const [partition] = findEdit(store, target, 'partition', [2, 0, 1])!.interventions;
  const names = store.trace.nodes.map(({ name }) => name);
  const groups = [[names[2]], [names[0], names[1]]];
  expect(partition).toMatchObject({ fault: { wall: { type: 'groups', groups } } });
});

it('starts a menu with the few most useful edits of a message, a node or a gap', () => {
  const listIds = (run: OpenRun, target: EditTarget) => {
    const order = run.trace.nodes.map((_node, lane) => lane);
    return getMenuEdits(run, target, order).common.map(({ id }) => id);
  };
  const message = { on: 'event', event: findFirst(store, 'send') } as const;
  expect(listIds(store, message)).toEqual(['drop', 'delay', 'duplicate']);
  const follower = { on: 'lane', lane: 2, at: 10_000 } as const;
  expect(listIds(raft, follower)).toEqual(['crash', 'pause', 'hurry', 'isolate', 'partition']);
  const crashed = { on: 'lane', lane: 1, at: healed.trace.ends - 1 } as const;
  expect(listIds(healed, crashed)).toEqual(['restart', 'isolate', 'partition', 'heal']);
  expect(listIds(store, { on: 'gap', lanes: [0, 1], at: 10_000 })[0]).toBe('partition');
});

it('offers every edit of a gap and of the network in the menu of the lane above', () => {
  const order = [2, 0, 1];
  const at = 1000;
  const { groups } = getMenuEdits(store, { on: 'lane', lane: 0, at }, order);
  const ofGap = getEditGroups(store, { on: 'gap', lanes: [0, 1], at }, order);
  expect(groups).toEqual(expect.arrayContaining(ofGap.filter(({ about }) => about !== 'node')));
});

function everyTarget({ trace }: OpenRun): EditTarget[] {
  const middle = Math.floor(trace.ends / 2);
  const lanes = trace.nodes.map((_node, lane) => lane);
  // Takes the first two events of each kind.
  const kinds = new Map<string, number>();
  const events = Array.from({ length: trace.length }, (_none, event) => event).filter((event) => {
    const count = kinds.get(trace.kind(event)) ?? 0;
    kinds.set(trace.kind(event), count + 1);
    return count < 2;
  });
  return [
    ...events.map((event) => ({ on: 'event', event }) as const),
    ...lanes.map((lane) => ({ on: 'lane', lane, at: middle }) as const),
    { on: 'gap', lanes: [0, 1], at: middle },
    { on: 'network', at: middle },
    { on: 'network', at: trace.ends },
  ];
}

function withFaults({ trace }: OpenRun, faults: readonly Fault[]): OpenRun {
  const at = Math.floor(trace.ends / 3);
  return sampleRun({ interventions: faults.map((fault) => ({ do: 'fault', at, fault })) });
}

function findFirst({ trace }: Pick<OpenRun, 'trace'>, kind: string): number {
  for (let event = 0; event < trace.length; event++) if (trace.kind(event) === kind) return event;
  throw new Error(`no ${kind}`);
}

function findLane({ trace }: OpenRun, node: string): number {
  return trace.nodes.findIndex(({ name }) => name === node);
}

function uniqueSorted(names: readonly string[]): readonly string[] {
  return [...new Set(names)].sort();
}

it('acts on a node at the end of a run, which then goes on', () => {
  const run = sampleRun({ scenario: 'raft/leader-in-the-minority', variant: 'keeps-on', seed: 1 });
  const { ends } = run.trace;
  const target = { on: 'lane', lane: findLane(run, 'S3'), at: ends } as const;
  const { interventions } = findEdit(run, target, 'crash')!;
  expect(interventions).toMatchObject([{ at: ends + 1 }]);
  const edited = sampleEditedRun(run, interventions);
  const texts = edited.beats.map(({ text }) => text);
  expect(texts).toContain('You crash S3, the leader in term 2.');
  expect(texts.join()).toMatch(/leader in term 3/);
  expect(resolveTarget(run, { on: 'network', at: ends }).at).toBe(ends + 1);
});
