/** Tests of the one-line summary of a request and its retries. */
import { expect, it } from 'vitest';
import { recorded, type WrittenEvent } from '../timeline/testing/recorded.ts';
import { attemptsIn, attemptsInShort, attemptWords } from './attempts.ts';
import { requestEvents } from './requests.ts';

it('counts retries, repeated executions and replies', () => {
  const events = [asks(1), does(2), asks(3), does(4), asks(5), does(6, 'recalled'), answers(7)];
  expect(told(events)).toBe(
    'A#1: sent 3 times, executed twice, served from cache once, replied to once',
  );
});

it('does not count a network duplicate as a retry', () => {
  const copy: WrittenEvent = { ms: 2, kind: 'duplicate', node: 'S1', peer: 'A', request: 'A#1' };
  expect(told([asks(1), { ...copy, cause: 0, copy: 1 }, does(3), does(4), answers(5)])).toBe(
    'A#1: sent once, duplicated once in flight, executed twice, replied to once',
  );
});

it('reports the number of replicas that executed the request', () => {
  const all = ['S1', 'S2', 'S3'].map((node) => ({ ...does(2), node }));
  expect(told([asks(1), ...all])).toBe('A#1: sent once, executed on 3 servers, never replied to');
});

it('does not count the result of a server-initiated job as a request', () => {
  const result: WrittenEvent = { ...asks(3), node: 'S1', peer: 'A', type: 'RESULT' };
  expect(
    told([does(2), result, { ...does(5), node: 'S2' }, { ...result, node: 'S2', ms: 6 }]),
  ).toBe('A#1: executed on 2 servers');
});

it('omits executions if the servers do not report them', () => {
  expect(told([asks(1), answers(5)])).toBe('A#1: sent once, replied to once');
});

it('has a short form, and no summary for a request that was never sent', () => {
  const trace = recorded(['A', 'S1'], [asks(1), does(2)]);
  const attempts = attemptsIn(trace, requestEvents(trace, 0));
  expect(attempts && attemptsInShort(attempts)).toBe('sent 1×, executed 1×, replied 0×');
  const alone = recorded(['A', 'S1'], [does(2)]);
  expect(attemptsIn(alone, requestEvents(alone, 0))).toBeNull();
});

function told(events: readonly WrittenEvent[]): string {
  const trace = recorded(['A', 'S1', 'S2', 'S3'], events);
  const attempts = attemptsIn(trace, requestEvents(trace, 0));
  return attempts ? attemptWords(attempts) : '';
}

function asks(ms: number): WrittenEvent {
  return { ms, kind: 'send', node: 'A', peer: 'S1', request: 'A#1', type: 'put' };
}

function answers(ms: number): WrittenEvent {
  return { ms, kind: 'deliver', node: 'A', peer: 'S1', request: 'A#1', type: 'reply' };
}

function does(ms: number, type = 'executed'): WrittenEvent {
  return { ms, kind: 'fact', node: 'S1', type, data: { request: 'A#1' } };
}
