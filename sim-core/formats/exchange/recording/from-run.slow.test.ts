/** Recorded verdicts keep enough lesson data to be shown as the lesson would show them. */
import { expect, it } from 'vitest';
import { SCENARIOS } from '../../../../scenarios/all.ts';
import { classifyConflict } from '../../../checkers/claims/claim.ts';
import { isObservation } from '../../../lesson/observation.ts';
import { buildCluster, runCluster } from '../../../run/run.ts';
import { toRecording } from './from-run.ts';
import { writeRecording } from './write.ts';

const WORST = ['silent', 'noticed', 'refused'] as const;

it.each(SCENARIOS.map((scenario) => [scenario.lesson.id, scenario] as const))('%s', (id, one) => {
  const { lesson } = one;
  for (const { id: variant, expect: expected } of lesson.variants) {
    const spec = { scenario: id, variant, parameters: {}, seed: lesson.seed, interventions: [] };
    const cluster = buildCluster(one, spec);
    const { trace, verdicts, measured } = runCluster(cluster, spec, { record: true });
    const { links } = cluster.network;
    const run = { lesson, spec, links, trace: trace!, verdicts, measured };
    const recorded = toRecording(run).verdicts;
    const conflicts = recorded.map(({ conflict }) => conflict);
    const worst = WORST.find((conflict) => conflicts.includes(conflict)) ?? null;
    expect(worst).toBe(classifyConflict(lesson.claims, verdicts));
    for (const { claim, kind, hoped = false, promise } of recorded) {
      expect(promise).toBe(lesson.claims.find(({ name }) => name === claim)?.sentence);
      const isOptional = kind === 'eventually' && expected[claim]?.is !== 'holds';
      expect(hoped).toBe(isOptional || isObservation(lesson, variant, claim));
    }
  }
});

it('writes the end of a run of steps without the diagram’s margin', () => {
  const scenario = SCENARIOS.find(({ lesson }) => lesson.id === 'store/counter');
  const { lesson } = scenario;
  const interventions = [{ do: 'steps', steps: [] }];
  const variant = lesson.variants[0].id;
  const spec = { scenario: lesson.id, variant, parameters: {}, seed: 1, interventions };
  const result = runCluster(buildCluster(scenario, spec), spec, { record: true });
  const text = writeRecording(toRecording({ ...result, lesson, spec, links: 'ordered' })).value;
  expect(result.trace.ends).toBe(result.ends + 1);
  expect(JSON.parse(text).ends).toBe(result.ends);
});
