import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { createScaleWithBreaks } from './time-scale.ts';
import { clamp, fit, fitTo, isWhole, pan, reveal, zoom } from './view.ts';

const RUN = createScaleWithBreaks(100_000, []);
/** A run with an idle minute that starts at 60 ms. */
const QUIET = createScaleWithBreaks(60_100_000, [{ from: 60_000, until: 60_060_000 }]);

it('fits the whole run with a small margin', () => {
  expect(fit(RUN)).toEqual({ from: -2000, until: 102_000 });
  expect(isWhole(fit(RUN), RUN)).toBe(true);
});

it('keeps the anchor time fixed while zooming', () => {
  expect(zoom({ from: 0, until: 80_000 }, 20_000, 0.5, RUN)).toEqual({
    from: 10_000,
    until: 50_000,
  });
});

it('zooms around the nearer edge if the anchor is out of view', () => {
  const view = { from: 40_000, until: 50_000 };
  expect(zoom(view, 80_000, 2, RUN)).toEqual({ from: 30_000, until: 50_000 });
  expect(zoom(view, 0, 0.5, RUN)).toEqual({ from: 40_000, until: 45_000 });
});

it('zooms out to the whole run and no farther', () => {
  expect(isWhole(zoom({ from: 0, until: 80_000 }, 20_000, 100, RUN), RUN)).toBe(true);
});

it('zooms in until the nearest events are well apart, and no farther', () => {
  const length = ({ from, until }: { from: number; until: number }) => until - from;
  expect(length(zoom(fit(RUN), 500, 1e-9, RUN))).toBeCloseTo(50);
  expect(length(zoom(fit(RUN), 500, 1e-9, { ...RUN, minSpan: 900 }))).toBeCloseTo(900);
});

it('pans by a fraction of the view and stops at the ends of the run', () => {
  expect(pan({ from: 10_000, until: 30_000 }, 0.5, RUN)).toEqual({ from: 20_000, until: 40_000 });
  expect(pan({ from: 10_000, until: 30_000 }, -9, RUN)).toEqual({ from: -2000, until: 18_000 });
});

it('pans no further than needed to reveal a time', () => {
  const view = { from: 10_000, until: 30_000 };
  expect(reveal(view, 20_000, RUN)).toBe(view);
  expect(reveal(view, 50_000, RUN).until).toBeCloseTo(51_600);
  expect(reveal(view, 5000, RUN).from).toBeCloseTo(3400);
});

it('fits the given times, or the whole run if there are none', () => {
  expect(fitTo([40_000, 60_000], RUN)).toEqual({ from: 35_000, until: 65_000 });
  expect(fitTo([], RUN)).toEqual(fit(RUN));
});

it('zooms in axis units, so an idle minute does not get in the way', () => {
  const { from, until } = zoom(fit(QUIET), 20_000, 0.4, QUIET);
  expect(from).toBeGreaterThan(0);
  expect(until).toBeLessThan(61_000);
});

it('stays within the run and non-empty after any sequence of zooms and pans', async () => {
  const timeScale = fc.constantFrom(
    RUN,
    QUIET,
    createScaleWithBreaks(0, []),
    createScaleWithBreaks(3, []),
  );
  const edit = fc.oneof(
    fc.record({ zoom: fc.double({ min: 0.01, max: 100, noNaN: true }), about: fc.nat(100_000) }),
    fc.record({ pan: fc.double({ min: -10, max: 10, noNaN: true }) }),
  );
  await fc.assert(
    fc.property(timeScale, fc.array(edit, { maxLength: 30 }), (scale, edits) => {
      let view = fit(scale);
      for (const action of edits) {
        view =
          'pan' in action
            ? pan(view, action.pan, scale)
            : zoom(view, action.about, action.zoom, scale);
        expect(view.from).toBeLessThan(view.until);
        expect(clamp(view, scale).from).toBeCloseTo(view.from, 3);
      }
    }),
  );
});
