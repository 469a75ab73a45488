/** Tests of message transport: general properties first, then special cases. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { ratio } from '../../base/random/integers.ts';
import { MAX_SEED, keyedRng } from '../../base/random/rng.ts';
import { ms } from '../../base/time.ts';
import { heal, oneWay, type Fault } from '../../network/faults.ts';
import type { Network, Rule } from '../../network/rules.ts';
import { pal } from '../../network/testing/pals.ts';
import {
  formatEvents,
  INSTANT,
  runTiny,
  type TinyWorld,
  type ObservedRun,
} from '../../testing/tiny.ts';
import { runTinyTwice } from '../../testing/twice.ts';
import type { TraceEvent } from '../events/event.ts';
import type { Intervention } from '../schedule/interventions.ts';
import type { SchedulerChoice, PendingEntry } from '../schedule/scheduler.ts';
import { at } from '../schedule/script.ts';
import { standardStepper } from '../parts/stepper.ts';
import { runWorld } from '../run-world.ts';
import { BOUNDS } from './world.ts';

const slow: Rule = { type: 'latency', latency: { shape: 'fixed', micros: ms(5) } };

describe('under any faults, a message', () => {
  it('is delivered once, lost once or still in flight', async () => {
    await fc.assert(
      fc.property(anyWorld(), (config) => {
        const { events } = runTinyTwice(config);
        const ends = new Map<string, string[]>();
        for (const event of events.filter(isFinalEvent)) {
          const name = messageId(event);
          ends.set(name, [...(ends.get(name) ?? []), event.kind]);
        }
        for (const [name, kinds] of ends) expect([name, kinds]).toEqual([name, [kinds[0]]]);
        const begun = events.filter(({ kind }) => kind === 'send' || kind === 'duplicate');
        const sent = new Set(begun.map(messageId));
        for (const name of ends.keys()) expect(sent).toContain(name);
      }),
      { numRuns: 30 },
    );
  });

  it('keeps its order on a connection', async () => {
    await fc.assert(
      fc.property(anyWorld('ordered'), (config) => {
        const { events } = runTinyTwice(config);
        const sent = events.filter(({ kind }) => kind === 'send');
        const sendIndex = new Map(sent.map((event, index) => [event.index, index]));
        const links = new Map<string, number>();
        for (const event of events.filter(({ kind, copy }) => kind === 'deliver' && copy === 0)) {
          const link = `${event.peer}>${event.node}`;
          const mine = sendIndex.get(event.cause) ?? -1;
          expect(mine).toBeGreaterThan(links.get(link) ?? -1);
          links.set(link, mine);
        }
      }),
      { numRuns: 30 },
    );
  });

  it('is not delivered over a broken connection or to a crashed node', async () => {
    await fc.assert(
      fc.property(anyWorld(), (config) => {
        const down = new Set<string>();
        for (const { kind, node, peer } of runTinyTwice(config).events) {
          if (kind === 'crash') down.add(node);
          if (kind === 'restart') down.delete(node);
          if (kind === 'linkDown') down.add(`${node}-${peer}`);
          if (kind === 'linkUp') down.delete(`${node}-${peer}`);
          if (kind !== 'deliver') continue;
          expect(down.has(node)).toBe(false);
          expect(down.has(`${node}-${peer}`) && node !== peer).toBe(false);
        }
      }),
      { numRuns: 30 },
    );
  });

  it('has the same outcome without a recorder', async () => {
    await fc.assert(
      fc.property(anyWorld(), (config) => {
        const { outcome } = runTinyTwice(config);
        const unrecorded = runWorld({
          nodes: config.nodes,
          network: config.network ?? INSTANT,
          script: config.script ?? [],
          interventions: config.interventions ?? [],
          bounds: BOUNDS,
          choices: keyedRng(config.seed ?? 1),
          stepper: standardStepper(),
          recorder: null,
        });
        expect(unrecorded).toEqual(outcome);
      }),
      { numRuns: 30 },
    );
  });
});

describe('an intervention', () => {
  const a = { from: 'A', to: 'B', type: 'a', n: 0, copy: 0 };

  it('delivers a held message exactly once', () => {
    const deliver: Intervention = { do: 'deliver', at: ms(8), ...a };
    for (const links of ['ordered', 'unordered'] as const) {
      const run = runTiny({
        nodes: [pal('A', ['0 B a', '1 B b']), pal('B')],
        network: { links, rules: [slow] },
        script: [at(0, { type: 'clog' }), at(ms(20), { type: 'unclog' })],
        interventions: [deliver],
      });
      expect(formatEvents(run.events, 'deliver')).toEqual([
        '8000 B/album deliver a',
        '20000 B/album deliver b',
      ]);
      expect([...run.outcome.acted]).toEqual([deliver]);
    }
  });

  it('cannot deliver a message before it is sent or after it has arrived', () => {
    for (const time of [0, 12]) {
      const run = runTiny({
        nodes: [pal('A', ['1 B a']), pal('B')],
        network: { links: 'unordered', rules: [slow] },
        interventions: [{ do: 'deliver', at: ms(time), ...a }],
      });
      expect(run.outcome.acted.size).toBe(0);
      expect(formatEvents(run.events, 'deliver')).toEqual(['6000 B/album deliver a']);
    }
  });

  it('makes two `last` messages wait for the others, then for each other', () => {
    const last = (from: string): Intervention => ({ do: 'last', ...a, from });
    const nodes = ['A', 'C', 'D'].map((name, i) => pal(name, [`${i} B a`, `${i + 4} B b`]));
    const run = runTiny({
      nodes: [...nodes, pal('B')],
      network: { links: 'unordered', rules: [slow] },
      interventions: [last('A'), last('C')],
    });
    const order = run.events.filter(({ kind }) => kind === 'deliver');
    expect(order.map(({ peer, type, at }) => `${at} ${peer} ${type}`)).toEqual([
      '7000 D a',
      '9000 A b',
      '10000 C b',
      '10000 C a',
      '10000 A a',
      '11000 D b',
    ]);
  });

  it('does not make a `last` message wait for held messages', () => {
    const run = runTiny({
      nodes: [pal('A', ['0 B a']), pal('C', ['0 B b']), pal('D', ['1 B c']), pal('B')],
      network: { links: 'unordered', rules: [slow] },
      script: [at(0, { type: 'clog', from: 'C' }), at(ms(6) - 1, { type: 'clog', from: 'D' })],
      interventions: [{ do: 'last', ...a }],
    });
    expect(formatEvents(run.events, 'deliver', 'delay')).toEqual([
      '5000 B/album delay a you',
      '5000 B/album delay b clog',
      '6000 B/album delay c clog',
      '6000 B/album deliver a',
    ]);
  });

  it('drops every reply in its interval, and no other message', () => {
    const replyLoss: Intervention = { do: 'loseReplies', from: ms(10), until: ms(25), to: 'A' };
    const run = runTiny({
      nodes: [pal('A', ['0 B ask', '5 B ask', '12 B ask', '16 B ask']), pal('B', ['6 A x'])],
      network: { links: 'unordered', rules: [slow] },
      interventions: [replyLoss],
    });
    expect(formatEvents(run.events, 'lose')).toEqual([
      '10000 A/pen lose answer you',
      '15000 A/pen lose answer you',
      '22000 A/pen lose answer you',
    ]);
    expect(formatEvents(run.events, 'deliver').filter((line) => line.includes('A/'))).toEqual([
      '11000 A/album deliver x',
      '26000 A/pen deliver answer',
    ]);
    expect([...run.outcome.acted]).toEqual([replyLoss]);
  });
});

describe('when the scheduler chooses delivery outcomes', () => {
  const nodes = [pal('A', ['0 B a', '0 B b']), pal('B')];
  const everything: Rule[] = [
    { type: 'loss', chance: ratio(1, 1) },
    { type: 'duplication', chance: ratio(1, 1) },
  ];

  it('rules and interventions are ignored', () => {
    const intervention: Intervention = { do: 'drop', from: 'A', to: 'B', type: 'a', n: 0, copy: 0 };
    for (const links of ['ordered', 'unordered'] as const) {
      const network: Network = { links, rules: everything };
      const run = runWithOutcomes({ nodes, network, interventions: [intervention] }, {});
      expect(eventTypes(run, 'deliver')).toEqual(['a', 'b']);
      expect(run.draws.filter((draw) => !draw.startsWith('timer'))).toEqual([]);
    }
  });

  it('losing a message breaks an ordered link but not a datagram link', () => {
    const lose = { 'A>B:a#0~0': 'lose' } as const;
    const alone = runWithOutcomes({ nodes, network: { links: 'unordered', rules: [] } }, lose);
    expect(eventTypes(alone, 'lose', 'deliver')).toEqual(['a', 'b']);
    const broken = runWithOutcomes({ nodes, network: { links: 'ordered', rules: [] } }, lose);
    expect(eventTypes(broken, 'deliver')).toEqual([]);
    expect(broken.events.filter(({ kind }) => kind === 'lose').map(({ why }) => why)).toEqual([
      'loss',
      'reset',
    ]);
  });

  it('a duplicate becomes a separate entry', () => {
    const network: Network = { links: 'unordered', rules: [] };
    const run = runWithOutcomes({ nodes, network }, { 'A>B:a#0~0': 'duplicate' });
    expect(eventTypes(run, 'deliver').toSorted()).toEqual(['a', 'a', 'b']);
  });
});

// Random worlds.

const links = fc.constantFrom('ordered', 'unordered');
function anyWorld(kind?: Network['links']): fc.Arbitrary<TinyWorld> {
  const names = ['A', 'B', 'C'];
  const node = fc.constantFrom(...names);
  const someEnds = { requiredKeys: ['type'] } satisfies { requiredKeys: ['type'] };
  const chance = fc.integer({ min: 0, max: 40 }).map((percent) => ratio(percent, 100));
  const rule = fc.oneof<fc.Arbitrary<Rule>[]>(
    fc.record({ type: fc.constant('loss'), chance }),
    fc.record({ type: fc.constant('duplication'), chance }),
    fc.record({
      type: fc.constant('reordering'),
      chance,
      by: fc.constant({ low: 0, high: ms(20) }),
    }),
    fc.record({ type: fc.constant('offset'), range: fc.constant({ low: 0, high: ms(3) }) }),
    fc.record({ type: fc.constant('bandwidth'), bytesPerSecond: fc.constantFrom(500, 5000) }),
    fc.record({
      type: fc.constant('capacity'),
      messages: fc.integer({ min: 1, max: 4 }),
      whenFull: fc.constantFrom('drop newest', 'drop oldest', 'block sender'),
    }),
    fc.record({
      type: fc.constant('connection'),
      connect: fc.constant({ low: 0, high: ms(9) }),
      patience: fc.constantFrom(ms(3), ms(30)),
    }),
  );
  const fault = fc.oneof<fc.Arbitrary<Fault>[]>(
    fc.record({ type: fc.constantFrom('clog', 'unclog'), from: node, to: node }, someEnds),
    fc.constant(heal()),
    fc.record({
      type: fc.constant('partition'),
      wall: fc.record({ type: fc.constant('isolate'), node }),
    }),
    fc.constant(oneWay(['A'], ['B'])),
    fc.record({ type: fc.constant('crash'), node }),
    fc.record({ type: fc.constant('restart'), node }),
    fc.record({ type: fc.constant('pause'), node }),
    fc.record({ type: fc.constant('resume'), node }),
    fc.constant({ type: 'reset', between: ['A', 'B'] } as const),
    fc.record({ type: fc.constant('weather'), rules: fc.array(rule, { maxLength: 1 }) }),
    fc.constant({ type: 'liveness', core: ['A', 'B'] } as const),
  );
  const name = {
    from: node,
    to: node,
    type: fc.constantFrom('a', 'b', 'ask', 'answer'),
    n: fc.nat(2),
    copy: fc.constantFrom(0, 0, 1),
  };
  const intervention = fc.oneof<fc.Arbitrary<Intervention>[]>(
    fc.record({ do: fc.constantFrom('drop', 'duplicate', 'last'), ...name }),
    fc.record({ do: fc.constant('delay'), by: fc.nat(ms(20)), ...name }),
    fc.record({ do: fc.constant('deliver'), at: fc.nat(ms(60)), ...name }),
    fc.record({ do: fc.constant('loseReplies'), from: fc.nat(ms(30)), until: fc.constant(ms(40)) }),
  );
  const letters = fc.array(
    fc
      .tuple(fc.nat(50), node, fc.constantFrom('a', 'b', 'ask'))
      .map(([time, to, type]) => `${time} ${to} ${type}`),
    { maxLength: 8 },
  );
  return fc
    .record({
      mail: fc.tuple(letters, letters, letters),
      kind: kind ? fc.constant(kind) : links,
      rules: fc.array(rule, { maxLength: 4 }),
      faults: fc.array(fc.tuple(fc.nat(ms(70)), fault), { maxLength: 8 }),
      interventions: fc.array(intervention, { maxLength: 4 }),
      seed: fc.integer({ min: 0, max: MAX_SEED }),
    })
    .map(({ mail, kind, rules, faults, interventions, seed }) => ({
      nodes: names.map((name, i) => pal(name, mail[i])),
      network: { links: kind, rules: [...rules, slow] },
      script: faults.map(([time, one]) => at(time, one)),
      interventions,
      seed,
      [fc.toStringMethod]: () => fc.stringify({ mail, kind, rules, faults, interventions, seed }),
    }));
}

/** Always takes the earliest entry, and applies the given outcomes to the named messages. */
function runWithOutcomes(
  config: TinyWorld,
  outcomes: Readonly<Record<string, 'lose' | 'duplicate'>>,
): ObservedRun {
  const next = (pending: readonly PendingEntry[]): SchedulerChoice | null => {
    const [first] = pending;
    return first ? { entry: 0, fate: outcomes[first.name] ?? 'deliver' } : null;
  };
  return runTiny({ ...config, order: { next } });
}

function isFinalEvent({ kind }: TraceEvent): boolean {
  return kind === 'deliver' || kind === 'lose';
}

/** Identifies the message copy that an event refers to. */
function messageId({ kind, node, peer, type, n, copy }: TraceEvent): string {
  return `${kind === 'send' ? `${node}>${peer}` : `${peer}>${node}`} ${type} ${n} ${copy}`;
}

function eventTypes({ events }: ObservedRun, ...kinds: readonly TraceEvent['kind'][]): string[] {
  return events.filter(({ kind }) => kinds.includes(kind)).map(({ type }) => type);
}
