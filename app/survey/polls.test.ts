/** Tests of idle polls, which are timer-driven requests with an unchanged reply. */
import { expect, it } from 'vitest';
import { sampleRun } from '../testing/sample-run.ts';
import { pollsIn } from './polls.ts';

const TIMERS = ['poll', 'poll2'];

it('marks a poll as idle until its reply changes', () => {
  const run = sampleRun({ scenario: 'queries/lock-too-late', variant: 'queued', seed: 2 });
  const { trace, spans } = run;
  const { journeys } = pollsIn(trace, spans.messages, TIMERS);
  const answers = spans.messages.flatMap(({ sent }, place) => {
    const { node, data } = trace.event(sent);
    const { value } = data as { readonly value?: unknown };
    if (node !== 'Redis' || typeof value !== 'string') return [];
    return [journeys.has(place) ? `(${value})` : value];
  });
  expect(answers.join(' ')).toBe(
    'queued (queued) executing (executing) (executing) (executing) completed',
  );
});

it('finds nothing if the guide lists no polling timers', () => {
  const { trace, spans } = sampleRun({ scenario: 'queries/pool-deadlock', variant: 'any-order' });
  expect(pollsIn(trace, spans.messages, []).journeys.size).toBe(0);
});
