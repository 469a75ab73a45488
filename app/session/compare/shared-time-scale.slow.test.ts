/** Property tests of the shared time scale of two runs. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { isSilent } from '../../../sim-core/trace/event.ts';
import { getFigure } from '../../model/figure/figure.ts';
import { getCalls } from '../../model/trace-index/calls.ts';
import { getTraceIndex } from '../../model/trace-index/trace-index.ts';
import { START } from '../player.ts';
import { SAME } from '../../model/run/comparison.ts';
import type { OpenRun } from '../../model/run/open-run.ts';
import { sampleRun } from '../../testing/sample-run.ts';
import { getRunPair, type RunPair, type HalfName } from './pair.ts';
import { getMergedRun, sharedTimeScale } from './shared-time-scale.ts';
import { AXES, type Axis } from '../../model/axis/axis.ts';

const HALVES = ['upper', 'lower'] as const;

describe.each(AXES)('the %s axis of two runs', (axis) => {
  it('gives a time the same position in both runs, and is monotonic', async () => {
    await fc.assert(
      fc.property(pairs, (pair) => {
        const [above, below] = HALVES.map((half) => sharedTimeScale(pair, half, axis));
        const times = [...getMergedRun(pair).data.at];
        const positions = times.map((at) => above!.toAxis(at));
        expect(times.map((at) => below!.toAxis(at))).toEqual(positions);
        expect(positions).toEqual([...positions].sort((a, b) => a - b));
        expect(above!.ends).toBe(Math.max(pair.upper.trace.ends, pair.lower.trace.ends));
      }),
      FEW_RUNS,
    );
  });

  it('keeps events in order, and aligns identical events', async () => {
    await fc.assert(
      fc.property(pairs, (pair) => {
        const [above, below] = HALVES.map((half) => positionsOn(pair, half, axis));
        for (const positions of [above!, below!]) {
          expect(positions).toEqual([...positions].sort((a, b) => a - b));
        }
        const same = [...pair.comparison.pairs.entries()].filter(
          ([event, counterpart]) => counterpart >= 0 && pair.comparison.differsA[event] === SAME,
        );
        const visible = same.filter(([event]) => !isSilent(pair.upper.trace.kind(event)));
        expect(visible.map(([, counterpart]) => below![counterpart])).toEqual(
          visible.map(([event]) => above![event]),
        );
      }),
      FEW_RUNS,
    );
  });

  it('finds the first event at or after a position', async () => {
    await fc.assert(
      fc.property(pairs, fc.nat(), (pair, choice) => {
        for (const half of HALVES) {
          const scale = sharedTimeScale(pair, half, axis);
          const positions = positionsOn(pair, half, axis);
          const at = positions[choice % positions.length]!;
          expect(scale.firstEvent(at)).toBe(positions.findIndex((one) => one >= at));
        }
      }),
      FEW_RUNS,
    );
  });
});

it('keeps a slope for the instant calls of both runs on the Elastic axis', () => {
  const { variants, seed } = sampleRun(LOCKS).lesson;
  const [run, against] = variants.map(({ id }) => sampleRun({ ...LOCKS, variant: id, seed }));
  const pair = getRunPair({ run: run!, against: against! }, START)!;
  for (const half of HALVES) {
    const { trace, spans } = pair[half];
    const { key } = getFigure(trace)!;
    const scale = sharedTimeScale(pair, half, 'story');
    const widths = getCalls(getTraceIndex(trace, spans))
      .spans.filter(({ sent }) => key.has(sent))
      .map(({ sent, until }) => scale.position(until) - scale.position(sent));
    expect(widths).not.toEqual([]);
    expect(Math.min(...widths)).toBeGreaterThan(12);
  }
});

const LOCKS = { scenario: 'locks/lock-order', variant: 'unordered' } as const;

const FEW_RUNS = { numRuns: 8 };

/** Caches the runs, which the tests of all axes share. */
const cache = new Map<string, OpenRun>();

function getRun(variant: string, seed: number): OpenRun {
  const name = `${variant} ${seed}`;
  const run = cache.get(name) ?? sampleRun({ variant, seed });
  cache.set(name, run);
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
  .map(([one, other, seed, otherSeed]) => {
    const run = getRun(one, seed);
    return getRunPair({ run, against: getRun(other, one === other ? otherSeed : seed) }, START)!;
  });

function positionsOn(pair: RunPair, half: HalfName, axis: Axis): readonly number[] {
  const scale = sharedTimeScale(pair, half, axis);
  const { trace }: OpenRun = pair[half];
  return Array.from({ length: trace.length }, (_, event) => scale.position(event));
}
