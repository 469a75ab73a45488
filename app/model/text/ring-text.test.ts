import { expect, it } from 'vitest';
import { FAMILY } from '../../../scenarios/ring/family.ts';
import { toDisplayMessage } from '../../../sim-core/trace/display-message.ts';
import { getMessageLabels } from './labels.ts';

it.each([
  ['SYNC 1', { phase: 1, data: {} }],
  ['SYNC 2 sync_to 9', { phase: 2, data: { sync_to: 9 } }],
  ['health check', { phase: 0, data: {} }],
])('%s', (words, payload) => {
  const { type, data } = toDisplayMessage(
    { type: 'SYNC', data: { name: 'M', ...payload } },
    FAMILY.guide.words!,
  );
  expect(getMessageLabels(type, data)[0]).toBe(words);
});
