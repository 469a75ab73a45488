/** Known answers about last write wins and hybrid logical clocks. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { listPossible } from '../../../../sim-core/testing/authoring/possibilities.ts';
import { loadSource } from '../../../../sim-core/testing/authoring/user-protocol.ts';

const source = readFileSync(new URL('./protocol.ts', import.meta.url), 'utf8');

it('keeps the HLC at or ahead of the local clock, by at most the skew', () => {
  const possible = listPossible(source, {
    behind: 'marks.some(({ data }) => data < 0)',
    ahead: 'marks.some(({ data }) => data > 0)',
    'beyond the skew': 'marks.some(({ data }) => data > skew)',
  });
  expect(possible).toEqual(['ahead']);
});

it('loses the last edit in some runs with wall clocks, but the replicas agree', () => {
  const protocol = loadSource(source, 'wall-clock');
  const losses = protocol.countViolations('the-last-edit-wins', 40);
  expect(losses).toBeGreaterThan(0);
  expect(losses).toBeLessThan(40);
  expect(protocol.countViolations('the-replicas-agree', 40)).toBe(0);
});

it.each(['wall-clock', 'synchronise-first', 'hybrid-logical-clock'])(
  'gets no verdict on %s from the search, which has no clocks',
  (variant) => {
    const { outcome } = loadSource(source, variant).find('the-last-edit-wins');
    expect(['holds', 'violated']).not.toContain(outcome);
  },
);
