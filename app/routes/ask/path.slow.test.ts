/** The figures on a lesson's path: they have steps, and never mark correct behaviour in red. */
import { describe, expect, it } from 'vitest';
import { SCENARIOS } from '../../../scenarios/all.ts';
import { cacheResults } from '../../../scenarios/testing/cached-builds.ts';
import { listSteps } from '../../model/figure/steps.ts';
import { openRun } from '../../model/run/open-run.ts';
import { buildRunPayload } from '../../worker/run-payload.ts';

describe.each(SCENARIOS)('$lesson.id', ({ lesson }) => {
  const open = cacheResults((variant: string, seed: number) => {
    const spec = { scenario: lesson.id, variant, seed, parameters: {}, interventions: [] };
    const payload = buildRunPayload(SCENARIOS, spec, true).value!;
    const run = openRun(payload);
    const violated = run.verdicts.filter(({ tone }) => tone === 'violated');
    return {
      question: payload.question,
      steps: listSteps(run),
      violated: violated.map(({ claim }) => claim),
    };
  });
  const first = lesson.variants[0]!;

  it('answers its question with at least three steps', () => {
    const { steps, violated } = open(first.id, lesson.seed);
    expect(steps.length).toBeGreaterThanOrEqual(3);
    expect(first.kind === 'correct' ? violated : []).toEqual([]);
  });

  it('has steps in the run of each possible outcome', () => {
    const possibilities = open(first.id, lesson.seed).question?.possibilities ?? [];
    const seeds = possibilities.flatMap((one) => (one.isPossible ? [one.seed] : []));
    expect(seeds.filter((seed) => open(first.id, seed).steps.length < 2)).toEqual([]);
  });

  it('shows its fix with steps and without a violation', () => {
    const { variant, seed = lesson.seed } = lesson.fix!;
    if (variant === undefined) {
      expect(lesson.fix!.seed).toBeUndefined();
      return;
    }
    const { steps, violated } = open(variant, seed);
    expect(steps.length).toBeGreaterThanOrEqual(2);
    expect(violated).toEqual([]);
  });
});
