import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { anyGossip } from '../../testing/gossip.ts';
import { runTiny } from '../../testing/tiny.ts';
import { runTinyTwice } from '../../testing/twice.ts';
import { computeSpans } from '../../trace/spans.ts';
import { holds, createMonitors, unknown, violated, type Claim } from '../claims/claim.ts';
import { createHistoryRecorder } from './history.ts';

describe('a history', () => {
  it('recorded during the run matches the operations in the trace', async () => {
    await fc.assert(
      fc.property(anyGossip(3), (tiny) => {
        const { events, trace } = runTinyTwice(tiny);
        const history = createHistoryRecorder();
        const ended = events.flatMap((event) => history.see(event) ?? []);
        const spans = computeSpans(trace).operations;
        expect(history.operations.map(({ node, begun }) => [node, begun])).toEqual(
          spans.map(({ node, begun }) => [node, begun]),
        );
        expect(history.operations.map(({ outcome, value }) => [outcome, value])).toEqual(
          spans.map(({ outcome, value }) => [outcome, value]),
        );
        expect(ended.length).toBe(history.operations.length);
      }),
      { numRuns: 25 },
    );
  });

  it('leaves a call with an unknown outcome open forever', async () => {
    const [tiny] = await fc.sample(anyGossip(3), 1);
    const silent = { ...tiny!, network: { links: 'unordered', rules: [] } as const };
    const partitioned = [
      {
        at: 0,
        fault: { type: 'partition', wall: { type: 'groups', groups: [['A'], ['B'], ['C']] } },
      },
    ] as const;
    const history = createHistoryRecorder();
    for (const event of runTiny({ ...silent, script: partitioned }).events) history.see(event);
    const { operations } = history;
    expect(operations.length).toBeGreaterThan(0);
    const unknowns = operations.filter(({ outcome }) => outcome === 'info');
    expect(unknowns.every(({ ended }) => ended === Infinity)).toBe(true);
    const known = operations.filter(({ outcome }) => outcome !== 'info');
    expect(known.every(({ begun, ended }) => begun < ended && Number.isFinite(ended))).toBe(true);
  });
});

describe('monitors for several claims', async () => {
  const [tiny] = await fc.sample(anyGossip(2), 1);
  const { events } = runTiny(tiny!);

  it('see every event, including facts, and return one verdict each', () => {
    const seen: number[] = [];
    const facts: string[] = [];
    const claim: Claim = {
      name: 'sees-everything',
      kind: 'always',
      sentence: 'It sees everything.',
      source: 'itself',
      monitor: () => ({
        see: ({ index, kind, type }) => {
          seen.push(index);
          if (kind === 'fact') facts.push(type);
        },
        verdict: ({ events: count, cut }) => holds(`${count} ${cut}`, count, [1]),
      }),
    };
    const monitors = createMonitors([claim]);
    for (const event of events) monitors.see(event);
    expect(monitors.verdicts({ events: events.length, cut: false })).toEqual([
      {
        claim: 'sees-everything',
        kind: 'always',
        outcome: 'holds',
        sentence: `${events.length} false`,
        premises: events.length,
        witness: [1],
      },
    ]);
    expect(seen).toEqual(events.map(({ index }) => index));
    expect(facts.length).toBeGreaterThan(0);
  });

  it('report holds, violated or unknown', () => {
    expect(holds('Yes.', 3)).toEqual({
      outcome: 'holds',
      sentence: 'Yes.',
      witness: [],
      premises: 3,
    });
    expect(violated('No.', [4])).toMatchObject({ outcome: 'violated', witness: [4], premises: 1 });
    expect(unknown('Who knows?')).toMatchObject({ outcome: 'unknown', premises: 0 });
  });
});
