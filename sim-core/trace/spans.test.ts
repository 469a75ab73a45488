import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { at } from '../kernel/schedule/script.ts';
import { heal, partition } from '../network/faults.ts';
import { anyGossip } from '../testing/gossip.ts';
import { pingPong } from '../testing/ping-pong.ts';
import { runTiny } from '../testing/tiny.ts';
import { runTinyTwice } from '../testing/twice.ts';
import { computeSpans } from './spans.ts';

describe('a message span', () => {
  it('exists for every copy, starts where the copy did and ends at most once', async () => {
    await fc.assert(
      fc.property(anyGossip(3), (tiny) => {
        const { trace, events } = runTinyTwice(tiny);
        const { messages } = computeSpans(trace);
        const numbered = (...kinds: string[]) =>
          events.filter(({ kind }) => kinds.includes(kind)).map(({ index }) => index);
        expect(messages.map(({ from }) => from)).toEqual(numbered('send', 'duplicate'));
        const ends = messages.flatMap(({ until }) => (until < 0 ? [] : [until]));
        expect(ends.toSorted((a, b) => a - b)).toEqual(numbered('deliver', 'lose'));
        const delays = messages.flatMap((span) => span.delays);
        expect(delays.toSorted((a, b) => a - b)).toEqual(numbered('delay'));
      }),
      { numRuns: 12 },
    );
  });

  it('records its delivery outcome', async () => {
    await fc.assert(
      fc.property(anyGossip(3), (tiny) => {
        const { trace } = runTinyTwice(tiny);
        for (const { sent, from, until, fate, why, copy } of computeSpans(trace).messages) {
          expect(trace.kind(sent)).toBe('send');
          expect(trace.kind(from)).toBe(copy === 0 ? 'send' : 'duplicate');
          if (fate === 'underway') expect(until).toBe(-1);
          else expect(trace.event(until)).toMatchObject({ cause: sent, copy, why });
        }
      }),
      { numRuns: 10 },
    );
  });
});

describe('an operation', () => {
  it('ends after it began, one at a time on each node', async () => {
    await fc.assert(
      fc.property(anyGossip(3), (tiny) => {
        const { trace, events } = runTinyTwice(tiny);
        const { operations } = computeSpans(trace);
        expect(operations.length).toBe(events.filter(({ kind }) => kind === 'begin').length);
        for (const [lane] of trace.nodes.entries()) {
          const laneOperations = operations.filter((operation) => operation.lane === lane);
          expect(laneOperations.map(({ n }) => n)).toEqual(laneOperations.map((_, index) => index));
          const bounds = laneOperations.flatMap(({ begun, ended }) => [begun, ended]);
          expect(bounds).toEqual(bounds.toSorted((a, b) => a - b));
        }
      }),
      { numRuns: 12 },
    );
  });
});

describe('partition and timer spans', () => {
  it('partitions last from their start until a heal or the end of the run', () => {
    const split = partition(['A'], ['B']);
    const script = [at(100, split), at(200, split), at(300, heal()), at(400, split)];
    const { trace, events } = runTiny({ ...pingPong(0), script });
    const healEvent = events.findIndex(({ kind }) => kind === 'heal');
    expect(computeSpans(trace).partitions.map((one) => one.healed)).toEqual([
      healEvent,
      healEvent,
      -1,
    ]);
  });

  it('timers last until they fire or are cancelled', async () => {
    await fc.assert(
      fc.property(anyGossip(3), (tiny) => {
        const { trace } = runTinyTwice(tiny);
        for (const { set, ended, name } of computeSpans(trace).timers) {
          expect(trace.kind(set)).toBe('timerSet');
          if (ended < 0) continue;
          const { cause, part, type } = trace.event(ended);
          expect(cause).toBe(set);
          expect(`${part}/${type}`).toBe(name);
        }
      }),
      { numRuns: 10 },
    );
  });
});
