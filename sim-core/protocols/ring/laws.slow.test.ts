/** One or two faults of any kind, in many runs: what a repaired ring keeps to all the same. */
import { describe, expect, it } from 'vitest';
import { ms } from '../../base/time.ts';
import { at } from '../../kernel/script.ts';
import { heal, partition } from '../../network/faults.ts';
import { MASTER, type RingOptions } from './index.ts';
import { problemsOf } from './testing/laws.ts';
import { outcomeOf, resized } from './testing/outcome.ts';
import { randomRun } from './testing/random-faults.ts';

/** Thousands were tried when this was written. */
const RUNS = 60;

describe(`over ${RUNS} runs with one or two faults`, () => {
  it.each([0, 1, 2, 3, 4, 5])(
    'no job is lost, no result twice, one list at work: part %i',
    (part) => {
      const seeds = Array.from({ length: RUNS / 6 }, (_, n) => 1 + part + 6 * n);
      expect(seeds.flatMap((seed) => problemsIn(seed, {}))).toEqual([]);
    },
  );

  it('two lists are at work sooner or later if members have no lease', () => {
    const found = () => {
      for (let seed = 1; seed <= RUNS; seed++) {
        const [problem] = problemsIn(seed, { lease: null });
        if (problem) return problem;
      }
      return 'nothing';
    };
    expect(found()).toMatch(/works by the list/);
  });
});

function problemsIn(seed: number, less: RingOptions['repairs']): string[] {
  const run = randomRun(seed);
  const options = { ...run.options, repairs: { ...run.options.repairs, ...less } };
  const found = problemsOf(resized(run.change, options, run.more), { ...run, options });
  return found.map((problem) => `seed ${seed}, ${run.words}: ${problem}`);
}

/** For four seconds, and both work on: A by the old list. Found with another model, as above. */
describe('a wall between the Master and A, and none between A and the record', () => {
  it.each([
    [{ refuses: false, lease: null }, 'twice 24 26 31 33 36 38 43 45', true],
    [{ lease: null }, 'twice 24', false],
    [{}, '', false],
  ])('with %o', (less, twice, hasTwoLists) => {
    // A second after the last answer, to the moment: what A has in hand then is the point.
    const repairs = { ...less, check: ms(100), checks: 11 };
    const script = [at(ms(450), partition(['A'], [MASTER])), at(ms(4450), heal())];
    const run = resized('3 to 4', { jobs: 48, repairs }, { script, ends: ms(14_000) });
    const outcome = outcomeOf(run, '3 to 4', 48);
    expect(outcome).toMatch(/^normal, ABCD work/);
    expect(outcome).not.toContain('never');
    expect(/twice [\d ]+/.exec(outcome)?.[0] ?? '').toBe(twice);
    expect(outcome.includes('two lists')).toBe(hasTwoLists);
  });
});
