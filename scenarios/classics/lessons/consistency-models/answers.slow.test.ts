/** The known answers about the four stores. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { loadSource } from '../../../../sim-core/testing/authoring/user-protocol.ts';

const file = readFileSync(new URL('./protocol.ts', import.meta.url), 'utf8');
const source = file.replace('#lightcone', 'lightcone');
const MODELS = ['linearizable', 'sequentially-consistent', 'causally-consistent'];
const AVAILABLE = 'every-process-finishes';

it.each(
  ['linearizable', 'sequential', 'causal', 'eventual'].map((id, lost) => [id, lost] as const),
)('the %s store gives up the strongest %i models, and no other', (variant, lost) => {
  const { findings } = loadSource(source, variant).search();
  const outcomes = MODELS.map((model) => findings.find(({ claim }) => claim === model)?.outcome);
  expect(outcomes).toEqual(MODELS.map((_, index) => (index < lost ? 'violated' : 'holds')));
});

it('in a partition the linearizable store is unavailable, which the search does not check', () => {
  const store = loadSource(source, 'linearizable-p2-cut-off');
  expect(store.countViolations(AVAILABLE, 50)).toBe(50);
  expect(store.countViolations('linearizable', 50)).toBe(0);
  expect(store.find(AVAILABLE).outcome).toBe('not judged');
});

it('in a partition the causal store is available, but not linearizable', () => {
  const store = loadSource(source, 'causal-p2-cut-off');
  expect(store.countViolations(AVAILABLE, 50)).toBe(0);
  expect(store.countViolations('linearizable', 50)).toBe(50);
  expect(store.countViolations('causally-consistent', 50)).toBe(0);
});
