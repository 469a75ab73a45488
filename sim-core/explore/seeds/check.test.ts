import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { SCENARIOS } from '../../../scenarios/all.ts';
import type { Verdict } from '../../checkers/claims/claim.ts';
import type { Expectation } from '../../lesson/lesson.ts';
import { checkRows, createRow } from './check.ts';
import { judgeRow } from './expectations.ts';
import { NO_RUNS, addTallies, tallyVerdicts, tallyRuns, type Tally } from './tally.ts';

const [scenario] = SCENARIOS;
if (!scenario) throw new Error('there must be a scenario');
const { lesson } = scenario;

/** Checks a tally with the given numbers of violated and unknown runs. The remaining runs hold. */
function checkTally(expectation: Expectation, runs: number, violated: number, unknown = 0) {
  let tally = NO_RUNS;
  for (let seed = 1; seed <= runs; seed++) {
    const outcome =
      seed <= violated ? 'violated' : seed <= violated + unknown ? 'unknown' : 'holds';
    tally = addTallies(tally, tallyVerdicts(seed, [verdict('a', outcome)]));
  }
  const none = { times: 0, first: null };
  const outcomes = tally.claims['a'] ?? { holds: none, violated: none, unknown: none, tested: 0 };
  return judgeRow(expectation, outcomes, runs);
}

function verdict(claim: string, outcome: Verdict['outcome'], premises = 1): Verdict {
  return { claim, outcome, kind: 'always', sentence: '', witness: [], premises };
}

function sometimes(num: number, of: number): Expectation {
  return { is: 'sometimes', share: { num, of } };
}

const always: Expectation = { is: 'holds' };
const breaks: Expectation = { is: 'breaks' };
const judgements: readonly (readonly [Expectation, readonly number[], boolean, RegExp])[] = [
  [always, [200, 0], true, /^No violation in 200 runs\.$/],
  [always, [200, 1], false, /^Violated in 1 of 200 runs, first with seed 1 \(/],
  [always, [200, 0, 2], false, /^Unknown in 2 of 200 runs/],
  [breaks, [1, 1], true, /^Violated in the only run, as scripted\.$/],
  [breaks, [200, 199], false, /in 199 of 200 runs, but not with seed 200 \(/],
  [breaks, [200, 199, 1], false, /not with seed 200/],
  [sometimes(5, 100), [99, 0], true, /too few runs to tell/],
  [sometimes(5, 100), [100, 0], false, /^Not violated in 100 runs \(expected about 5%\)\.$/],
  [sometimes(5, 100), [1, 1], true, /^Violated in 1 of 1 run \(expected about 5%\)/],
  [sometimes(5, 100), [400, 40], true, /40 of 400 runs .*, first with seed 1\./],
  [sometimes(5, 100), [400, 41], false, /more than twice the expected rate/],
  [sometimes(5, 100), [400, 10], true, /expected about 5%/],
  [sometimes(5, 100), [400, 9], false, /less than half the expected rate/],
  [sometimes(1, 4000), [200, 0], true, /expected about 1 in 4000/],
  [always, [0, 0], false, /no runs/],
];

test.each(judgements)(
  '%j with %j runs, violated and unknown',
  (expectation, counts, ok, sentence) => {
    const [runs = 0, violated = 0, unknown = 0] = counts;
    const judgement = checkTally(expectation, runs, violated, unknown);
    expect(judgement).toEqual({ ok, sentence: expect.stringMatching(sentence) });
  },
);

test.each([
  [3, 88, 200, 'high'],
  [5, 399, 399, 'high'],
  [50, 190, 200, 'high'],
  [90, 120, 200, 'low'],
  [50, 1, 39, 'low'],
  [48, 88, 200, undefined],
  [1, 2, 2, undefined],
  [1, 149, 10_000, undefined],
  [50, 5400, 10_000, undefined],
])(
  'a stated %i percent, with %i violations in %i runs, warns: %s',
  (percent, violated, runs, side) => {
    const { ok, rateWarning, sentence } = checkTally(sometimes(percent, 100), runs, violated);
    expect([ok, rateWarning]).toEqual([true, side]);
    expect(/too (\w+) to be chance/.exec(sentence)?.[1]).toBe(side);
  },
);

test('a race whose premise was never met is reported as not exercised', () => {
  const tally = addTallies(tallyVerdicts(1, [verdict('a', 'holds', 0)]), NO_RUNS);
  const checkRuns = (expectation: Expectation, runs: number) =>
    judgeRow(expectation, { ...tally.claims['a'], holds: { times: runs, first: 1 } }, runs);
  const sentence = expect.stringMatching(/^Not exercised: .* The expected rate is 10%\.$/);
  expect(checkRuns(sometimes(10, 100), 100)).toEqual({ ok: false, sentence });
  expect(checkRuns(sometimes(10, 100), 20)).toEqual({ ok: true, sentence });
});

describe('the sum of tallies', () => {
  const outcome = fc.constantFrom<Verdict['outcome']>('holds', 'violated', 'unknown');
  const run = fc.record({ a: outcome, b: outcome });
  const runs = fc
    .array(run, { minLength: 1, maxLength: 30 })
    .map((runs) =>
      runs.map(({ a, b }, i) => tallyVerdicts(i + 1, [verdict('a', a), verdict('b', b)])),
    );
  const sum = (tallies: readonly Tally[]) => tallies.reduce(addTallies, NO_RUNS);

  test('does not depend on how the seeds are split or ordered', async () => {
    await fc.assert(
      fc.property(runs, fc.nat(), (tallies, cut) => {
        const index = cut % tallies.length;
        const early = tallies.slice(0, index);
        const late = tallies.slice(index);
        expect(addTallies(sum(late), sum(early))).toEqual(sum(tallies));
      }),
    );
  });
});

describe('a claim whose premise was never met', () => {
  const variant = lesson.variants[0]?.id ?? '';
  const [listed = '', other = ''] = Object.entries(lesson.variants[0]?.expect ?? {})
    .filter(([, { is }]) => is === 'holds')
    .map(([claim]) => claim);
  /** Returns the rows of two runs, given how often each claim's premise was met in each run. */
  const rowsFor = (first: readonly [number, number], second: readonly [number, number]) => {
    const tallies = [first, second].map(([a, b], i) =>
      tallyVerdicts(i + 1, [verdict(listed, 'holds', a), verdict(other, 'holds', b)]),
    );
    return checkRows(lesson, variant, tallies.reduce(addTallies, NO_RUNS));
  };

  test('is reported as not exercised', () => {
    const row = rowsFor([0, 1], [0, 3]).find(({ claim }) => claim === listed);
    expect(row).toMatchObject({ ok: true, tested: 0 });
    expect(row?.sentence).toBe('Not exercised: its premise did not occur in any of 2 runs.');
  });

  test('reports the number of runs that exercised it', () => {
    const row = rowsFor([0, 1], [2, 1]).find(({ claim }) => claim === listed);
    expect(row).toMatchObject({
      ok: true,
      tested: 1,
      sentence: 'No violation in 2 runs (exercised in 1).',
    });
  });

  test('fails a variant in which no other claim was exercised either', () => {
    const rows = rowsFor([0, 0], [0, 0]);
    expect(rows.length).toBeGreaterThan(1);
    expect(rows.map(({ ok }) => ok)).not.toContain(true);
  });
});

describe('a check of a scenario', () => {
  test('gives a row for every claim of the variant, in the lesson’s order', () => {
    const first = { first: 1, last: 3 };
    const second = { first: 4, last: 6 };
    for (const { id, expect: expectations } of lesson.variants) {
      const [a, b] = [first, second].map((seeds) => {
        return tallyRuns(scenario, { variant: id, parameters: {} }, seeds);
      });
      const rows = checkRows(lesson, id, addTallies(a!, b!));
      const expected = lesson.claims.map(({ name }) => name).filter((name) => expectations[name]);
      expect(rows.map(({ claim }) => claim)).toEqual(expected);
      expect(rows.filter(({ ok }) => !ok)).toEqual([]);
      expect(rows.every(({ runs }) => runs === 6)).toBe(true);
    }
  });

  test('has a failing row if a run hit its bound', () => {
    const variant = lesson.variants[0]?.id ?? '';
    const cut = tallyVerdicts(5, [verdict('run-is-bounded', 'violated')]);
    const rows = checkRows(lesson, variant, cut);
    expect(rows.at(-1)).toMatchObject({ claim: 'run-is-bounded', expect: 'holds', ok: false });
    expect(rows.at(-1)?.sentence).toMatch(/first with seed 5/);
  });
});

test('only a claim that should hold has a failing seed', () => {
  const subject = { scenario: 's', variant: 'v', claim: 'a' };
  const findSeed = (expectation, outcome) => {
    const { claims } = tallyVerdicts(17, [verdict('a', outcome, 1)]);
    return createRow(subject, expectation, claims['a'], 1).failingSeed;
  };
  expect(findSeed({ is: 'holds' }, 'violated')).toBe(17);
  expect(findSeed({ is: 'holds' }, 'holds')).toBeUndefined();
  expect(findSeed(sometimes(5, 100), 'violated')).toBeUndefined();
});
