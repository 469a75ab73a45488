import { expect, it } from 'vitest';
import { executionsOf } from './executions.ts';
import { requestEvents } from './requests.ts';
import { recorded, type WrittenEvent } from '../timeline/testing/recorded.ts';

it('detects and counts repeated executions on one server', () => {
  expect(toldIn([says(1), says(2), says(3)])).toEqual(['#1 again 2', '#2 again 3']);
});

it('does not count executions on different replicas as repeats', () => {
  expect(toldIn([says(1), { ...says(2), node: 'S2' }])).toEqual([]);
});

it('does not count a log replay after a crash as a repeat', () => {
  const crash: WrittenEvent = { ms: 2, kind: 'crash', node: 'S1', data: {} };
  expect(toldIn([says(1), crash, says(3)])).toEqual([]);
  expect(toldIn([says(1), crash, says(3), says(4)])).toEqual(['#3 again 2']);
});

it('counts a repeat after a crash if a message requested it', () => {
  const crash: WrittenEvent = { ms: 2, kind: 'crash', node: 'S1', data: {} };
  const asked: WrittenEvent = { ms: 5, kind: 'deliver', node: 'S1', peer: 'A', request: 'A#1' };
  const step: WrittenEvent = { ms: 5, kind: 'step', node: 'S1', cause: 2 };
  expect(toldIn([says(1), crash, asked, step, { ...says(5), cause: 3 }])).toEqual(['#4 again 2']);
});

it('detects every cached reply', () => {
  expect(toldIn([says(1), { ...says(2), type: 'recalled' }])).toEqual(['#1 recalled 1']);
});

it('finds all events of a request from any one of them', () => {
  const there: WrittenEvent = { ms: 2, kind: 'send', node: 'A', peer: 'S1', request: 'A#1' };
  const events: WrittenEvent[] = [
    { ms: 1, kind: 'begin', node: 'A', type: 'put', request: 'A#1', data: { args: {} } },
    there,
    { ...there, request: 'A#2', ms: 3 },
    { ms: 5, kind: 'deliver', node: 'S1', peer: 'A', request: 'A#1', cause: 1 },
    says(6),
    says(7),
    { ms: 9, kind: 'end', node: 'A', type: 'put', why: 'ok', data: {} },
  ];
  const trace = recorded(['A', 'S1'], events);
  for (const asked of [0, 1, 3, 4, 5, 6]) {
    expect(requestEvents(trace, asked)).toEqual([0, 1, 3, 4, 5]);
  }
  expect(requestEvents(trace, 2)).toEqual([2]);
  expect(requestEvents(trace, null)).toEqual([]);
});

it('assigns a call that waits for several requests to each of them', () => {
  const ids = ['A#1', 'A#2'];
  const trace = recorded(
    ['A', 'S1'],
    [
      { ms: 1, kind: 'send', node: 'A', peer: 'S1', request: 'A#1' },
      { ms: 1, kind: 'send', node: 'A', peer: 'S1', request: 'A#2' },
      { ms: 1, kind: 'send', node: 'A', peer: 'S1', request: 'A#3' },
      { ms: 2, kind: 'begin', node: 'A', type: 'collect', data: { args: { ids } } },
    ],
  );
  expect([0, 1, 2].map((asked) => requestEvents(trace, asked))).toEqual([[0, 3], [1, 3], [2]]);
});

function says(ms: number): WrittenEvent {
  return { ms, kind: 'fact', node: 'S1', type: 'executed', data: { request: 'A#1' } };
}

function toldIn(events: readonly WrittenEvent[]): string[] {
  const told = executionsOf(recorded(['A', 'S1', 'S2'], events));
  const repeated = told.filter(({ kind }) => kind !== 'first');
  return repeated.map(({ event, kind, nth }) => `#${event} ${kind} ${nth}`);
}
