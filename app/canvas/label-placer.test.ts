import { expect, it } from 'vitest';
import { LabelPlacer, textWidth } from './label-placer.ts';

const PLOT = { left: 0, right: 400, top: 0, bottom: 200 };

it('places no label over another', () => {
  const placer = new LabelPlacer(PLOT);
  const spot = { x: 100, y: 100, align: 'left' } as const;
  expect(placer.place('put', 'code', spot)).toMatchObject({ text: 'put', x: 100, y: 100 });
  expect(placer.place('get', 'code', { ...spot, x: 105 })).toBeNull();
  expect(placer.place('get', 'code', { ...spot, y: 120 })).not.toBeNull();
});

it('omits a label that would leave the plot or cover a mark', () => {
  const placer = new LabelPlacer(PLOT);
  expect(placer.place('far out', 'words', { x: 390, y: 50, align: 'left' })).toBeNull();
  placer.block({ left: 50, right: 60, top: 40, bottom: 60 });
  expect(placer.place('on it', 'words', { x: 52, y: 50, align: 'center' })).toBeNull();
});

it('places a label beside a line, reading left to right in either direction', () => {
  const down = new LabelPlacer(PLOT).placeAlong(
    'put',
    [
      { x: 0, y: 0 },
      { x: 200, y: 100 },
    ],
    0.5,
  );
  const back = new LabelPlacer(PLOT).placeAlong(
    'put',
    [
      { x: 200, y: 100 },
      { x: 0, y: 0 },
    ],
    0.5,
  );
  expect(back).toMatchObject({ text: 'put', x: down?.x, y: down?.y });
  expect(back?.turn).toBeCloseTo(down?.turn ?? 0);
  expect(down?.turn).toBeCloseTo(Math.atan2(1, 2));
  expect(down?.y).toBeLessThan(50);
});

it('places no label along a line that is too short', () => {
  const line = [
    { x: 10, y: 10 },
    { x: 10 + textWidth('put', 'code'), y: 10 },
  ] as const;
  expect(new LabelPlacer(PLOT).placeAlong('put', line, 0.5)).toBeNull();
});
