/** Tests of which messages are idle, including some that only look like heartbeats. */
import { expect, it } from 'vitest';
import { computeSpans } from '../../../sim-core/trace/spans.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { sampleRun } from '../../testing/sample-run.ts';
import { findIdle } from './idle.ts';
import { buildTrace, type EventSpec } from '../../timeline/testing/build-trace.ts';

it("marks most of a leader's messages as idle, but none that grew a log", () => {
  const { trace } = sampleRun({ scenario: 'raft/leader-in-the-minority', variant: 'keeps-on' });
  const { idle, telling } = classifyTypes(trace);
  expect(new Set(idle)).toEqual(new Set(['AppendEntries', 'AppendEntriesReply']));
  expect(idle.length).toBeGreaterThan(5 * telling.length);
  expect(telling).toContain('AppendEntries');
  const grown = trace.data.states.step.filter((step) => trace.kind(step) === 'step');
  const { events } = findIdle(trace, computeSpans(trace));
  expect(grown.filter((step) => events[trace.cause(step)] === 1)).toHaveLength(0);
});

it('does not mark a rejected vote as idle, since it is not a repeat', () => {
  const { trace } = sampleRun({ scenario: 'raft/election', variant: 'nearly-equal', seed: 3 });
  expect(classifyTypes(trace).idle.filter((type) => type.startsWith('RequestVote'))).toEqual([]);
});

it('does not mark client requests or their replies as idle', () => {
  for (const variant of ['get-and-update', 'compare-and-swap']) {
    const { trace } = sampleRun({ scenario: 'store/counter', variant });
    expect(classifyTypes(trace).idle).toEqual([]);
  }
});

it('does not mark a repeated message as idle if it changes state', () => {
  const beat = (ms: number, first: number, state: string): EventSpec[] => [
    { ms, kind: 'send', node: 'S1', peer: 'S2', type: 'beat' },
    { ms: ms + 2, kind: 'deliver', node: 'S2', peer: 'S1', type: 'beat', cause: first },
    { ms: ms + 2, kind: 'step', node: 'S2', cause: first + 1, state },
  ];
  const states = ['alone', 'alone', 'led', 'led'];
  const trace = buildTrace(
    ['S1', 'S2'],
    states.flatMap((state, n) => beat(10 * n, 3 * n, state)),
  );
  expect([...findIdle(trace, computeSpans(trace)).messages]).toEqual([0, 1, 0, 1]);
});

it("marks the guide's transport messages as idle, but never a request", () => {
  const { trace } = sampleRun({ scenario: 'rpc/blocked-forever', variant: 'lazy-pirate', seed: 5 });
  const { idle, telling } = classifyTypes(trace);
  expect(new Set(idle)).toEqual(new Set(['zmtp.ready', 'tcp.fin']));
  expect(new Set(telling)).toEqual(new Set(['request', 'reply']));
  const { events } = findIdle(trace, computeSpans(trace));
  const timers = events.filter((one, event) => one === 1 && trace.kind(event) === 'timerFired');
  expect(timers.length).toBeGreaterThan(0);
});

function classifyTypes(trace: Trace) {
  const spans = computeSpans(trace);
  const { messages } = findIdle(trace, spans);
  const types = (wanted: number): string[] =>
    spans.messages.filter((_one, i) => messages[i] === wanted).map(({ sent }) => trace.type(sent));
  return { idle: types(1), telling: types(0) };
}
