/** Property tests of runs, over random specs of every scenario. */
import { hasFewOrders } from '../sim-core/explore/every-order.ts';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Choices } from '../sim-core/base/choices.ts';
import { keyedLuck } from '../sim-core/base/luck.ts';
import { ms } from '../sim-core/base/time.ts';
import { chartOf, send } from '../sim-core/kernel/chart.ts';
import { defineNode, definePart, type NodeSpec } from '../sim-core/kernel/part.ts';
import { standardStepper } from '../sim-core/kernel/stepper.ts';
import { runWorld } from '../sim-core/kernel/run-world.ts';
import { BOUNDS } from '../sim-core/kernel/world.ts';
import { concerns, type Between, type Network } from '../sim-core/network/rules.ts';
import { builtOf, run, runBuilt } from '../sim-core/run/run.ts';
import type { Built, Scenario } from '../sim-core/run/scenario.ts';
import type { Intervention, RunSpec } from '../sim-core/run/spec.ts';
import { lightCone, relation, type LightCone } from '../sim-core/trace/causality.ts';
import { isInTransit, type TraceEvent } from '../sim-core/trace/event.ts';
import { openTrace, type Trace } from '../sim-core/trace/trace.ts';
import { permutedNodes, withPermutedKeys } from '../sim-core/testing/permuted.ts';
import { runTwice } from '../sim-core/testing/twice.ts';
import { SCENARIOS } from './all.ts';

/** Number of random specs per lesson and property. */
const options = { numRuns: 2 };

/** Scenarios whose runs are short because they become quiescent. */
const SHORT = SCENARIOS.filter((scenario) =>
  scenario.lesson.variants.some(({ id }) => hasFewOrders(scenario, id)),
);
const LONG = SCENARIOS.filter((scenario) => !SHORT.includes(scenario));

const sentIn = new Map<Scenario, readonly Sent[]>();

/** Scenarios that send messages. Threads of one process share memory and send nothing. */
const SPEAKING = SHORT.filter((scenario) => messagesOf(scenario).length > 0);

/** Scenarios without scripted faults, where a delayed message still arrives. */
const QUIET = SPEAKING.filter(({ lesson: { variants }, build }) =>
  variants.every(({ id }) => build(id, {}, {}).script.length === 0),
);

/** Scenarios in which the latency rule alone determines a message's time in flight. */
const EVEN = QUIET.filter(({ lesson: { variants }, build }) =>
  variants.every(({ id }) =>
    build(id, {}, {}).network.rules.every(({ type }) => type === 'latency'),
  ),
);

/**
 * Scenarios that ignore broken connections. Dropping a message breaks its connection. That affects
 * more than the receiver if a part handles `link.down`, or has several calls in flight with a
 * handle each. The same applies where connections break anyway: clients give up early, and retry
 * behind the lost message.
 */
const HEEDLESS = QUIET.filter(({ lesson: { variants }, build }) =>
  variants.every(({ id }) =>
    build(id, {}, {}).nodes.every(({ parts }) =>
      parts.every(({ machine, instances }) => !instances && !machine.events.includes('link.down')),
    ),
  ),
);

/** Long scenarios without event-triggered faults, whose effects no light cone bounds. */
const STEADY = LONG.filter(({ lesson: { id } }) =>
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
      fc.property(specs(tested), fc.nat(5), ({ scenario, spec }, turn) => {
        const built = builtOf(scenario, spec);
        const other = { ...built, nodes: permutedNodes(built.nodes, turn) };
        const stepper = withPermutedKeys(standardStepper(), turn);
        const [one, two] = [runTwice(scenario, spec), runBuilt(other, spec, { stepper })];
        expect(two.fingerprint).toBe(one.fingerprint);
        expect(two.verdicts).toEqual(one.verdicts);
      }),
      options,
    );
  });
});

describe('a run', () => {
  it('differs for each seed', () => {
    const prints = new Set(
      Array.from({ length: 200 }, (_, seed) => {
        const scenario = SCENARIOS[0]!;
        return run(scenario, specOf(scenario, 'both-update', seed)).fingerprint;
      }),
    );
    expect(prints.size).toBe(200);
  });
});

describe('shared-value', () => {
  it('produces the same run regardless of its claims', () => {
    const scenario = SCENARIOS.find(({ lesson }) => lesson.id === 'store/shared-value')!;
    for (let seed = 1; seed <= 50; seed++) {
      const mine = run(scenario, specOf(scenario, 'mine', seed));
      const newest = run(scenario, specOf(scenario, 'newest', seed));
      expect(newest.fingerprint).toBe(mine.fingerprint);
    }
  });
});

describe('overriding one draw', () => {
  it.each(EVEN)('moves that delivery and nothing before it: $lesson.id', (tested) => {
    fc.assert(
      fc.property(specs(tested), fc.nat(), ({ scenario, spec: drawn }, choice) => {
        const spec = { ...drawn, interventions: [] };
        const before = traceOf(scenario, spec);
        const { at, peer, node, type, n } = pick(deliveriesOf(before), choice);
        const usual = keyedLuck(spec.seed);
        const latency = `latency ${peer}>${node}:${type} ${n}`;
        const luck: Choices = {
          u32: (...draw) => (draw.join(' ') === latency ? 0xffffffff : usual.u32(...draw)),
        };
        const { trace } = runTwice(scenario, spec, { record: true, rng: luck });
        const after = openTrace(trace!);
        const sent = (one: TraceEvent) => one.kind === 'send' && one.type === type && one.n === n;
        const from = (one: TraceEvent) => one.node === peer && one.peer === node;
        const moved = eventsOf(after).find((one) => sent(one) && from(one))!;
        const landed = deliveriesOf(after).find(({ cause }) => cause === moved.index)!;
        expect(landed.at - moved.at).toBe(slowest(scenario, spec, { from: peer, to: node }));
        const early = (one: TraceEvent) => one.at < at;
        expect(eventsOf(after).filter(early)).toEqual(eventsOf(before).filter(early));
      }),
      options,
    );
  });
});

/** Returns the maximum latency of a link. */
function slowest(scenario: Scenario, spec: RunSpec, link: Required<Between>): number {
  const { network } = builtOf(scenario, spec);
  const rule = network.rules.find((one) => one.type === 'latency' && concerns(one, link));
  return rule?.type === 'latency' && rule.latency.shape === 'uniform' ? rule.latency.high : 0;
}

describe('dropping one message', () => {
  it.each([...HEEDLESS, ...STEADY])('changes only its future cone: $lesson.id', (tested) => {
    fc.assert(
      fc.property(specs(tested), fc.nat(), ({ scenario, spec: drawn }, choice) => {
        // A duplicate would be in flight on the connection that the drop breaks, and be lost too.
        const single = drawn.interventions.filter((one) => one.do !== 'duplicate');
        const spec = { ...drawn, interventions: single };
        const before = traceOf(scenario, spec);
        const delivery = pick(deliveriesOf(before), choice);
        const interventions = [...single, drop(delivery)];
        const after = traceOf(scenario, { ...spec, interventions });
        const cone = lightCone(before, delivery.index);
        const isReached = reachedByTurn(before, after, delivery);
        const untouched = eventsOf(before).filter(
          (event) =>
            ['past', 'concurrent'].includes(relation(before, cone, delivery.index, event.index)) &&
            !isReached(event),
        );
        const there = new Set(eventsOf(after).map((event) => wordsOf(after, event)));
        const missing = untouched.filter((event) => !there.has(wordsOf(before, event)));
        expect(missing.map((event) => wordsOf(before, event))).toEqual([]);
        expect(newcomers(before, after, cone, delivery)).toEqual([]);
      }),
      options,
    );
  });
});

describe('adding a message of a new type that gets no reply', () => {
  it.each(SPEAKING)('changes no other delivery: $lesson.id', (tested) => {
    fc.assert(
      fc.property(specs(tested), ({ scenario, spec }) => {
        const built = datagrams(builtOf(scenario, { ...spec, parameters: {} }));
        const plain = deliveriesUnder(built, keyedLuck(spec.seed));
        const chatty = deliveriesUnder(withGossip(built), keyedLuck(spec.seed));
        const others = chatty.filter(({ type }) => type !== 'gossip');
        expect(others.map(lineOf)).toEqual(plain.map(lineOf));
      }),
      options,
    );
  });
});

describe('the keyed RNG', () => {
  it('leaves more deliveries unchanged than a single stream does', () => {
    const shares = {
      'an added message': [addedShare(keyedLuck), addedShare(oneStream)],
      'a dropped message': [droppedShare(keyedLuck), droppedShare(oneStream)],
    };
    for (const [change, [keyed, stream]] of Object.entries(shares)) {
      process.stdout.write(
        `Deliveries unchanged by ${change}: keyed ${keyed}%, stream ${stream}%\n`,
      );
      expect(keyed).toBeGreaterThan(stream! + 20);
    }
    expect(shares['an added message'][0]).toBe(100);
  });
});

// Specs.

function specs(scenario: Scenario) {
  const { id, variants, parameters } = scenario.lesson;
  const turned = parameters.map(({ name, least, most }) =>
    fc.integer({ min: least, max: most }).map((value) => [name, value] as const),
  );
  const spec: fc.Arbitrary<RunSpec> = fc.record({
    scenario: fc.constant(id),
    variant: fc.constantFrom(...variants.map((variant) => variant.id)),
    parameters: fc.tuple(...turned).map((pairs) => Object.fromEntries(pairs)),
    seed: fc.integer({ min: 0, max: 4294967295 }),
    interventions:
      messagesOf(scenario).length === 0
        ? fc.constant([])
        : fc.array(hands(scenario), { maxLength: 3 }),
  });
  return spec.map((one) => ({ scenario, spec: one }));
}

/** Generates a user's edit to one of the scenario's messages. */
function hands(scenario: Scenario): fc.Arbitrary<Intervention> {
  return fc
    .record({
      message: fc.constantFrom(...messagesOf(scenario)),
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

type Sent = Readonly<Record<'from' | 'to' | 'type', string>>;

/** Returns the sender, receiver and type of each message in the default run. */
function messagesOf(scenario: Scenario): readonly Sent[] {
  const known = sentIn.get(scenario);
  if (known) return known;
  const { variants, seed } = scenario.lesson;
  const sent = new Map<string, Sent>();
  const event = ({ kind, node: from, peer: to, type }: TraceEvent) => {
    if (kind === 'send' && from !== to) sent.set(`${from}>${to} ${type}`, { from, to, type });
  };
  run(scenario, specOf(scenario, variants[0]?.id ?? '', seed), { recorder: { event } });
  const found = [...sent.values()];
  sentIn.set(scenario, found);
  return found;
}

function specOf(scenario: Scenario, variant: string, seed: number): RunSpec {
  return { scenario: scenario.lesson.id, variant, parameters: {}, seed, interventions: [] };
}

// Traces.

function traceOf(scenario: Scenario, spec: RunSpec): Trace {
  return openTrace(runTwice(scenario, spec, { record: true }).trace!);
}

function eventsOf(trace: Trace): TraceEvent[] {
  return Array.from({ length: trace.length }, (_, index) => trace.event(index));
}

/** Returns network deliveries. Messages between threads of a node are instant and never lost. */
function deliveriesOf(trace: Trace): TraceEvent[] {
  return eventsOf(trace).filter(({ kind, peer, node }) => kind === 'deliver' && peer !== node);
}

function pick<T>(things: readonly T[], choice: number): T {
  return things[choice % things.length]!;
}

function drop({ peer, node, type, n, copy }: TraceEvent): Intervention {
  return { do: 'drop', from: peer, to: node, type, n, copy };
}

/** Serializes an event and its cause without their indices. */
function wordsOf(trace: Trace, event: TraceEvent): string {
  const { index: _index, cause, ...words } = event;
  const { index: _other, cause: _its, ...why } = cause < 0 ? event : trace.event(cause);
  return JSON.stringify([words, why]);
}

/** Returns the events of the second run that are not in the first. */
function newsOf(before: Trace, after: Trace): TraceEvent[] {
  const known = new Set(eventsOf(before).map((event) => wordsOf(before, event)));
  // Dropping a message breaks its connection, and both ends are notified.
  const isLink = ({ kind }: TraceEvent) => kind === 'linkDown' || kind === 'linkUp';
  return eventsOf(after).filter((event) => !known.has(wordsOf(after, event)) && !isLink(event));
}

/** Finds the receiver's first new event, such as a timeout that leads to a retry. */
function turnOf(news: readonly TraceEvent[], { node }: TraceEvent): TraceEvent | undefined {
  return news.find((event) => event.node === node && !isInTransit(event.kind));
}

/** Tests whether an event of the first run follows the receiver's divergence in the second. */
function reachedByTurn(before: Trace, after: Trace, delivery: TraceEvent) {
  const turn = turnOf(newsOf(before, after), delivery);
  const reach = turn ? lightCone(after, turn.index).future : [];
  return ({ index, at }: TraceEvent): boolean => {
    const frontier = reach[before.lane(index)] ?? after.length;
    return frontier < after.length && at >= after.at(frontier);
  };
}

/**
 * Returns new events of the second run that the drop cannot have caused. They are neither past the
 * cone's frontier in the first run, nor in the future of the receiver's divergence in the second.
 */
function newcomers(before: Trace, after: Trace, cone: LightCone, delivery: TraceEvent): string[] {
  const news = newsOf(before, after);
  const changed = turnOf(news, delivery);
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
  return news
    .filter((event) => !mayBeNew(event) && !isSentNew(event))
    .map((event) => wordsOf(after, event));
}

// Gossip: messages that every node ignores.

function datagrams(built: Built): Built {
  const network: Network = { ...built.network, links: 'unordered' };
  return { ...built, network };
}

function withGossip(built: Built): Built {
  return { ...built, nodes: built.nodes.map((node) => gossiping(node, built.nodes)) };
}

function gossiping(node: NodeSpec, nodes: readonly NodeSpec[]): NodeSpec {
  const others = nodes.filter(({ name }) => name !== node.name);
  const chart = chartOf<Record<string, never>, { type: 'gossip' }>()('chat');
  const machine = chart.createMachine({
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
function deliveriesUnder(
  built: Built,
  choices: Choices,
  interventions: readonly Intervention[] = [],
): TraceEvent[] {
  const deliveries: TraceEvent[] = [];
  runWorld({
    nodes: built.nodes,
    network: built.network,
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

function lineOf({ at, peer, node, type, n }: TraceEvent): string {
  return `${at} ${peer}>${node} ${type} ${n}`;
}

/** Returns the percentage of deliveries that added gossip leaves unchanged, over 50 seeds. */
function addedShare(luck: (seed: number) => Choices): number {
  return unchangedShare((built, seed) => ({
    before: deliveriesUnder(built, luck(seed)),
    after: deliveriesUnder(withGossip(built), luck(seed)),
  }));
}

/** Returns the percentage of other deliveries that one drop leaves unchanged, over 50 seeds. */
function droppedShare(luck: (seed: number) => Choices): number {
  return unchangedShare((built, seed) => {
    const before = deliveriesUnder(built, luck(seed));
    const dropped = pick(before, seed);
    const rest = before.filter((delivery) => delivery !== dropped);
    return { before: rest, after: deliveriesUnder(built, luck(seed), [drop(dropped)]) };
  });
}

interface Twice {
  readonly before: readonly TraceEvent[];
  readonly after: readonly TraceEvent[];
}

function unchangedShare(twice: (built: Built, seed: number) => Twice): number {
  const built = datagrams(builtOf(SCENARIOS[0]!, { variant: 'both-update', parameters: {} }));
  let all = 0;
  let same = 0;
  for (let seed = 1; seed <= 50; seed++) {
    const { before, after } = twice(built, seed);
    const there = new Set(after.map(lineOf));
    all += before.length;
    same += before.filter((delivery) => there.has(lineOf(delivery))).length;
  }
  return Math.round((100 * same) / all);
}

/** A single random stream, as in most simulators: each caller gets the next number. */
function oneStream(seed: number): Choices {
  const luck = keyedLuck(seed);
  let drawn = 0;
  return { u32: () => luck.u32('stream', 'one', drawn++) };
}
