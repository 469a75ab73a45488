/** Rows of a stored field, with the family's display names. */
import { expect, it } from 'vitest';
import type { Json } from '../../../sim-core/base/json.ts';
import { openMoments } from '../../../sim-core/trace/moment.ts';
import { computeSpans } from '../../../sim-core/trace/spans.ts';
import { buildTrace, type EventSpec } from '../../timeline/testing/build-trace.ts';
import { computeStoredRows } from './stored-rows.ts';
import { computeStoreStep } from './shared/store-step.ts';

const first = { client: 'A', t: 1, replyTo: 'A/client' };
const second = { client: 'B', t: 2, replyTo: 'B/client' };

it('numbers the items of a list and marks new ones', () => {
  expect(rowsAfter([[first], [first, second]])).toEqual([
    { node: 'server', name: '1', value: first, changed: false },
    { node: 'server', name: '2', value: second, changed: true },
  ]);
});

it('renames or hides fields according to the display names', () => {
  const fields = { t: 'ticket', replyTo: '' };
  expect(rowsAfter([[first]], fields).map(({ value }) => value)).toEqual([
    { client: 'A', ticket: 1 },
  ]);
});

it('formats times, even if the display names are limited to certain messages', () => {
  const words = { of: ['connection'], fields: { t: 'until' }, moments: ['t'] };
  expect(rowsAfter([[{ t: 7_862_865 }]], words.fields, words)[0]?.value).toEqual({
    until: '7862.865 ms',
  });
});

it('sorts the names of a record by their numbers', () => {
  const rows = rowsAfter([{ 'call 10': 0, 'call 9': 0, balance: 0 }]);
  expect(rows.map(({ name }) => name)).toEqual(['balance', 'call 9', 'call 10']);
});

function rowsAfter(queues: readonly Json[], fields = {}, words = {}) {
  const written = { ms: 1, kind: 'step', node: 'server', part: 'lock', type: 'x' } as const;
  const steps = queues.map((queue): EventSpec => {
    return { ...written, state: 'serving', context: { queue } };
  });
  const trace = buildTrace(['server'], steps, ['lock']);
  const turn = computeStoreStep(
    { trace, momentAt: openMoments(trace, computeSpans(trace)) },
    steps.length - 1,
    'lock',
  );
  return computeStoredRows(turn, 'queue', { ...words, fields });
}
