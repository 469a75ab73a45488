/** Known answers about commit wait. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { listPossible } from '../../../../sim-core/testing/authoring/possibilities.ts';
import { loadSource } from '../../../../sim-core/testing/authoring/user-protocol.ts';

const source = readFileSync(new URL('./protocol.ts', import.meta.url), 'utf8');
const CONDITIONS = {
  'T2 is smaller': 'client.state.timestamps[1] < client.state.timestamps[0]',
  'T2 is larger': 'client.state.timestamps[1] > client.state.timestamps[0]',
  'a timestamp in the past': "marks.some((m) => m.label === 'choose' && m.data < m.time)",
  'a wait below 2ε':
    "marks.some((m, i) => m.label === 'reply' && m.time - marks[i - 1].time < 2 * epsilon)",
};

it.each([
  ['commit-wait', ['T2 is larger']],
  ['no-wait', ['T2 is smaller', 'T2 is larger', 'a wait below 2ε']],
  ['clock-outside-its-bound', ['T2 is smaller', 'T2 is larger', 'a timestamp in the past']],
])('%s allows exactly %j', (variant, expected) => {
  expect(listPossible(source, CONDITIONS, { variant })).toEqual(expected);
});

it.each(['commit-wait', 'no-wait', 'wait-for-the-local-clock', 'clock-outside-its-bound'])(
  'gets no verdict on %s from the search, which has no clocks',
  (variant) => {
    const { outcome } = loadSource(source, variant).find('external-consistency');
    expect(['holds', 'violated']).not.toContain(outcome);
  },
);
