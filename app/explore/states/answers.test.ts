import { describe, expect, it } from 'vitest';
import { twoPhase } from '../../../scenarios/models/two-phase.ts';
import type { SearchOptions } from '../../../sim-core/explore/states/report.ts';
import { searchAll, searchStates } from '../../../sim-core/explore/states/search.ts';
import { addTallies, NEVER, type Outcomes, type Tally } from '../../../sim-core/explore/tally.ts';
import { answersOfSeeds, answersOfStates, endWords, headingOf, progressWords } from './answers.ts';

const [sound, mistaken] = twoPhase.variants.map(({ id }) => id);
const search = (options: SearchOptions = {}) => searchAll(twoPhase.build(sound ?? ''), options);
const headings = (report: ReturnType<typeof search>) => [
  ...new Set(answersOfStates(report).map(headingOf)),
];

describe('a search', () => {
  it('says never only when it has come to its end', () => {
    expect(headings(search())).toEqual(['Never, in all 288 states']);
    expect(headings(search({ depth: 4 }))).toEqual(['Not within 4 steps']);
  });

  it('that is stopped speaks of the depths that it has finished, and says how far it came', () => {
    const begun = searchStates(twoPhase.build(sound ?? ''));
    begun.advance(20);
    const report = begun.report();
    expect(headings(report)).toEqual(['Not within 2 steps']);
    expect(endWords(report)).toContain(`It was stopped after ${report.states} states`);
  });

  it('says what its memory was, and what varies', () => {
    const report = searchAll(twoPhase.build(sound ?? '', 7), { mostBytes: 1 << 20 });
    expect(headings(report)).toEqual([`Not within ${report.depth} steps`]);
    expect(endWords(report)).toMatch(/^Its 1 MB of memory were full after .* What varies most is/);
  });

  it('tells a violation by its length', () => {
    const told = headings(searchAll(twoPhase.build(mistaken ?? '')));
    expect(told).toContainEqual(expect.stringMatching(/^It happens in \d+ steps$/));
  });

  it('promises an end only where it has an estimate', () => {
    const report = { ...search(), states: 1000, depth: 5 };
    expect(progressWords({ ...report, expected: null }, 2000)).toMatch(/500 a second\. No end/);
    expect(progressWords({ ...report, expected: 6012 }, 2000)).toMatch(/6\s000 in all: some 10 s/);
  });
});

describe('seeds', () => {
  const told = (...tallies: Tally[]) => answersOfSeeds(tallies).map(headingOf);
  const run = (outcomes: Partial<Outcomes>): Tally => {
    return { runs: 1, claims: { claim: { ...NEVER, tested: 1, ...outcomes } }, measured: {} };
  };
  const once = (first: number) => ({ times: 1, first });

  it('count only runs that have put the claim to the test, and decided it', () => {
    const [held, untested] = [run({ holds: once(1) }), run({ holds: once(2), tested: 0 })];
    const undecided = run({ unknown: once(3) });
    expect(told(addTallies(held, held), untested, undecided)).toEqual(['Not in 2 seeds']);
    expect(told(untested, undecided)).toEqual(['Not judged']);
    expect(told(untested)).toEqual(['Not exercised']);
  });

  it('lead to the first that violates it, in whichever order they came', () => {
    const tallies = [run({ violated: once(7) }), run({}), run({ violated: once(4) })];
    expect(answersOfSeeds(tallies)).toMatchObject([{ how: 'in 2 of 3 seeds', seed: 4 }]);
  });
});
