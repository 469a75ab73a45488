/** The claim about replies, on hand-written traces. */
import { expect, it } from 'vitest';
import {
  event,
  judgeEvents,
  type EventBuilder,
} from '../../../../sim-core/testing/events/event-builder.ts';
import { answeredForAnotherCommand } from './reply-claims.ts';
import { calls, ends, executes } from '../testing/trace-events.ts';

const request = calls('A#1', 'write', { value: '1' });

it('is violated if a command is acknowledged but not executed', () => {
  const story = [
    request,
    appends('S1', 'A'),
    appends('S2', 'B'),
    executes('S1', 'B#1'),
    ends('A#1'),
  ];
  expect(judgeEvents(answeredForAnotherCommand(), story)).toMatchObject({
    outcome: 'violated',
    sentence: 'A got an ack for A#1, entry 2 of term 1 at S1, which no server had executed.',
    premises: 1,
    witness: [1, 4],
  });
});

it('holds if any server has executed the command', () => {
  const story = [request, appends('S1', 'A'), executes('S2', 'A#1'), ends('A#1')];
  expect(judgeEvents(answeredForAnotherCommand(), story)).toMatchObject({
    outcome: 'holds',
    premises: 1,
  });
});

it('ignores a read that is in no log', () => {
  const story = [calls('A#1', 'read'), ends('A#1', '1')];
  expect(judgeEvents(answeredForAnotherCommand(), story)).toMatchObject({
    outcome: 'holds',
    premises: 0,
  });
});

/** Appends this client's first command at index 2. */
function appends(node: string, clientId: string): EventBuilder {
  const command = { clientId, sequenceNum: 1, command: { op: 'write', value: '1' } };
  return event('fact', { node, type: 'appended', data: { index: 2, term: 1, command } });
}
