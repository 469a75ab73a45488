import { expect, it } from 'vitest';
import { getExecutions } from './executions.ts';
import { requestEvents } from './requests.ts';
import { buildTrace, type EventSpec } from '../../timeline/testing/build-trace.ts';

it('detects and counts repeated executions on one server', () => {
  expect(listRepeats([executedAt(1), executedAt(2), executedAt(3)])).toEqual([
    '#1 again 2',
    '#2 again 3',
  ]);
});

it('does not count executions on different replicas as repeats', () => {
  expect(listRepeats([executedAt(1), { ...executedAt(2), node: 'S2' }])).toEqual([]);
});

it('does not count a log replay after a crash as a repeat', () => {
  const crash: EventSpec = { ms: 2, kind: 'crash', node: 'S1', data: {} };
  expect(listRepeats([executedAt(1), crash, executedAt(3)])).toEqual([]);
  expect(listRepeats([executedAt(1), crash, executedAt(3), executedAt(4)])).toEqual(['#3 again 2']);
});

it('counts a repeat after a crash if a message requested it', () => {
  const crash: EventSpec = { ms: 2, kind: 'crash', node: 'S1', data: {} };
  const event: EventSpec = { ms: 5, kind: 'deliver', node: 'S1', peer: 'A', request: 'A#1' };
  const step: EventSpec = { ms: 5, kind: 'step', node: 'S1', cause: 2 };
  expect(listRepeats([executedAt(1), crash, event, step, { ...executedAt(5), cause: 3 }])).toEqual([
    '#4 again 2',
  ]);
});

it('detects every cached reply', () => {
  expect(listRepeats([executedAt(1), { ...executedAt(2), type: 'recalled' }])).toEqual([
    '#1 recalled 1',
  ]);
});

it('finds all events of a request from any one of them', () => {
  const send: EventSpec = { ms: 2, kind: 'send', node: 'A', peer: 'S1', request: 'A#1' };
  const events: EventSpec[] = [
    { ms: 1, kind: 'begin', node: 'A', type: 'put', request: 'A#1', data: { args: {} } },
    send,
    { ...send, request: 'A#2', ms: 3 },
    { ms: 5, kind: 'deliver', node: 'S1', peer: 'A', request: 'A#1', cause: 1 },
    executedAt(6),
    executedAt(7),
    { ms: 9, kind: 'end', node: 'A', type: 'put', why: 'ok', data: {} },
  ];
  const trace = buildTrace(['A', 'S1'], events);
  for (const event of [0, 1, 3, 4, 5, 6]) {
    expect(requestEvents(trace, event)).toEqual([0, 1, 3, 4, 5]);
  }
  expect(requestEvents(trace, 2)).toEqual([2]);
  expect(requestEvents(trace, null)).toEqual([]);
});

it('assigns a call that waits for several requests to each of them', () => {
  const ids = ['A#1', 'A#2'];
  const trace = buildTrace(
    ['A', 'S1'],
    [
      { ms: 1, kind: 'send', node: 'A', peer: 'S1', request: 'A#1' },
      { ms: 1, kind: 'send', node: 'A', peer: 'S1', request: 'A#2' },
      { ms: 1, kind: 'send', node: 'A', peer: 'S1', request: 'A#3' },
      { ms: 2, kind: 'begin', node: 'A', type: 'collect', data: { args: { ids } } },
    ],
  );
  expect([0, 1, 2].map((event) => requestEvents(trace, event))).toEqual([[0, 3], [1, 3], [2]]);
});

function executedAt(ms: number): EventSpec {
  return { ms, kind: 'fact', node: 'S1', type: 'executed', data: { request: 'A#1' } };
}

function listRepeats(events: readonly EventSpec[]): string[] {
  const executions = getExecutions(buildTrace(['A', 'S1', 'S2'], events));
  const repeated = executions.filter(({ kind }) => kind !== 'first');
  return repeated.map(({ event, kind, nth }) => `#${event} ${kind} ${nth}`);
}
