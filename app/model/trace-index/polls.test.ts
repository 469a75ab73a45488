/** Tests of idle polls, which are timer-driven requests with an unchanged reply. */
import { expect, it } from 'vitest';
import { sampleRun } from '../../testing/sample-run.ts';
import { findIdlePolls } from './polls.ts';

const TIMERS = ['poll', 'poll2'];

it('marks a poll as idle until its reply changes', () => {
  const run = sampleRun({ scenario: 'queries/lock-too-late', variant: 'queued', seed: 2 });
  const { trace, spans } = run;
  const { messages } = findIdlePolls(trace, spans.messages, TIMERS);
  const replies = spans.messages.flatMap(({ sent }, index) => {
    const { node, data } = trace.event(sent);
    const { value } = data as { readonly value?: unknown };
    if (node !== 'Redis' || typeof value !== 'string') return [];
    return [messages.has(index) ? `(${value})` : value];
  });
  expect(replies.join(' ')).toBe(
    'queued (queued) executing (executing) (executing) (executing) completed',
  );
});

it('finds nothing if the guide lists no polling timers', () => {
  const { trace, spans } = sampleRun({ scenario: 'queries/pool-deadlock', variant: 'any-order' });
  expect(findIdlePolls(trace, spans.messages, []).messages.size).toBe(0);
});
