/** Property tests of runs, over random specs of every scenario. */
import { canEnumerate } from '../sim-core/explore/check-interleavings.ts';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Choices } from '../sim-core/base/choices.ts';
import { keyedRng } from '../sim-core/base/rng.ts';
import { ms } from '../sim-core/base/time.ts';
import { defineMachine, send } from '../sim-core/kernel/machine.ts';
import { defineNode, definePart, type NodeSpec } from '../sim-core/kernel/part.ts';
import { standardStepper } from '../sim-core/kernel/stepper.ts';
import { runWorld } from '../sim-core/kernel/run-world.ts';
import { BOUNDS } from '../sim-core/kernel/world.ts';
import { matchesLink, type LinkFilter, type Network } from '../sim-core/network/rules.ts';
import { buildCluster, run, runCluster } from '../sim-core/run/run.ts';
import type { Cluster, Scenario } from '../sim-core/lesson/scenario.ts';
import type { Intervention, RunSpec } from '../sim-core/spec/spec.ts';
import { lightCone, relation, type LightCone } from '../sim-core/trace/causality.ts';
import { isInTransit, type TraceEvent } from '../sim-core/trace/event.ts';
import { openTrace, type Trace } from '../sim-core/trace/trace.ts';
import { permuteNodes, withPermutedKeys } from '../sim-core/testing/permuted.ts';
import { runTwice } from '../sim-core/testing/twice.ts';
import { SCENARIOS } from './all.ts';

/** Number of random specs per lesson and property. */
const options = { numRuns: 2 };

/** Scenarios whose runs are short because they become quiescent. */
const SHORT = SCENARIOS.filter((scenario) =>
  scenario.lesson.variants.some(({ id }) => canEnumerate(scenario, id)),
);
const LONG = SCENARIOS.filter((scenario) => !SHORT.includes(scenario));

const messageCache = new Map<Scenario, readonly MessageRoute[]>();

/** Scenarios that send messages. Threads of one process share memory and send nothing. */
const WITH_MESSAGES = SHORT.filter((scenario) => listMessages(scenario).length > 0);

/** Scenarios without scripted faults, where a delayed message still arrives. */
const FAULT_FREE = WITH_MESSAGES.filter(({ lesson: { variants }, build }) =>
  variants.every(({ id }) => build(id, {}, {}).script.length === 0),
);

/** Scenarios in which the latency rule alone determines a message's time in flight. */
const LATENCY_ONLY = FAULT_FREE.filter(({ lesson: { variants }, build }) =>
  variants.every(({ id }) =>
    build(id, {}, {}).network.rules.every(({ type }) => type === 'latency'),
  ),
);

/**
 * Scenarios that ignore broken connections, so that a drop affects only the receiver. Dropping a
 * message breaks its connection. Other nodes are then affected if a part handles `link.down`, or
 * has several calls in flight with a handle each. They are also affected in scenarios that break
 * connections anyway, because clients give up early and retry behind the lost message.
 */
const IGNORES_LINK_DOWN = FAULT_FREE.filter(({ lesson: { variants }, build }) =>
  variants.every(({ id }) =>
    build(id, {}, {}).nodes.every(({ parts }) =>
      parts.every(({ machine, instances }) => !instances && !machine.events.includes('link.down')),
    ),
  ),
);

/**
 * Long scenarios without event-triggered faults. The effects of such a fault are not bounded by a
 * light cone.
 */
const UNTRIGGERED = LONG.filter(({ lesson: { id } }) =>
  ['raft/election', 'raft/leader-in-the-minority', 'raft/duplicate-command'].includes(id),
);

describe.each(SCENARIOS)('a run of $lesson.id', (tested) => {
  it('is identical for the same spec', () => {
    fc.assert(
      fc.property(specs(tested), ({ scenario, spec }) => void runTwice(scenario, spec)),
      options,
    );
  });

  it('does not depend on the declaration order of nodes, parts and keys', () => {
    fc.assert(
      fc.property(specs(tested), fc.nat(5), ({ scenario, spec }, rotation) => {
        const cluster = buildCluster(scenario, spec);
        const other = { ...cluster, nodes: permuteNodes(cluster.nodes, rotation) };
        const stepper = withPermutedKeys(standardStepper(), rotation);
        const [one, two] = [runTwice(scenario, spec), runCluster(other, spec, { stepper })];
        expect(two.fingerprint).toBe(one.fingerprint);
        expect(two.verdicts).toEqual(one.verdicts);
      }),
      options,
    );
  });
});

describe('a run', () => {
  it('differs for each seed', () => {
    const fingerprints = new Set(
      Array.from({ length: 200 }, (_, seed) => {
        const scenario = SCENARIOS[0]!;
        return run(scenario, createSpec(scenario, 'both-update', seed)).fingerprint;
      }),
    );
    expect(fingerprints.size).toBe(200);
  });
});

describe('shared-value', () => {
  it('produces the same run regardless of its claims', () => {
    const scenario = SCENARIOS.find(({ lesson }) => lesson.id === 'store/shared-value')!;
    for (let seed = 1; seed <= 50; seed++) {
      const mine = run(scenario, createSpec(scenario, 'mine', seed));
      const newest = run(scenario, createSpec(scenario, 'newest', seed));
      expect(newest.fingerprint).toBe(mine.fingerprint);
    }
  });
});

describe('overriding one draw', () => {
  it.each(LATENCY_ONLY)('moves that delivery and nothing before it: $lesson.id', (tested) => {
    fc.assert(
      fc.property(specs(tested), fc.nat(), ({ scenario, spec: drawn }, choice) => {
        const spec = { ...drawn, interventions: [] };
        const before = recordRun(scenario, spec);
        const { at, peer, node, type, n } = pick(listDeliveries(before), choice);
        const seeded = keyedRng(spec.seed);
        const latency = `latency ${peer}>${node}:${type} ${n}`;
        const rng: Choices = {
          u32: (...draw) => (draw.join(' ') === latency ? 0xffffffff : seeded.u32(...draw)),
        };
        const { trace } = runTwice(scenario, spec, { record: true, rng });
        const after = openTrace(trace!);
        const sent = (one: TraceEvent) => one.kind === 'send' && one.type === type && one.n === n;
        const from = (one: TraceEvent) => one.node === peer && one.peer === node;
        const moved = listEvents(after).find((one) => sent(one) && from(one))!;
        const landed = listDeliveries(after).find(({ cause }) => cause === moved.index)!;
        expect(landed.at - moved.at).toBe(getMaxLatency(scenario, spec, { from: peer, to: node }));
        const early = (one: TraceEvent) => one.at < at;
        expect(listEvents(after).filter(early)).toEqual(listEvents(before).filter(early));
      }),
      options,
    );
  });
});

/** Returns the maximum latency of a link. */
function getMaxLatency(scenario: Scenario, spec: RunSpec, link: Required<LinkFilter>): number {
  const { network } = buildCluster(scenario, spec);
  const rule = network.rules.find((one) => one.type === 'latency' && matchesLink(one, link));
  return rule?.type === 'latency' && rule.latency.shape === 'uniform' ? rule.latency.high : 0;
}

describe('dropping one message', () => {
  it.each([...IGNORES_LINK_DOWN, ...UNTRIGGERED])(
    'changes only its future cone: $lesson.id',
    (tested) => {
      fc.assert(
        fc.property(specs(tested), fc.nat(), ({ scenario, spec: drawn }, choice) => {
          // A duplicate would be in flight on the connection that the drop breaks, and be lost too.
          const single = drawn.interventions.filter((one) => one.do !== 'duplicate');
          const spec = { ...drawn, interventions: single };
          const before = recordRun(scenario, spec);
          const delivery = pick(listDeliveries(before), choice);
          const interventions = [...single, drop(delivery)];
          const after = recordRun(scenario, { ...spec, interventions });
          const cone = lightCone(before, delivery.index);
          const isReached = followsDivergence(before, after, delivery);
          const untouched = listEvents(before).filter(
            (event) =>
              ['past', 'concurrent'].includes(
                relation(before, cone, delivery.index, event.index),
              ) && !isReached(event),
          );
          const present = new Set(listEvents(after).map((event) => serializeEvent(after, event)));
          const missing = untouched.filter((event) => !present.has(serializeEvent(before, event)));
          expect(missing.map((event) => serializeEvent(before, event))).toEqual([]);
          expect(findUnexplained(before, after, cone, delivery)).toEqual([]);
        }),
        options,
      );
    },
  );
});

describe('adding a message of a new type that gets no reply', () => {
  it.each(WITH_MESSAGES)('changes no other delivery: $lesson.id', (tested) => {
    fc.assert(
      fc.property(specs(tested), ({ scenario, spec }) => {
        const cluster = withDatagrams(buildCluster(scenario, { ...spec, parameters: {} }));
        const plain = runDeliveries(cluster, keyedRng(spec.seed));
        const chatty = runDeliveries(withGossip(cluster), keyedRng(spec.seed));
        const others = chatty.filter(({ type }) => type !== 'gossip');
        expect(others.map(formatDelivery)).toEqual(plain.map(formatDelivery));
      }),
      options,
    );
  });
});

describe('the keyed RNG', () => {
  it('leaves more deliveries unchanged than a single stream does', () => {
    const rates = {
      'an added message': [rateAfterAdding(keyedRng), rateAfterAdding(singleStream)],
      'a dropped message': [rateAfterDropping(keyedRng), rateAfterDropping(singleStream)],
    };
    for (const [change, [keyed, stream]] of Object.entries(rates)) {
      process.stdout.write(
        `Deliveries unchanged by ${change}: keyed ${keyed}%, stream ${stream}%\n`,
      );
      expect(keyed).toBeGreaterThan(stream! + 20);
    }
    expect(rates['an added message'][0]).toBe(100);
  });
});

// Generates random run specs for a scenario.

function specs(scenario: Scenario) {
  const { id, variants, parameters } = scenario.lesson;
  const values = parameters.map(({ name, least, most }) =>
    fc.integer({ min: least, max: most }).map((value) => [name, value] as const),
  );
  const spec: fc.Arbitrary<RunSpec> = fc.record({
    scenario: fc.constant(id),
    variant: fc.constantFrom(...variants.map((variant) => variant.id)),
    parameters: fc.tuple(...values).map((pairs) => Object.fromEntries(pairs)),
    seed: fc.integer({ min: 0, max: 4294967295 }),
    interventions:
      listMessages(scenario).length === 0
        ? fc.constant([])
        : fc.array(edits(scenario), { maxLength: 3 }),
  });
  return spec.map((one) => ({ scenario, spec: one }));
}

/** Generates a user's edit to one of the scenario's messages. */
function edits(scenario: Scenario): fc.Arbitrary<Intervention> {
  return fc
    .record({
      message: fc.constantFrom(...listMessages(scenario)),
      n: fc.nat(1),
      by: fc.integer({ min: 1, max: 30_000 }),
      what: fc.constantFrom('drop', 'delay', 'duplicate'),
    })
    .map(({ message, n, by, what }): Intervention => {
      const named = { ...message, n, copy: 0 };
      return what === 'delay'
        ? { do: 'delay', by, ...named }
        : { do: what === 'drop' ? 'drop' : 'duplicate', ...named };
    });
}

type MessageRoute = Readonly<Record<'from' | 'to' | 'type', string>>;

/** Returns the sender, receiver and type of each message in the default run. */
function listMessages(scenario: Scenario): readonly MessageRoute[] {
  const known = messageCache.get(scenario);
  if (known) return known;
  const { variants, seed } = scenario.lesson;
  const sent = new Map<string, MessageRoute>();
  const event = ({ kind, node: from, peer: to, type }: TraceEvent) => {
    if (kind === 'send' && from !== to) sent.set(`${from}>${to} ${type}`, { from, to, type });
  };
  run(scenario, createSpec(scenario, variants[0]?.id ?? '', seed), { recorder: { event } });
  const found = [...sent.values()];
  messageCache.set(scenario, found);
  return found;
}

function createSpec(scenario: Scenario, variant: string, seed: number): RunSpec {
  return { scenario: scenario.lesson.id, variant, parameters: {}, seed, interventions: [] };
}

// Runs a spec and returns its trace.

function recordRun(scenario: Scenario, spec: RunSpec): Trace {
  return openTrace(runTwice(scenario, spec, { record: true }).trace!);
}

function listEvents(trace: Trace): TraceEvent[] {
  return Array.from({ length: trace.length }, (_, index) => trace.event(index));
}

/** Returns network deliveries. Messages between threads of a node are instant and never lost. */
function listDeliveries(trace: Trace): TraceEvent[] {
  return listEvents(trace).filter(({ kind, peer, node }) => kind === 'deliver' && peer !== node);
}

function pick<T>(things: readonly T[], choice: number): T {
  return things[choice % things.length]!;
}

function drop({ peer, node, type, n, copy }: TraceEvent): Intervention {
  return { do: 'drop', from: peer, to: node, type, n, copy };
}

/** Serializes an event and its cause without their indices. */
function serializeEvent(trace: Trace, event: TraceEvent): string {
  const { index: _index, cause, ...fields } = event;
  const { index: _other, cause: _its, ...why } = cause < 0 ? event : trace.event(cause);
  return JSON.stringify([fields, why]);
}

/** Returns the events of the second run that are not in the first. */
function findNewEvents(before: Trace, after: Trace): TraceEvent[] {
  const known = new Set(listEvents(before).map((event) => serializeEvent(before, event)));
  // Dropping a message breaks its connection, and both ends are notified.
  const isLink = ({ kind }: TraceEvent) => kind === 'linkDown' || kind === 'linkUp';
  return listEvents(after).filter(
    (event) => !known.has(serializeEvent(after, event)) && !isLink(event),
  );
}

/** Finds the receiver's first new event, such as a timeout that leads to a retry. */
function findDivergence(
  newEvents: readonly TraceEvent[],
  { node }: TraceEvent,
): TraceEvent | undefined {
  return newEvents.find((event) => event.node === node && !isInTransit(event.kind));
}

/**
 * Returns a predicate: true if an event of the first run follows the receiver's divergence in the
 * second.
 */
function followsDivergence(before: Trace, after: Trace, delivery: TraceEvent) {
  const divergence = findDivergence(findNewEvents(before, after), delivery);
  const reach = divergence ? lightCone(after, divergence.index).future : [];
  return ({ index, at }: TraceEvent): boolean => {
    const frontier = reach[before.lane(index)] ?? after.length;
    return frontier < after.length && at >= after.at(frontier);
  };
}

/**
 * Returns new events of the second run that the drop cannot have caused. They are neither past the
 * cone's frontier in the first run, nor in the future of the receiver's divergence in the second.
 */
function findUnexplained(
  before: Trace,
  after: Trace,
  cone: LightCone,
  delivery: TraceEvent,
): string[] {
  const newEvents = findNewEvents(before, after);
  const changed = findDivergence(newEvents, delivery);
  const later = changed ? lightCone(after, changed.index) : null;
  const isReached = ({ index }: TraceEvent): boolean =>
    later !== null &&
    ['self', 'future'].includes(relation(after, later, changed?.index ?? -1, index));
  const isAfterFrontier = ({ index, at }: TraceEvent): boolean => {
    const frontier = cone.future[after.lane(index)] ?? before.length;
    return frontier < before.length && at >= before.at(frontier);
  };
  const mayBeNew = (event: TraceEvent) => isAfterFrontier(event) || isReached(event);
  // An event of a message in flight is on the receiver's lane, and is new if the send is new.
  const isSentNew = ({ kind, cause }: TraceEvent) =>
    isInTransit(kind) && mayBeNew(after.event(cause));
  return newEvents
    .filter((event) => !mayBeNew(event) && !isSentNew(event))
    .map((event) => serializeEvent(after, event));
}

// Makes the cluster's links unordered.

function withDatagrams(cluster: Cluster): Cluster {
  const network: Network = { ...cluster.network, links: 'unordered' };
  return { ...cluster, network };
}

/** Adds gossip: messages that every node ignores. */
function withGossip(cluster: Cluster): Cluster {
  return { ...cluster, nodes: cluster.nodes.map((node) => addGossipPart(node, cluster.nodes)) };
}

function addGossipPart(node: NodeSpec, nodes: readonly NodeSpec[]): NodeSpec {
  const others = nodes.filter(({ name }) => name !== node.name);
  const builder = defineMachine<Record<string, never>, { type: 'gossip' }>()('chat');
  const machine = builder.createMachine({
    id: 'gossip',
    context: {},
    initial: 'chatting',
    states: {
      chatting: {
        after: {
          chat: {
            target: 'chatting',
            reenter: true,
            actions: send(() =>
              others.map(({ name }) => ({ to: `${name}/gossip`, type: 'gossip' })),
            ),
          },
        },
      },
    },
  });
  const timers = { chat: { low: ms(3), high: ms(9) } };
  const part = definePart({ name: 'gossip', machine, timers, durable: [] });
  return defineNode(node.name, node.group, [...node.parts, part]);
}

/** Returns every delivery in the first 300 ms of a run. */
function runDeliveries(
  cluster: Cluster,
  choices: Choices,
  interventions: readonly Intervention[] = [],
): TraceEvent[] {
  const deliveries: TraceEvent[] = [];
  runWorld({
    nodes: cluster.nodes,
    network: cluster.network,
    script: [],
    interventions,
    bounds: { ...BOUNDS, time: ms(300) },
    choices,
    stepper: standardStepper(),
    recorder: {
      event(event) {
        if (event.kind === 'deliver') deliveries.push(event);
      },
    },
  });
  return deliveries;
}

function formatDelivery({ at, peer, node, type, n }: TraceEvent): string {
  return `${at} ${peer}>${node} ${type} ${n}`;
}

/** Returns the percentage of deliveries that added gossip leaves unchanged, over 50 seeds. */
function rateAfterAdding(rng: (seed: number) => Choices): number {
  return computeUnchangedRate((cluster, seed) => ({
    before: runDeliveries(cluster, rng(seed)),
    after: runDeliveries(withGossip(cluster), rng(seed)),
  }));
}

/** Returns the percentage of other deliveries that one drop leaves unchanged, over 50 seeds. */
function rateAfterDropping(rng: (seed: number) => Choices): number {
  return computeUnchangedRate((cluster, seed) => {
    const before = runDeliveries(cluster, rng(seed));
    const dropped = pick(before, seed);
    const rest = before.filter((delivery) => delivery !== dropped);
    return { before: rest, after: runDeliveries(cluster, rng(seed), [drop(dropped)]) };
  });
}

interface RunPair {
  readonly before: readonly TraceEvent[];
  readonly after: readonly TraceEvent[];
}

function computeUnchangedRate(runPair: (cluster: Cluster, seed: number) => RunPair): number {
  const cluster = withDatagrams(
    buildCluster(SCENARIOS[0]!, { variant: 'both-update', parameters: {} }),
  );
  let all = 0;
  let same = 0;
  for (let seed = 1; seed <= 50; seed++) {
    const { before, after } = runPair(cluster, seed);
    const present = new Set(after.map(formatDelivery));
    all += before.length;
    same += before.filter((delivery) => present.has(formatDelivery(delivery))).length;
  }
  return Math.round((100 * same) / all);
}

/** A single random stream, as in most simulators: each caller gets the next number. */
function singleStream(seed: number): Choices {
  const rng = keyedRng(seed);
  let drawn = 0;
  return { u32: () => rng.u32('stream', 'one', drawn++) };
}
