/** Tests of what the fingerprint covers, and of finding where two runs diverge. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { anyGossip } from '../../testing/gossip.ts';
import { flight, pingPong } from '../../testing/ping-pong.ts';
import { runTiny, type TinyWorld, type ObservedRun } from '../../testing/tiny.ts';
import { runTinyTwice } from '../../testing/twice.ts';
import { firstDifference } from '../difference.ts';
import { CHECKPOINT_INTERVAL, recordFingerprint } from './fingerprint.ts';

describe('the fingerprint', () => {
  const baseline = runTiny(pingPong(100));

  it('ignores facts and notes', () => {
    const talking = runTiny(pingPong(100, { talks: true }));
    expect(talking.events.length).toBeGreaterThan(baseline.events.length);
    expect(talking.fingerprint).toBe(baseline.fingerprint);
    expect(talking.marks.map(({ hash }) => hash)).toEqual(baseline.marks.map(({ hash }) => hash));
  });

  it('changes with a payload, and with one more hit', () => {
    expect(runTiny(pingPong(100, { spin: 1 })).fingerprint).not.toBe(baseline.fingerprint);
    expect(runTiny(pingPong(101)).fingerprint).not.toBe(baseline.fingerprint);
  });

  it('changes with every random draw, even one that has no effect', () => {
    const quiet = recordFingerprint();
    const drawing = recordFingerprint();
    drawing.draw?.('loss', 'A>B:ball', 0, 7);
    for (const event of baseline.events) {
      quiet.event(event);
      drawing.event(event);
    }
    expect(drawing.digest()).not.toBe(quiet.digest());
  });

  it.each<[string, object]>([
    ['time', { at: 1 }],
    ['kind', { kind: 'lose' }],
    ['node', { node: 'C' }],
    ['part', { part: 'other' }],
    ['peer', { peer: 'C' }],
    ['type', { type: 'brick' }],
    ['payload', { text: '{"spin":9}' }],
    ['cause', { cause: 0 }],
    ['number', { n: 77 }],
    ['copy', { copy: 1 }],
    ['request', { request: 'A#1' }],
    ['reason', { why: 'you' }],
  ])('covers the %s of an event', (_, change) => {
    const one = recordFingerprint();
    const other = recordFingerprint();
    for (const event of baseline.events) {
      one.event(event);
      other.event(event.index === 20 ? { ...event, ...change } : event);
    }
    expect(other.digest()).not.toBe(one.digest());
  });

  it(`has a distinct checkpoint every ${CHECKPOINT_INTERVAL} events`, () => {
    const { marks, events, draws } = baseline;
    expect(marks.map(({ event }) => event)).toEqual([255, 511].filter((e) => e < events.length));
    expect(draws.length).toBeGreaterThan(0);
    expect(new Set(marks.map(({ hash }) => hash)).size).toBe(marks.length);
    expect([...baseline.trace.data.marks.slice(0, 1)]).toEqual([255]);
  });

  it('is stable, because links contain it', () => {
    expect(baseline.fingerprint).toMatchInlineSnapshot(`"7c8dd833d1b96798"`);
  });
});

describe('two runs', () => {
  it('have no difference if they are identical', () => {
    const one = runTiny(pingPong(200));
    const other = runTiny(pingPong(200));
    expect(one.events.length).toBeGreaterThan(4 * CHECKPOINT_INTERVAL);
    expect(firstDifference(one.trace, other.trace)).toBeNull();
    const talking = runTiny(pingPong(200, { talks: true }));
    expect(firstDifference(one.trace, talking.trace)).toBeNull();
    expect(firstDifference(talking.trace, one.trace)).toBeNull();
  });

  it('diverge at a dropped message, however late it is', () => {
    for (const n of [0, 1, 50, 99, 150]) {
      const drop = { do: 'drop', from: 'A', to: 'B', type: 'ball', n, copy: 0 } as const;
      check(runTiny(pingPong(200)), runTiny({ ...pingPong(200), interventions: [drop] }));
    }
  });

  it('diverge if their latency or seed differs', () => {
    const slower: TinyWorld = {
      ...pingPong(200),
      network: { links: 'unordered', rules: [flight(2001)] },
    };
    check(runTiny(pingPong(200)), runTiny(slower));
    check(runTiny(pingPong(200)), runTiny({ ...pingPong(200), seed: 2 }));
  });

  it('diverge where one ends and the other continues', () => {
    const short = runTiny(pingPong(100));
    const long = runTiny(pingPong(101));
    check(short, long);
    const cut = runTiny({ ...pingPong(200), bounds: { events: 512 } });
    check(cut, runTiny(pingPong(200)));
  });

  it('diverge at the event that a linear scan finds, for random runs', async () => {
    await fc.assert(
      fc.property(anyGossip(4), fc.nat(4), (tiny, n) => {
        const drop = { do: 'drop', from: 'B', to: 'A', type: 'ask', n, copy: 0 } as const;
        const { interventions = [] } = tiny;
        check(runTinyTwice(tiny), runTiny({ ...tiny, interventions: [drop, ...interventions] }));
      }),
      { numRuns: 12 },
    );
  });
});

/** Checks `firstDifference` against a linear scan of both event lists. */
function check(one: ObservedRun, other: ObservedRun): void {
  const a = serializeEvents(one);
  const b = serializeEvents(other);
  const index = a.findIndex((text, index) => text !== b[index]);
  const first = index < 0 && b.length > a.length ? a.length : index;
  const found = firstDifference(one.trace, other.trace);
  expect(found === null).toBe(first < 0);
  expect(found?.a?.index ?? -1).toBe(listEventIndexes(one)[first] ?? -1);
  expect(found?.b?.index ?? -1).toBe(listEventIndexes(other)[first] ?? -1);
}

function serializeEvents({ events }: ObservedRun): string[] {
  const words = events.map((event) => JSON.stringify({ ...event, index: 0, cause: 0 }));
  return events
    .filter(isFingerprinted)
    .map(({ index, cause }) => `${words[index]} ${words[cause] ?? ''}`);
}

function listEventIndexes({ events }: ObservedRun): number[] {
  return events.filter(isFingerprinted).map(({ index }) => index);
}

function isFingerprinted({ kind }: { readonly kind: string }): boolean {
  return kind !== 'fact' && kind !== 'note';
}
