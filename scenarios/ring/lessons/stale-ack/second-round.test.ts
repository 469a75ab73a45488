/**
 * Checks that the variant `two-rounds` relies on its round numbers (epochs): a stale reply arrives
 * at a moment when counting it would violate the claims.
 */
import { expect, it } from 'vitest';
import type { TraceEvent } from '../../../../sim-core/kernel/events/event.ts';
import { matchesFields, type Pattern } from '../../../../sim-core/kernel/events/pattern.ts';
import { run } from '../../../../sim-core/run/run.ts';
import { scenario } from './scenario.ts';

const FROM_A = { kind: 'deliver', node: 'Master', peer: 'A', type: 'SYNC' } as const;

it.each([1, 2, 127])('ignores a reply from round 1 in round 2 while A works, seed %i', (seed) => {
  const events: TraceEvent[] = [];
  const spec = { scenario: 'ring/stale-ack', variant: 'two-rounds', seed };
  const { verdicts } = run(
    scenario,
    { ...spec, parameters: {}, interventions: [] },
    { recorder: { event: (event) => void events.push(event) } },
  );
  const findAfter = (start: number, pattern: Pattern) =>
    events.findIndex((event) => start < event.index && matchesFields(pattern, event));
  const request = findAfter(0, { kind: 'send', node: 'Master', type: 'SYNC', data: { epoch: 2 } });
  const oldReply = findAfter(request, { ...FROM_A, data: { epoch: 1, phase: 1 } });
  const stops = findAfter(request, { kind: 'fact', node: 'A', type: 'releases' });

  expect(request).toBeGreaterThan(0);
  expect(oldReply).toBeGreaterThan(request);
  expect(stops).toBeGreaterThan(oldReply);
  expect(verdicts.filter(({ outcome }) => outcome !== 'holds')).toEqual([]);
});
