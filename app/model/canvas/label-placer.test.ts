import { expect, it } from 'vitest';
import { fitFontSize, FONT_SIZE, LabelPlacer, textWidth } from './label-placer.ts';

const PLOT = { left: 0, right: 400, top: 0, bottom: 200 };

it('places no label over another', () => {
  const placer = new LabelPlacer(PLOT);
  const spot = { x: 100, y: 100, align: 'left' } as const;
  expect(placer.place('put', 'words', spot)).toMatchObject({ text: 'put', x: 100, y: 100 });
  expect(placer.place('get', 'words', { ...spot, x: 105 })).toBeNull();
  expect(placer.place('get', 'words', { ...spot, y: 120 })).not.toBeNull();
});

it('omits a label that would leave the plot or cover a mark', () => {
  const placer = new LabelPlacer(PLOT);
  expect(placer.place('far out', 'words', { x: 390, y: 50, align: 'left' })).toBeNull();
  placer.block({ left: 50, right: 60, top: 40, bottom: 60 });
  expect(placer.place('on it', 'words', { x: 52, y: 50, align: 'center' })).toBeNull();
});

it('reserves more room for a larger label', () => {
  const placer = new LabelPlacer(PLOT);
  placer.block({ left: 100 + textWidth('commit', 'words') + 4, right: 400, top: 0, bottom: 200 });
  const spot = { x: 100, y: 100, align: 'left' } as const;
  expect(placer.fits('commit', 'words', spot)).toBe(true);
  expect(placer.fits('commit', 'words', { ...spot, size: 15 })).toBe(false);
});

it('frees the place of a removed label, and takes it again when the label is restored', () => {
  const placer = new LabelPlacer(PLOT);
  const spot = { x: 60, y: 100, align: 'left' } as const;
  const label = placer.place('a label across stripes', 'words', spot)!;
  placer.remove(label);
  expect(placer.fits('another label, as wide', 'words', spot)).toBe(true);
  placer.restore(label, 'words');
  expect(placer.fits('get', 'words', spot)).toBe(false);
});

it('fits a font size to a width, within the limits', () => {
  const width = textWidth('commit', 'words', 16.5);
  expect([20, 15].map((max) => fitFontSize('commit', 'words', width, max))).toEqual([16, 15]);
  expect(fitFontSize('commit', 'words', 1, 20)).toBe(FONT_SIZE);
});
