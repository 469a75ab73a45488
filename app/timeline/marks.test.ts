/**
 * Golden text for each mark: its layout, then the painter's calls. The screenshot tests cover the
 * appearance of the same fixtures.
 */
import { expect, it } from 'vitest';
import { buildLegend } from './legend.ts';
import { LAYERS, paint } from './paint.ts';
import { MARKS } from './scene.ts';
import { createRecordingBrush } from './testing/brush.ts';
import { colorNames } from './testing/color-names.ts';
import { FIXTURES, layOutFixture } from './testing/fixtures.ts';
import { formatScene } from './testing/sketch.ts';

it.each(FIXTURES.map((one) => [one.name, one] as const))('%s', async (name, fixture) => {
  const scene = layOutFixture(fixture);
  const { brush, lines } = createRecordingBrush(new Map());
  paint(brush, scene, colorNames());
  expect(brush.globalAlpha).toBe(1);
  const legend = buildLegend(scene).map(({ label }) => label);
  const text = [`legend ${legend.join(', ')}`, formatScene(scene), '----', ...lines];
  await expect(`${text.join('\n')}\n`).toMatchFileSnapshot(`testdata/marks/${name}.txt`);
});

it('lists every paint function of every mark in LAYERS exactly once', () => {
  const painters = Object.values(MARKS).flatMap((mark) => {
    return Object.entries(mark).flatMap(([name, painter]) =>
      name.startsWith('paint') ? [painter] : [],
    );
  });
  expect(painters.filter((paintLayer) => !LAYERS.some((layer) => layer === paintLayer))).toEqual(
    [],
  );
  expect(LAYERS).toHaveLength(painters.length);
});

it('has unique fixture names', () => {
  const names = FIXTURES.map(({ name }) => name);
  expect(new Set(names).size).toBe(names.length);
});
