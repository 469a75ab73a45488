/** Round trip of all event fields through a trace. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { canonical, type Json, type LooseJson } from '../base/json.ts';
import { EVENT_KINDS, type TraceEvent } from '../kernel/events/event.ts';
import { toTraceEvent, buildTrace, type ScriptedEvent } from '../testing/events/scripted-trace.ts';

const name = fc.constantFrom('', 'A', 'B', 'a b', 'é😀');
const data = fc.oneof(
  fc.constantFrom<Json[]>(null, {}, [], 0, '', { length: 5 }, { micros: 7 }, { by: null }),
  fc.oneof(fc.integer(), fc.double({ noNaN: true, noDefaultInfinity: true })).map((length) => ({
    length,
  })),
  fc.constantFrom(0x7fffffff, 0x80000000, 0xffffffff).map((micros) => ({ micros })),
  fc.jsonValue().map((value) => JSON.parse(canonical(value as LooseJson)) as Json),
);
const anyEvent: fc.Arbitrary<ScriptedEvent> = fc.record({
  kind: fc.constantFrom(...EVENT_KINDS, 'timerSet' as const, 'take' as const),
  node: name,
  part: name,
  peer: name,
  peerPart: fc.oneof(name, fc.constantFrom('a/b', '/')),
  type: name,
  cause: fc.integer({ min: -1, max: 20 }),
  n: fc.oneof(fc.nat(300), fc.nat(70_000), fc.constant(0xffffffff)),
  copy: fc.constantFrom(0, 0, 0, 1, 7),
  request: fc.constantFrom('', '', 'A#3', '"'),
  why: fc.constantFrom('', '', 'loss', 'ok'),
  data,
});

describe('the details of an event', () => {
  it('are read as they were recorded', async () => {
    await fc.assert(
      fc.property(fc.array(anyEvent, { maxLength: 80, size: 'max' }), (events) => {
        const trace = buildTrace(['A', 'B'], events);
        const read = events.map((_, index) => trace.event(index));
        expect(read.map(inFull)).toEqual(events.map((event, i) => inFull(toTraceEvent(event, i))));
        expect(read.map(({ index }) => [trace.copy(index), trace.why(index)])).toEqual(
          read.map(({ copy, why }) => [copy, why]),
        );
      }),
      { numRuns: 100 },
    );
  });

  it('share a row if they are equal, and need no row for a timer’s length', () => {
    const beat = { kind: 'send', node: 'A', peer: 'B', type: 'beat', data: { term: 1 } } as const;
    const lost = { ...beat, kind: 'lose', why: 'loss' } as const;
    const timers = [...Array(100).keys()].map((length): ScriptedEvent => {
      return { kind: 'timerSet', node: 'A', n: length, data: { length } };
    });
    const beats = [...Array(100).keys()].flatMap((n): ScriptedEvent[] => [
      { ...beat, n },
      { ...lost, n },
    ]);
    const { details, texts } = buildTrace(['A', 'B'], [...timers, ...beats]).data;
    expect(details.length / 4).toBe(3);
    expect(texts.starts.length - 1).toBe(3);
  });

  it('are shared between readers and immutable', () => {
    const trace = buildTrace(['A'], [{ kind: 'note', node: 'A', data: { deep: [{ a: 1 }] } }]);
    const { deep } = trace.event(0).data as { deep: { a: number }[] };
    expect(() => deep.pop()).toThrow(TypeError);
    expect(() => (deep[0]!.a = 2)).toThrow(TypeError);
  });
});

it('a time beyond 32 bits is kept', () => {
  const late = { kind: 'note', at: 0x100000000 as TraceEvent['at'] } as const;
  const early = { ...late, at: 5 as TraceEvent['at'] };
  const built = buildTrace(['A'], [early, late]);
  expect([...built.data.at]).toEqual([5, late.at]);
});

function inFull(event: TraceEvent): string {
  return canonical({ ...event });
}
