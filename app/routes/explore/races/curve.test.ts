import { expect, it } from 'vitest';
import type { ProbabilityCurve } from '../../../../sim-core/reports/sample.ts';
import { layOutCurve, listZoomLabels, probabilityToY } from './curve.ts';

const CHANCES: ProbabilityCurve = {
  runs: 100,
  events: 0,
  isOver: true,
  isFinest: false,
  isExercised: true,
  points: [
    { event: -1, until: 2, chance: 0.1 },
    { event: 2, until: 3, chance: 0.3 },
    { event: 3, until: 20, chance: 0.5 },
    { event: 20, until: null, chance: 1 },
  ],
  jumps: [
    { event: 2, drawn: [], from: 0.1, to: 0.3 },
    { event: 3, drawn: [], from: 0.3, to: 0.5 },
    { event: 20, drawn: [], from: 0.5, to: 1 },
  ],
};

const plot = { left: 0, right: 400, top: 0, bottom: 100 };

it('steps at each jump and labels only the later of two close jumps', () => {
  const { line, levels } = layOutCurve(CHANCES, { area: plot, xOf: (event) => 60 + 10 * event });
  expect(line.filter(({ x }) => x === 260).map(({ y }) => y)).toEqual([
    probabilityToY(0.5),
    probabilityToY(1),
  ]);
  expect(levels.map(({ x, jump }) => [x, jump?.event])).toEqual([
    [0, undefined],
    [90, 3],
    [260, 20],
  ]);
});

it('starts with the probability at the left edge of the plot', () => {
  const { levels } = layOutCurve(CHANCES, { area: plot, xOf: (event) => 10 * event - 100 });
  expect(levels.map(({ chance }) => chance)).toEqual([0.5, 1]);
});

it('says that the view is zoomed in if its first level is not the run’s first', () => {
  const listLabels = (offset: number): string[][] => {
    const { levels } = layOutCurve(CHANCES, { area: plot, xOf: (event) => 10 * event + offset });
    return levels.map((level) => listZoomLabels(CHANCES, level));
  };
  expect(listLabels(-100)).toEqual([
    ['zoomed in; the run starts at 10%', 'the run starts at 10%', 'was 10%'],
    [],
  ]);
  expect(listLabels(60).flat()).toEqual([]);
});
