/** Property tests of the shared time scale of two runs. */
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { isSilent } from '../../sim-core/trace/event.ts';
import { START } from './player.ts';
import { SAME } from '../run/comparison.ts';
import type { OpenRun } from '../run/open-run.ts';
import { sampleRun } from '../testing/sample-run.ts';
import { pairOf, type RunPair, type HalfName } from './pair.ts';
import { mergedOf, sharedPace } from './shared-pace.ts';
import { AXES, type Axis } from '../axis/axis.ts';

const PLACES = ['upper', 'lower'] as const;

describe.each(AXES)('the %s axis of two runs', (axis) => {
  it('gives a time the same position in both runs, and is monotonic', () => {
    fc.assert(
      fc.property(pairs, (pair) => {
        const [above, below] = PLACES.map((place) => sharedPace(pair, place, axis));
        const times = [...mergedOf(pair).data.at];
        const along = times.map((at) => above!.toAxis(at));
        expect(times.map((at) => below!.toAxis(at))).toEqual(along);
        expect(along).toEqual([...along].sort((a, b) => a - b));
        expect(above!.ends).toBe(Math.max(pair.upper.trace.ends, pair.lower.trace.ends));
      }),
      few,
    );
  });

  it('keeps events in order, and aligns identical events', () => {
    fc.assert(
      fc.property(pairs, (pair) => {
        const [above, below] = PLACES.map((place) => placesOn(pair, place, axis));
        for (const along of [above!, below!]) {
          expect(along).toEqual([...along].sort((a, b) => a - b));
        }
        const same = [...pair.comparison.pairs.entries()].filter(
          ([event, like]) => like >= 0 && pair.comparison.differsA[event] === SAME,
        );
        const loud = same.filter(([event]) => !isSilent(pair.upper.trace.kind(event)));
        expect(loud.map(([, like]) => below![like])).toEqual(loud.map(([event]) => above![event]));
      }),
      few,
    );
  });

  it('finds the first event at or after a position', () => {
    fc.assert(
      fc.property(pairs, fc.nat(), (pair, choice) => {
        for (const place of PLACES) {
          const pace = sharedPace(pair, place, axis);
          const along = placesOn(pair, place, axis);
          const at = along[choice % along.length]!;
          expect(pace.firstEvent(at)).toBe(along.findIndex((one) => one >= at));
        }
      }),
      few,
    );
  });
});

const few = { numRuns: 8 };

/** Caches the runs, which the tests of all axes share. */
const known = new Map<string, OpenRun>();

function made(variant: string, seed: number): OpenRun {
  const name = `${variant} ${seed}`;
  const run = known.get(name) ?? sampleRun({ variant, seed });
  known.set(name, run);
  return run;
}

/** Two variants with the same seed, or one variant with two seeds. */
const pairs: fc.Arbitrary<RunPair> = fc
  .tuple(
    fc.constantFrom('both-put', 'both-update', 'compare-and-swap'),
    fc.constantFrom('both-put', 'both-update'),
    fc.nat(3),
    fc.nat(3),
  )
  .map(([one, other, seed, luck]) => {
    const run = made(one, seed);
    return pairOf({ run, against: made(other, one === other ? luck : seed) }, START)!;
  });

function placesOn(pair: RunPair, place: HalfName, axis: Axis): readonly number[] {
  const pace = sharedPace(pair, place, axis);
  const { trace }: OpenRun = pair[place];
  return Array.from({ length: trace.length }, (_, event) => pace.position(event));
}
