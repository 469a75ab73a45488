/** Tests of links in running worlds: delivery outcomes over time, and ordering. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { ratio } from '../base/random/integers.ts';
import { compareNames } from '../base/names.ts';
import { ms } from '../base/time.ts';
import { defineMachine, send } from '../kernel/parts/machine.ts';
import { defineNode, definePart, type NodeSpec } from '../kernel/parts/part.ts';
import type { TraceEvent } from '../kernel/events/event.ts';
import { anyNetwork, anyGossip } from '../testing/gossip.ts';
import { formatEvents, runTiny, type ObservedRun } from '../testing/tiny.ts';
import { runTinyTwice } from '../testing/twice.ts';
import { at } from '../kernel/schedule/script.ts';
import { heal, oneWay, partition } from './faults.ts';
import type { MessageIntervention } from './interventions.ts';
import type { Network, Rule } from './rules.ts';

const slow: Rule = { type: 'latency', latency: { shape: 'fixed', micros: 1000 } };
const uniform: Rule = { type: 'latency', latency: { shape: 'uniform', low: 0, high: 50_000 } };

describe('a loss', () => {
  it('is decided at arrival time and records its reason', () => {
    const run = runTiny({ nodes: letters('a'), network: datagrams(loss(100), slow) });
    expect(formatEvents(run.events, 'send', 'deliver', 'lose')).toEqual([
      '0 A/post send a',
      '1000 B/box lose a loss',
    ]);
  });

  it('is caused by a partition that starts while the message is in flight', () => {
    const script = [at(500, partition(['A'], ['B'])), at(1500, heal())];
    const run = runTiny({ nodes: letters('a'), network: datagrams(slow), script });
    expect(formatEvents(run.events, 'lose', 'deliver')).toEqual(['1000 B/box lose a partition']);
  });

  it('is not caused by a healed partition or one in the other direction', () => {
    for (const script of [
      [at(0, partition(['A'], ['B'])), at(900, heal())],
      [at(0, partition(['A'], ['B'])), at(1000, heal())],
      [at(0, oneWay(['B'], ['A']))],
      [at(0, partition(['B'], ['C']))],
    ]) {
      const run = runTiny({ nodes: letters('a'), network: datagrams(slow), script });
      expect(formatEvents(run.events, 'lose', 'deliver')).toEqual(['1000 B/box deliver a']);
    }
  });
});

describe('a duplicate', () => {
  it('has its own latency and outcome, and can be duplicated again', () => {
    const run = runTiny({
      nodes: letters('a'),
      network: datagrams(duplication(50), slow),
      seed: 12,
    });
    const copies = (kind: string) => copyNumbers(run.events, kind);
    expect(copies('deliver')).toEqual([0, ...copies('duplicate')]);
    expect(copies('duplicate')).toEqual(copies('duplicate').map((_, index) => index + 1));
    expect(copies('duplicate').length).toBeGreaterThan(1);
    const deliveries = run.events.filter(({ kind }) => kind === 'deliver');
    expect(deliveries.map((event) => event.at)).toEqual(deliveries.map((_, i) => 1000 * (i + 1)));
    expect(new Set(deliveries.map(({ cause }) => cause)).size).toBe(1);
  });
});

describe('a connection', () => {
  it('is FIFO under any network rules', async () => {
    await fc.assert(
      fc.property(fc.array(letter, { maxLength: 12 }), anyNetwork, fc.nat(), (types, net, seed) => {
        const network: Network = { ...net, links: 'ordered' };
        const run = runTinyTwice({ nodes: letters(...types), network, seed });
        expect(arrived(run)).toEqual(types);
      }),
    );
  });

  it('keeps order and loses nothing if all partitions heal', async () => {
    const healed = anyGossip().map((config) => ({
      ...config,
      interventions: [],
      network: { ...(config.network ?? { rules: [] }), links: 'ordered' as const },
      script: [...(config.script ?? []), at(90_000, heal())],
    }));
    await fc.assert(
      fc.property(healed, (config) => {
        const { events, outcome } = runTinyTwice(config);
        expect(outcome.ended).toBe('quiet');
        const sent = byLink(events, 'send', ({ node, peer }) => `${node}>${peer}`);
        const taken = byLink(events, 'deliver', ({ node, peer }) => `${peer}>${node}`);
        expect(taken).toEqual(sent);
      }),
      { numRuns: 15 },
    );
  });

  it('retransmits after 200 ms, 400 ms, … and holds later messages back', () => {
    const twice = ['A>B:a', 'A>B:a~0!1'];
    const choices = { u32: (_: string, key: string) => (twice.includes(key) ? 0 : 0xffffffff) };
    const network = connections(loss(50), slow);
    const run = runTiny({ nodes: letters('a', 'b'), network, choices });
    expect(formatEvents(run.events, 'delay', 'deliver')).toEqual([
      '1000 B/box delay a retransmission',
      '201000 B/box delay a retransmission',
      '601000 B/box deliver a',
      '601000 B/box deliver b',
    ]);
  });

  it('holds messages during a partition, then delivers them in order', () => {
    const script = [at(0, partition(['A'], ['B'])), at(ms(70), heal())];
    const types = ['a', 'b', 'c'];
    const run = runTiny({ nodes: letters(...types), network: connections(slow), script });
    expect(formatEvents(run.events, 'delay', 'deliver')).toEqual([
      '1000 B/box delay a partition',
      '70000 B/box deliver a',
      '70000 B/box deliver b',
      '70000 B/box deliver c',
    ]);
  });

  it('holds messages forever if the partition never heals', () => {
    const script = [at(0, partition(['A'], ['B']))];
    const run = runTiny({ nodes: letters('a', 'b'), network: connections(slow), script });
    expect(formatEvents(run.events, 'deliver', 'lose')).toEqual([]);
    expect(run.outcome.ended).toBe('quiet');
  });

  it('still delivers on links that a one-way partition does not cut', () => {
    const script = [at(0, oneWay(['A'], ['B']))];
    const nodes = [...letters('a'), sender('C', 'B', ['c'])];
    const run = runTiny({ nodes, network: connections(slow), script });
    expect(formatEvents(run.events, 'deliver')).toEqual(['1000 B/box deliver c']);
  });

  it('never duplicates messages', () => {
    const run = runTiny({ nodes: letters('a', 'b'), network: connections(duplication(100), slow) });
    expect(arrived(run)).toEqual(['a', 'b']);
    expect(run.draws).toEqual([]);
  });
});

describe('an intervention', () => {
  it('acts on exactly one message', () => {
    const types = ['a', 'b', 'a', 'a'];
    const run = (kind: InterventionKind) =>
      runTiny({ nodes: letters(...types), network: datagrams(slow), interventions: [on(kind, 1)] });
    expect(arrived(run('drop'))).toEqual(['a', 'b', 'a']);
    expect(lostMessages(run('drop'))).toEqual(['a#1']);
    expect(arrived(run('delay'))).toEqual(['a', 'b', 'a', 'a']);
    expect(formatEvents(run('delay').events, 'deliver').at(-1)).toBe('6000 B/box deliver a');
    expect(arrived(run('duplicate'))).toEqual(['a', 'b', 'a', 'a', 'a']);
    expect([...run('drop').outcome.acted]).toEqual([on('drop', 1)]);
  });

  it('that names a copy acts on that copy', () => {
    const interventions = [on('duplicate', 0), on('drop', 0, 1)];
    const run = runTiny({ nodes: letters('a'), network: datagrams(slow), interventions });
    expect(formatEvents(run.events, 'deliver', 'lose')).toEqual([
      '1000 B/box deliver a',
      '2000 B/box lose a you',
    ]);
  });

  it('that matches nothing has no effect', () => {
    const network = datagrams(loss(50), uniform);
    const without = runTiny({ nodes: letters('a', 'b'), network });
    const run = runTiny({ nodes: letters('a', 'b'), network, interventions: [on('drop', 9)] });
    expect(run.events).toEqual(without.events);
    expect(run.outcome.acted.size).toBe(0);
  });

  it('that delays holds later messages on a connection but not on datagrams', () => {
    const interventions = [on('delay', 0)];
    const nodes = letters('a', 'b');
    expect(arrived(runTiny({ nodes, network: connections(slow), interventions }))).toEqual([
      'a',
      'b',
    ]);
    expect(arrived(runTiny({ nodes, network: datagrams(slow), interventions }))).toEqual([
      'b',
      'a',
    ]);
  });
});

describe('the n-th `a` on a link', () => {
  it('has the same latency however many `b` were sent', async () => {
    await fc.assert(
      fc.property(fc.nat(), fc.array(fc.nat(5), { minLength: 4, maxLength: 4 }), (seed, counts) => {
        const types = counts.flatMap((b) => [...new Array<string>(b).fill('b'), 'a']);
        const some = runTinyTwice({ nodes: letters(...types), network: datagrams(uniform), seed });
        const none = runTiny({
          nodes: letters('a', 'a', 'a', 'a'),
          network: datagrams(uniform),
          seed,
        });
        expect(arrivalTimes(some, 'a')).toEqual(arrivalTimes(none, 'a'));
      }),
    );
  });

  it('has the same outcome however many `b` were sent', async () => {
    await fc.assert(
      fc.property(fc.nat(), fc.nat(6), (seed, b) => {
        const network = datagrams(loss(50), slow);
        const types = [...new Array<string>(b).fill('b'), 'a', 'a', 'a'];
        const some = runTinyTwice({ nodes: letters(...types), network, seed });
        const none = runTiny({ nodes: letters('a', 'a', 'a'), network, seed });
        expect(lostMessages(some).filter((name) => name.startsWith('a'))).toEqual(
          lostMessages(none),
        );
      }),
    );
  });
});

type InterventionKind = 'drop' | 'delay' | 'duplicate';

const letter = fc.constantFrom('a', 'b', 'c');

/** Creates node A, which sends all these messages to B at once. */
function letters(...types: readonly string[]): NodeSpec[] {
  return [sender('A', 'B', types), receiver('B')];
}

function sender(name: string, to: string, types: readonly string[]): NodeSpec {
  const post = defineMachine<Record<never, never>, { type: string }>()();
  const outbox = send(() => types.map((type) => ({ to: `${to}/box`, type })));
  const machine = post.createMachine({ context: {}, entry: outbox });
  return node(name, 'post', machine);
}

function receiver(name: string): NodeSpec {
  const machine = defineMachine<Record<never, never>, { type: string }>()().createMachine({
    context: {},
  });
  return node(name, 'box', machine);
}

function node(name: string, part: string, machine: Parameters<typeof definePart>[0]['machine']) {
  return defineNode(name, 'all', [definePart({ name: part, machine, timers: {}, durable: [] })]);
}

function on(kind: InterventionKind, n: number, copy = 0): MessageIntervention {
  const name = { from: 'A', to: 'B', type: 'a', n, copy };
  return kind === 'delay' ? { do: kind, by: 5000, ...name } : { do: kind, ...name };
}

function datagrams(...rules: readonly Rule[]): Network {
  return { links: 'unordered', rules };
}

function connections(...rules: readonly Rule[]): Network {
  return { links: 'ordered', rules };
}

function loss(percent: number): Rule {
  return { type: 'loss', chance: ratio(percent, 100) };
}

function duplication(percent: number): Rule {
  return { type: 'duplication', chance: ratio(percent, 100) };
}

function arrived({ events }: ObservedRun): string[] {
  return events.filter(({ kind }) => kind === 'deliver').map(({ type }) => type);
}

function lostMessages({ events }: ObservedRun): string[] {
  const lost = events.filter(({ kind }) => kind === 'lose').map(({ type, n }) => `${type}#${n}`);
  return lost.toSorted(compareNames);
}

function arrivalTimes({ events }: ObservedRun, wanted: string): number[] {
  const arrivals = events.filter(({ kind, type }) => kind === 'deliver' && type === wanted);
  return arrivals.toSorted((a, b) => a.n - b.n).map((event) => event.at);
}

function copyNumbers(events: readonly TraceEvent[], wanted: string): number[] {
  return events.filter(({ kind }) => kind === wanted).map(({ copy }) => copy);
}

function byLink(
  events: readonly TraceEvent[],
  wanted: string,
  getLinkName: (event: TraceEvent) => string,
): Record<string, string[]> {
  const links: Record<string, string[]> = {};
  for (const event of events.filter(({ kind }) => kind === wanted)) {
    (links[getLinkName(event)] ??= []).push(`${event.type}#${event.n}`);
  }
  return links;
}
