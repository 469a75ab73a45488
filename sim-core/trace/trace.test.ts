/** Recorded events, states and snapshots, read back and compared with plain lists. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { canonical, type LooseJson } from '../base/json.ts';
import type { TraceEvent } from '../kernel/events/event.ts';
import { defineNode } from '../kernel/parts/part.ts';
import { anyGossip } from '../testing/gossip.ts';
import { pingPong } from '../testing/ping-pong.ts';
import { stateText, runTiny, type StateSnapshot, type ObservedRun } from '../testing/tiny.ts';
import { runTinyTwice } from '../testing/twice.ts';
import { getBuffers, getTraceSize } from './columns.ts';
import { openMoments } from './moment.ts';
import { computeSpans, type MessageSpan } from './spans.ts';
import { openTrace } from './trace.ts';

describe('a trace', () => {
  it('returns every event as it was recorded', async () => {
    await fc.assert(
      fc.property(anyGossip(3), (tiny) => {
        const { trace, events } = runTinyTwice(tiny);
        const read = Array.from({ length: trace.length }, (_, index) => trace.event(index));
        expect(canonical(read.map(fieldsOf))).toBe(canonical(events.map(fieldsOf)));
      }),
      { numRuns: 12 },
    );
  });

  it('reads single columns without decoding the event', () => {
    const { trace, events } = runTiny(pingPong(40));
    const lanes = trace.nodes.map(({ name }) => name);
    for (const event of events) {
      const { index } = event;
      expect(trace.kind(index)).toBe(event.kind);
      expect(trace.at(index)).toBe(event.at);
      expect(trace.cause(index)).toBe(event.cause);
      expect(trace.type(index)).toBe(event.type);
      expect(trace.lane(index)).toBe(lanes.indexOf(event.node));
      expect(trace.peerLane(index)).toBe(lanes.indexOf(event.peer));
    }
  });

  it('returns each step’s resulting state until the next step', async () => {
    await fc.assert(
      fc.property(anyGossip(3), (tiny) => {
        const run = runTinyTwice(tiny);
        for (const lane of run.trace.nodes.keys()) {
          const wrong = run.events.filter(({ index }) => !isRight(run, lane, index));
          expect(wrong).toEqual([]);
        }
      }),
      { numRuns: 6 },
    );
  });

  it('returns the state before and after each of hundreds of steps', () => {
    const run = runTiny(pingPong(150));
    const nodeStates = run.states.filter(({ node }) => node === 'A');
    expect(nodeStates.length).toBeGreaterThan(128);
    for (const { step } of nodeStates) {
      expect(isRight(run, 0, step) && isRight(run, 0, step - 1)).toBe(true);
    }
  });

  it('has no state before a node starts, and throws for an index out of range', () => {
    const { trace } = runTiny(pingPong(3));
    expect(trace.stateAt(1, 0)).toBeNull();
    for (const index of [-1, trace.length, 0.5 + trace.length]) {
      expect(() => trace.event(index)).toThrow(RangeError);
    }
  });

  it('finds the last event at or before a time', () => {
    const { trace, events } = runTiny(pingPong(20));
    for (const time of [-1, 0, 1, 999, 1000, 1001, 7500, 1e9]) {
      const last = events.filter((event) => event.at <= time).length - 1;
      expect(trace.lastBefore(time)).toBe(last);
    }
  });

  it('reads the same after its buffers are transferred', () => {
    const { trace } = runTiny(pingPong(20));
    const copy = structuredClone(trace.data);
    const moved = structuredClone(copy, { transfer: getBuffers(copy) as ArrayBuffer[] });
    const there = openTrace(moved);
    expect(there.event(30)).toEqual(trace.event(30));
    expect(there.stateAt(0, 30)).toEqual(trace.stateAt(0, 30));
    expect(getTraceSize(moved)).toBe(getTraceSize(trace.data));
  });

  it('of a node without parts can be read', () => {
    const { trace } = runTiny({ nodes: [defineNode('A', 'all', [])] });
    expect(trace.length).toBe(1);
    expect(trace.stateAt(0, 0)).toBeNull();
    expect(trace.lastBefore(5)).toBe(0);
  });
});

describe('the snapshot at an event', () => {
  it('agrees with a direct count of the events', async () => {
    await fc.assert(
      fc.property(anyGossip(2), fc.nat(), (tiny, pick) => {
        const run = runTinyTwice(tiny);
        const moments = openMoments(run.trace, computeSpans(run.trace));
        for (const event of [pick % run.events.length, run.events.length - 1]) {
          const moment = moments(event);
          expect(moment.inFlight.map(nameOf).toSorted()).toEqual(listInFlight(run, event));
          expect(moment.operations.length).toBe(balance(run, event, ['begin'], ['end']));
          const over = ['timerFired', 'timerCancelled'];
          expect(moment.timers.length).toBe(balance(run, event, ['timerSet'], over));
          expect(moment.partitions.length).toBe(countPartitions(run, event));
          expect(moment.nodes.map(({ state }) => state?.step ?? -1)).toEqual(
            run.trace.nodes.map((_, lane) => run.trace.stateAt(lane, event)?.step ?? -1),
          );
        }
      }),
      { numRuns: 20 },
    );
  });

  it('is correct on both sides of a 512-event block boundary', () => {
    const run = runTiny(pingPong(300));
    const moments = openMoments(run.trace, computeSpans(run.trace));
    for (const event of [0, 510, 511, 512, 513, 1023, 1024, run.trace.length - 1]) {
      expect(moments(event).inFlight.map(nameOf)).toEqual(listInFlight(run, event));
    }
  });
});

function fieldsOf(event: TraceEvent): LooseJson {
  return { ...event };
}

function isRight(run: ObservedRun, lane: number, event: number): boolean {
  return (stateOf(run, lane, event) ?? '') === (findSnapshot(run, lane, event)?.text ?? '');
}

function stateOf({ trace }: ObservedRun, lane: number, event: number): string | null {
  const state = trace.stateAt(lane, event);
  return state && stateText(state.parts, state.timers);
}

function findSnapshot(
  { trace, states }: ObservedRun,
  lane: number,
  event: number,
): StateSnapshot | undefined {
  const name = trace.nodes[lane]?.name;
  return states.findLast(({ node, step }) => node === name && step <= event);
}

function nameOf({ sent, copy }: MessageSpan): string {
  return `${sent}~${copy}`;
}

/** Lists the copies sent or duplicated by this event that are not yet delivered or lost. */
function listInFlight({ events }: ObservedRun, event: number): string[] {
  const inFlight = new Set<string>();
  for (const { kind, index, cause, copy } of events.slice(0, event + 1)) {
    if (kind === 'send') inFlight.add(`${index}~0`);
    if (kind === 'duplicate') inFlight.add(`${cause}~${copy}`);
    if (kind === 'deliver' || kind === 'lose') inFlight.delete(`${cause}~${copy}`);
  }
  return [...inFlight].toSorted();
}

function balance(run: ObservedRun, event: number, opens: string[], closes: string[]): number {
  const until = run.events.slice(0, event + 1);
  const count = (kinds: string[]) => until.filter(({ kind }) => kinds.includes(kind)).length;
  return count(opens) - count(closes);
}

function countPartitions({ events }: ObservedRun, event: number): number {
  const until = events.slice(0, event + 1);
  const healed = until.findLastIndex(({ kind }) => kind === 'heal');
  return until.slice(healed + 1).filter(({ kind }) => kind === 'partition').length;
}
