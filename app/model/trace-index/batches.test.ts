/** Tests of message batches and their sources. */
import { expect, it } from 'vitest';
import { sampleRun } from '../../testing/sample-run.ts';
import { findArrival, getBatches } from './batches.ts';

it('finds the delivery of each batched message, before the handler call', () => {
  const run = sampleRun({ scenario: 'proxy/fast-worker', variant: 'count', seed: 4 });
  const { trace, spans } = run;
  const batches = getBatches(run);
  expect(batches.map(({ messages }) => messages.map(({ source }) => source))).toContainEqual([
    'worker_1',
    'worker_1',
    'worker_3',
  ]);
  for (const { operation, messages } of batches) {
    const { begun, lane } = spans.operations[operation];
    for (const { arrived, source, tag } of messages) {
      expect(arrived).toBeGreaterThanOrEqual(0);
      expect(arrived).toBeLessThan(begun);
      expect(trace.lane(arrived)).toBe(lane);
      expect(trace.event(arrived)).toMatchObject({ kind: 'deliver', peer: source, type: tag });
    }
  }
  expect(findArrival(run, 0, 'worker_1-1', 0)).toBe(-1);
});

it('finds no batches if no operation has messages', () => {
  expect(getBatches(sampleRun())).toEqual([]);
});
