/** Tests of the one-line summary of a request and its retries. */
import { expect, it } from 'vitest';
import { buildTrace, type EventSpec } from '../../timeline/testing/build-trace.ts';
import { countAttempts, summariseAttempts, describeAttempts } from './attempts.ts';
import { requestEvents } from './requests.ts';

it('counts retries, repeated executions and replies', () => {
  const events = [
    sendAt(1),
    executeAt(2),
    sendAt(3),
    executeAt(4),
    sendAt(5),
    executeAt(6, 'recalled'),
    replyAt(7),
  ];
  expect(summarise(events)).toBe(
    'A#1 was sent 3 times, executed twice, served from cache once, and 1 reply arrived',
  );
});

it('does not count a network duplicate as a retry', () => {
  const copy: EventSpec = { ms: 2, kind: 'duplicate', node: 'S1', peer: 'A', request: 'A#1' };
  expect(
    summarise([sendAt(1), { ...copy, cause: 0, copy: 1 }, executeAt(3), executeAt(4), replyAt(5)]),
  ).toBe('A#1 was sent once, duplicated once in flight, executed twice, and 1 reply arrived');
});

it('reports the number of replicas that executed the request', () => {
  const all = ['S1', 'S2', 'S3'].map((node) => ({ ...executeAt(2), node }));
  expect(summarise([sendAt(1), ...all])).toBe(
    'A#1 was sent once, executed on 3 servers, and no reply arrived',
  );
});

it('does not count the result of a server-initiated job as a request', () => {
  const result: EventSpec = { ...sendAt(3), node: 'S1', peer: 'A', type: 'RESULT' };
  expect(
    summarise([
      executeAt(2),
      result,
      { ...executeAt(5), node: 'S2' },
      { ...result, node: 'S2', ms: 6 },
    ]),
  ).toBe('A#1 was executed on 2 servers');
});

it('omits executions if the servers do not report them', () => {
  expect(summarise([sendAt(1), replyAt(5)])).toBe('A#1 was sent once, and 1 reply arrived');
});

it('has a short form, and no summary for a request that was never sent', () => {
  const trace = buildTrace(['A', 'S1'], [sendAt(1), executeAt(2)]);
  const attempts = countAttempts(trace, requestEvents(trace, 0));
  expect(attempts && summariseAttempts(attempts)).toBe('sent 1×, executed 1×, no reply arrived');
  const alone = buildTrace(['A', 'S1'], [executeAt(2)]);
  expect(countAttempts(alone, requestEvents(alone, 0))).toBeNull();
});

function summarise(events: readonly EventSpec[]): string {
  const trace = buildTrace(['A', 'S1', 'S2', 'S3'], events);
  const attempts = countAttempts(trace, requestEvents(trace, 0));
  return attempts ? describeAttempts(attempts) : '';
}

function sendAt(ms: number): EventSpec {
  return { ms, kind: 'send', node: 'A', peer: 'S1', request: 'A#1', type: 'put' };
}

function replyAt(ms: number): EventSpec {
  return { ms, kind: 'deliver', node: 'A', peer: 'S1', request: 'A#1', type: 'reply' };
}

function executeAt(ms: number, type = 'executed'): EventSpec {
  return { ms, kind: 'fact', node: 'S1', type, data: { request: 'A#1' } };
}
