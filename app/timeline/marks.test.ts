/**
 * Golden text for each mark: its layout, then the painter's calls. The screenshot tests cover the
 * appearance of the same fixtures.
 */
import { expect, it } from 'vitest';
import { legendOf } from './legend.ts';
import { LAYERS, paint } from './paint.ts';
import { MARKS } from './scene.ts';
import { writingBrush } from './testing/brush.ts';
import { colorNames } from './testing/color-names.ts';
import { FIXTURES, sceneOf } from './testing/fixtures.ts';
import { sketch } from './testing/sketch.ts';

it.each(FIXTURES.map((one) => [one.name, one] as const))('%s', async (name, fixture) => {
  const scene = sceneOf(fixture);
  const { brush, lines } = writingBrush(new Map());
  paint(brush, scene, colorNames());
  expect(brush.globalAlpha).toBe(1);
  const legend = legendOf(scene).map(({ label }) => label);
  const text = [`legend ${legend.join(', ')}`, sketch(scene), '----', ...lines];
  await expect(`${text.join('\n')}\n`).toMatchFileSnapshot(`testdata/marks/${name}.txt`);
});

it('lists every paint function of every mark in LAYERS exactly once', () => {
  const known = Object.values(MARKS).flatMap((mark) => {
    return Object.entries(mark).flatMap(([name, act]) => (name.startsWith('paint') ? [act] : []));
  });
  expect(known.filter((paintLayer) => !LAYERS.some((layer) => layer === paintLayer))).toEqual([]);
  expect(LAYERS).toHaveLength(known.length);
});

it('has unique fixture names', () => {
  const names = FIXTURES.map(({ name }) => name);
  expect(new Set(names).size).toBe(names.length);
});
