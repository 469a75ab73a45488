import { expect, it } from 'vitest';
import { listChanges } from './jump-text.ts';

function list(chances, jumps) {
  const points = chances.map((chance, event) => ({ event, until: null, chance }));
  return listChanges({ points, jumps }).map(({ from, to, jump }) => [from, to, jump?.event]);
}

it('accounts for the whole change of the probability, also between the jumps', () => {
  const jumps = [
    { event: 2, drawn: [], from: 0.35, to: 0.74 },
    { event: 3, drawn: [], from: 0.74, to: 0.9 },
  ];
  expect(list([0.3, 0.35, 0.74, 0.9, 1], jumps)).toEqual([
    [0.3, 0.35, undefined],
    [0.35, 0.74, 2],
    [0.74, 0.9, 3],
    [0.9, 1, undefined],
  ]);
});

it('lists no change for a curve without jumps', () => {
  expect(list([0.3, 0.4], [])).toEqual([]);
});
