/** Outcome rates. Evaluates a lesson's question for many seeds. */
import { recordRunHistory, type RunHistory } from '../../lesson/run-history.ts';
import { poseQuestion, type PosedQuestion } from '../../lesson/question.ts';
import type { SeedOutcome, SeedRange } from '../../reports/sample.ts';
import { poseLessonQuestion } from '../../run/display/pose-question.ts';
import { buildCluster, getParameters, runCluster } from '../../run/run.ts';
import type { Scenario } from '../../lesson/scenario.ts';
import type { RunSpec } from '../../spec/spec.ts';
import { standardStepper } from '../../kernel/parts/stepper.ts';

/** Runs a spec and records what a question needs. Returns null if the run is too long. */
function playRun(scenario: Scenario, spec: RunSpec): RunHistory | null {
  return createSeedPlayer(scenario, spec)(spec.seed);
}

/** Returns the run's question, or null if it has none. */
export function findQuestion(scenario: Scenario, spec: RunSpec): PosedQuestion | null {
  const run = scenario.question ? playRun(scenario, spec) : null;
  return run && poseLessonQuestion(scenario, spec, run);
}

/** Returns the outcome for each seed in the range, with the rest of the spec unchanged. */
export function sampleOutcomes(
  scenario: Scenario,
  spec: RunSpec,
  { first, last }: SeedRange,
): readonly SeedOutcome[] {
  const { question } = scenario;
  if (!question) return [];
  const play = createSeedPlayer(scenario, spec);
  return Array.from({ length: last - first + 1 }, (_, index) => {
    const seed = first + index;
    const run = play(seed);
    const answer = run ? poseQuestion(question, run)?.answer : undefined;
    return { seed, right: answer?.right ?? null, measure: answer?.measure ?? null };
  });
}

/** Returns a function that runs the spec with any seed. The state machines are built once. */
export function createSeedPlayer(
  scenario: Scenario,
  spec: RunSpec,
): (seed: number) => RunHistory | null {
  const cluster = buildCluster(scenario, spec);
  const stepper = standardStepper();
  const parameters = getParameters(scenario, spec);
  return (seed) => {
    const recorder = recordRunHistory();
    const options = { stepper, recorder, skipFingerprint: true };
    const { verdicts, measured } = runCluster(cluster, { ...spec, seed }, options);
    return recorder.played({ variant: spec.variant, parameters, verdicts, measured });
  };
}
