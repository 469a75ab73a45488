/**
 * The sweep: every per-lesson check on every lesson of a family. A lesson's checks run together,
 * and share its state machines and its seeded runs. A test's name starts with the lesson and the
 * check, so `-t "locks/lease search"` selects one check of one lesson.
 */
import { afterAll, describe } from 'vitest';
import type { Scenario } from '../../../sim-core/lesson/scenario.ts';
import { isDeep } from '../../../sim-core/testing/depth.ts';
import { checkDiagram } from './diagram.ts';
import { checkEventKinds } from './event-kinds.ts';
import { checkExpectations, checkRates } from './expectations.ts';
import { checkFingerprints } from './fingerprints.ts';
import { checkGoal } from './goal.ts';
import { LessonRuns } from './lesson-runs.ts';
import { checkMemories } from './memories.ts';
import { checkOutcomes } from './outcomes.ts';
import { checkParameters } from './parameters.ts';
import { checkProperties } from './properties.ts';
import { checkQuestion } from './question.ts';
import { checkAllOrders, checkSearch } from './search.ts';
import { checkShrinking } from './shrinking.ts';
import { checkSteppers } from './steppers.ts';
import { checkStory } from './story.ts';
import { checkToleratedEdits } from './tolerated-edits.ts';

const CHECKS: readonly ((scenario: Scenario, runs: LessonRuns) => void)[] = [
  checkFingerprints,
  checkOutcomes,
  checkExpectations,
  checkQuestion,
  checkGoal,
  checkDiagram,
  checkStory,
  checkParameters,
  checkEventKinds,
  checkShrinking,
  checkMemories,
  checkSearch,
];

/** These run only for a deep lesson, for which some of the others also use more seeds. */
const DEEP_CHECKS: typeof CHECKS = [checkRates, checkToleratedEdits, checkSteppers, checkAllOrders];

export function sweep(scenarios: readonly Scenario[]): void {
  for (const scenario of scenarios) {
    describe(scenario.lesson.id, () => {
      const runs = new LessonRuns(scenario);
      afterAll(() => runs.clear());
      const checks = isDeep(scenario.lesson.id) ? [...CHECKS, ...DEEP_CHECKS] : CHECKS;
      for (const check of checks) check(runs.scenario, runs);
      // Determinism includes building the cluster, so this check shares nothing.
      checkProperties(scenario);
    });
  }
}
