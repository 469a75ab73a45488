/** Property tests of the repaired ring, over many runs with one or two random faults. */
import { describe, expect, it } from 'vitest';
import { ms } from '../../../sim-core/base/time.ts';
import { at } from '../../../sim-core/kernel/schedule/script.ts';
import { heal, partition } from '../../../sim-core/network/faults.ts';
import { MASTER, type RingOptions } from './index.ts';
import { findViolations } from './testing/properties.ts';
import { summarizeOutcome, runResize } from './testing/outcome.ts';
import { randomRun } from './testing/random-faults.ts';

/** Thousands of runs were tried when this test was written. */
const RUNS = 60;

describe(`over ${RUNS} runs with one or two faults`, () => {
  it.each([0, 1, 2, 3, 4, 5])(
    'loses no job, records no result twice and uses one list: part %i',
    (part) => {
      const seeds = Array.from({ length: RUNS / 6 }, (_, n) => 1 + part + 6 * n);
      expect(seeds.flatMap((seed) => checkSeed(seed, {}))).toEqual([]);
    },
  );

  it('eventually uses two lists at once if members have no lease', () => {
    const found = () => {
      for (let seed = 1; seed <= RUNS; seed++) {
        const [problem] = checkSeed(seed, { lease: null });
        if (problem) return problem;
      }
      return 'nothing';
    };
    expect(found()).toMatch(/uses the list/);
  });
});

function checkSeed(seed: number, overrides: RingOptions['repairs']): string[] {
  const run = randomRun(seed);
  const options = { ...run.options, repairs: { ...run.options.repairs, ...overrides } };
  const found = findViolations(runResize(run.change, options, run.worldOptions), {
    ...run,
    options,
  });
  return found.map((problem) => `seed ${seed}, ${run.description}: ${problem}`);
}

/**
 * The partition lasts four seconds, and both sides keep working, A with the old list. The expected
 * values come from an independent model, except job 48: A forgets its jobs when it rejoins, and a
 * record without fencing does not count the results of a dropped member.
 */
describe('A is partitioned from the Master but not from the record', () => {
  it.each([
    [{ refuses: false, lease: null }, 'twice 24 26 31 33 36 38 43 45 48', true],
    [{ lease: null }, 'twice 24', false],
    [{}, '', false],
  ])('with %o', (overrides, twice, hasTwoLists) => {
    // Drop A exactly one second after its last reply. The result depends on A's job at that moment.
    const repairs = { ...overrides, check: ms(100), checks: 11 };
    const script = [at(ms(450), partition(['A'], [MASTER])), at(ms(4450), heal())];
    const run = runResize('3 to 4', { jobs: 48, repairs }, { script, ends: ms(14_000) });
    const outcome = summarizeOutcome(run, '3 to 4', 48);
    expect(outcome).toMatch(/^normal, ABCD work/);
    expect(outcome).not.toContain('never');
    expect(/twice [\d ]+/.exec(outcome)?.[0] ?? '').toBe(twice);
    expect(outcome.includes('two lists')).toBe(hasTwoLists);
  });
});
