/** Recorded verdicts keep enough lesson data to be shown as the lesson would show them. */
import { expect, it } from 'vitest';
import { SCENARIOS } from '../../../scenarios/all.ts';
import { conflictOf } from '../../checkers/claim.ts';
import { isObservation } from '../../run/observation.ts';
import { builtOf, runBuilt } from '../../run/run.ts';
import { recordingOfRun } from './from-run.ts';

const WORST = ['silent', 'noticed', 'refused'] as const;

it.each(SCENARIOS.map((scenario) => [scenario.lesson.id, scenario] as const))('%s', (id, one) => {
  const { lesson } = one;
  for (const { id: variant, expect: expected } of lesson.variants) {
    const spec = { scenario: id, variant, parameters: {}, seed: lesson.seed, interventions: [] };
    const built = builtOf(one, spec);
    const { trace, verdicts, measured } = runBuilt(built, spec, { record: true });
    const { links } = built.network;
    const run = { lesson, spec, links, trace: trace!, verdicts, measured };
    const recorded = recordingOfRun(run).verdicts;
    const signs = recorded.map(({ conflict }) => conflict);
    const worst = WORST.find((conflict) => signs.includes(conflict)) ?? null;
    expect(worst).toBe(conflictOf(lesson.claims, verdicts));
    for (const { claim, kind, hoped = false, promise } of recorded) {
      expect(promise).toBe(lesson.claims.find(({ name }) => name === claim)?.sentence);
      const mayNotCome = kind === 'eventually' && expected[claim]?.is !== 'holds';
      expect(hoped).toBe(mayNotCome || isObservation(lesson, variant, claim));
    }
  }
});
