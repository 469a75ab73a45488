import { describe, expect, it } from 'vitest';
import { twoPhase } from '../../../../scenarios/models/two-phase.ts';
import type { Outcomes } from '../../../../sim-core/reports/sample.ts';
import type { SearchOptions } from '../../../../sim-core/reports/search.ts';
import { searchAll, searchStates } from '../../../../sim-core/explore/exhaustive/search.ts';
import { addTallies, NO_OUTCOMES, type Tally } from '../../../../sim-core/explore/seeds/tally.ts';
import {
  getSampleResults,
  getSearchResults,
  describeEnd,
  formatHeading,
  describeProgress,
} from './results.ts';

const [sound, mistaken] = twoPhase.variants.map(({ id }) => id);
const search = (options: SearchOptions = {}) => searchAll(twoPhase.build(sound ?? ''), options);
const headings = (report: ReturnType<typeof search>) => [
  ...new Set(getSearchResults(report).map((one) => formatHeading(one, 'never'))),
];

describe('a search', () => {
  it('reports “never happens” only if it was exhaustive', () => {
    expect(headings(search())).toEqual(['Never happens (model-checked, 288 states)']);
    expect(headings(search({ depth: 4 }))).toEqual(['Not found up to depth 4']);
  });

  it('reports the completed depth and the state count when it is stopped', () => {
    const started = searchStates(twoPhase.build(sound ?? ''));
    started.advance(20);
    const report = started.report();
    expect(headings(report)).toEqual(['Not found up to depth 2']);
    expect(describeEnd(report)).toContain(`The search was stopped after ${report.states} states`);
  });

  it('reports its memory limit and the field with the most values', () => {
    const report = searchAll(twoPhase.build(sound ?? '', 7), { mostBytes: 1 << 20 });
    expect(headings(report)).toEqual([`Not found up to depth ${report.depth}`]);
    expect(describeEnd(report)).toMatch(
      /^The search used up its 1 MB of memory after .* most distinct values is/,
    );
    expect(describeEnd(report)).toMatch(/Smaller budgets would help\.$/);
    expect(describeEnd(report, true)).toMatch(/may help\. If something grows.*sim\.constraint/);
  });

  it('reports the length of a counterexample', () => {
    const titles = headings(searchAll(twoPhase.build(mistaken ?? '')));
    expect(titles).toContainEqual(expect.stringMatching(/^Happens in \d+ steps$/));
  });

  it('gives the remaining time only if it has an estimate', () => {
    const report = { ...search(), states: 1000, depth: 5 };
    expect(describeProgress({ ...report, expected: null }, 2000)).toMatch(
      /500 states per second\. No estimate/,
    );
    expect(describeProgress({ ...report, expected: 6012 }, 2000)).toMatch(
      /6,000 in total, 10 s left/,
    );
  });
});

describe('sampled seeds', () => {
  const titles = (...tallies: Tally[]) =>
    getSampleResults(tallies).map((one) => formatHeading(one, 'never'));
  const run = (outcomes: Partial<Outcomes>): Tally => {
    return { runs: 1, claims: { claim: { ...NO_OUTCOMES, tested: 1, ...outcomes } }, measured: {} };
  };
  const once = (first: number) => ({ times: 1, first });

  it('count only if the run exercised and decided the claim', () => {
    const held = run({ holds: once(1) });
    const untested = run({ holds: once(2), tested: 0 });
    const undecided = run({ unknown: once(3) });
    expect(titles(addTallies(held, held), untested, undecided)).toEqual([
      'Never happened (sampled, 2 seeds)',
    ]);
    expect(titles(untested, undecided)).toEqual(['Not checked']);
    expect(titles(untested)).toEqual(['Not exercised']);
  });

  it('link to the first violating seed, in any order of arrival', () => {
    const tallies = [run({ violated: once(7) }), run({}), run({ violated: once(4) })];
    expect(getSampleResults(tallies)).toMatchObject([{ how: 'in 2 of 3 seeds', seed: 4 }]);
  });
});
