import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { SeedSample, SeedSamples } from '../../../../sim-core/reports/sample.ts';
import { formatPercent } from '../percent.ts';
import { getCentre, moveDot, findDot, layOutField, type Dot } from './field.ts';
import { groupRuns } from './groups.ts';
import { describeConfidence, formatSeedsTitle } from './seed-text.ts';

const NONE = { violated: 0, unknown: 0, holds: 0, untested: 0 };

describe('runs without a violation', () => {
  it.each([
    [10_000, '3,300'],
    [1000, '330'],
    [100, '33'],
  ])('%i runs bound the rate at 1 in %s', (holds, words) => {
    expect(describeConfidence({ ...NONE, holds })).toContain(
      `less than 1 run in ${words}, with 95`,
    );
  });

  it('give no bound if a run is unknown or none exercised the claim', () => {
    expect(describeConfidence({ ...NONE, holds: 9999, unknown: 1 })).not.toContain('confidence');
    expect(describeConfidence({ ...NONE, untested: 10_000 })).not.toContain('confidence');
    expect(describeConfidence({ ...NONE, holds: 9999, violated: 1 })).toBeNull();
  });
});

it('titles a sample with the claim first and then its result', () => {
  const claim = { claim: 'update-lost', kind: 'never', outcome: 'holds', tone: 'holds' } as const;
  const verdict = { ...claim, sentence: '', witness: [], premises: 1 };
  const named = { ...verdict, happened: 'An update was lost', didNotHappen: 'No update was lost' };
  const clean = { ...NONE, holds: 200 };
  expect(formatSeedsTitle(verdict, clean, 200)).toBe(
    'Update lost: never happened (sampled, 200 seeds)',
  );
  expect(formatSeedsTitle(named, clean, 200)).toBe('No update was lost (sampled, 200 seeds)');
  expect(formatSeedsTitle(named, { ...NONE, holds: 61, violated: 139 }, 200)).toBe(
    'An update was lost (139 of 200 runs)',
  );
  expect(formatSeedsTitle(verdict, { ...NONE, holds: 61, violated: 139 }, 200)).toBe(
    'Update lost: happened in 139 of 200 runs',
  );
});

it('never rounds a percentage to 0 or 100', () => {
  const texts = [0, 0.0003, 0.456, 0.9997, 1].map((share) => formatPercent(share).slice(0, -1));
  expect(texts).toEqual(['0', '0.03', '46', 'over 99', '100']);
});

it('splits groups of times at 0 and puts violating runs first', () => {
  const groups = groupRuns(measured(Array.from({ length: 100 }, (_, n) => (n - 10) * 1000)));
  expect(groups[0]).toMatchObject({ title: 'below 0', violated: 5 });
  expect(groups[0]?.runs.map(({ seed }) => seed)).toEqual([2, 4, 6, 8, 10, 1, 3, 5, 7, 9]);
});

it('gives every run one dot that the pointer and the keys can reach', async () => {
  const measures = fc.array(fc.option(fc.integer({ min: -9000, max: 50_000 })), {
    minLength: 1,
    maxLength: 300,
    size: 'max',
  });
  await fc.assert(
    fc.property(measures, fc.integer({ min: 280, max: 1900 }), (values, width) => {
      const field = layOutField(groupRuns(measured(values)), width, values.length);
      const seeds = new Set<number | undefined>();
      let dot: Dot = { block: 0, index: 0 };
      for (const _ of values) {
        const { x, y } = getCentre(field, dot);
        expect([x < width, y < field.height, findDot(field, { x, y })]).toEqual([true, true, dot]);
        seeds.add(field.blocks[dot.block]?.group.runs[dot.index]?.seed);
        dot = moveDot(field, dot, 'ArrowDown')!;
      }
      expect(seeds).toEqual(new Set(values.map((_, index) => index + 1)));
    }),
    { numRuns: 25 },
  );
});

/** Every second run is a violation. */
function measured(measures: readonly (number | null)[]): SeedSamples {
  const runs = measures.map((measure, index): SeedSample => {
    return { seed: index + 1, ending: index % 2 === 1 ? 'violated' : 'holds', measure };
  });
  return { by: { title: 'When', unit: 'ms' }, runs };
}
