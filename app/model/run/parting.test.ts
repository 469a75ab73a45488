/** Where the outcomes of two runs part. */
import { expect, it } from 'vitest';
import type { RunSpec } from '../../../sim-core/spec/spec.ts';
import { getParting, getRunPair } from '../../session/compare/pair.ts';
import { sampleRun } from '../../testing/sample-run.ts';
import { describeTimedEvent } from '../text/sentences.ts';

const COUNTER = { scenario: 'store/counter', variant: 'get-update' } as const;

it('is null for identical runs', () => {
  expect(describeParting({}, {})).toBeNull();
});

it('is the first event of the witness that only one run has, whichever run is above', () => {
  const { variants, seed } = sampleRun(COUNTER).lesson;
  const [racy, safe] = [variants[0]!, variants.find(({ id }) => id === 'compare-and-swap')!].map(
    ({ id }) => ({ ...COUNTER, variant: id, seed }),
  );
  expect(describeParting(racy!, safe!)).toMatch(/server stores counter = 11 \(version 3\)/);
  expect(describeParting(safe!, racy!)).toBe(describeParting(racy!, safe!));
});

it('is null for runs that differ in their calls and end alike', () => {
  expect(describeParting({ variant: 'both-put' }, { variant: 'compare-and-swap' })).toBeNull();
});

it('is the first other result if the verdicts are the same', () => {
  const seeds = [1, 2, 3, 4, 5, 6].map((seed) => ({ variant: 'both-put', seed }));
  const partings = seeds.flatMap((other) => describeParting({ variant: 'both-put' }, other) ?? []);
  expect(partings).not.toEqual([]);
  for (const parting of partings) expect(parting).toMatch(/succeeded|failed|returned/);
});

function describeParting(above: Partial<RunSpec>, below: Partial<RunSpec>): string | null {
  const pair = getRunPair({ run: sampleRun(above), against: sampleRun(below) }, { under: false });
  const parting = getParting(pair!);
  return parting && describeTimedEvent(parting.trace, parting.event);
}
