/** How many seeds end in which way: a lesson's question, answered by run after run. */
import { recordPlayed, type Played } from '../run/played.ts';
import { poseQuestion, type PosedQuestion } from '../run/question.ts';
import { builtOf, parametersOf, runBuilt } from '../run/run.ts';
import type { Scenario } from '../run/scenario.ts';
import type { RunSpec } from '../run/spec.ts';
import { standardStepper } from '../kernel/stepper.ts';
import type { SeedRange } from './tally.ts';

/** How one run ended, in the words of the question. */
export interface SeedOutcome {
  readonly seed: number;
  /** The choice that came true; null: this run has no moment to ask about. */
  readonly right: number | null;
  /** What `HowOften.by` names; null where there is none. */
  readonly measure: number | null;
}

/** Runs a spec and reads it as a question does; null for a run that is too long for that. */
function playRun(scenario: Scenario, spec: RunSpec): Played | null {
  return seedPlayer(scenario, spec)(spec.seed);
}

/** The question of a run; null where it has none. */
export function questionOf(scenario: Scenario, spec: RunSpec): PosedQuestion | null {
  const { question } = scenario;
  const run = question ? playRun(scenario, spec) : null;
  return question && run ? poseQuestion(question, run) : null;
}

/** Every seed of the range, all else as the spec says. */
export function outcomesOf(
  scenario: Scenario,
  spec: RunSpec,
  { first, last }: SeedRange,
): readonly SeedOutcome[] {
  const { question } = scenario;
  if (!question) return [];
  const play = seedPlayer(scenario, spec);
  return Array.from({ length: last - first + 1 }, (_, place) => {
    const seed = first + place;
    const run = play(seed);
    const answer = run ? poseQuestion(question, run)?.answer : undefined;
    return { seed, right: answer?.right ?? null, measure: answer?.measure ?? null };
  });
}

/** The same variant under many seeds: its charts are built once. */
export function seedPlayer(scenario: Scenario, spec: RunSpec): (seed: number) => Played | null {
  const built = builtOf(scenario, spec);
  const stepper = standardStepper();
  const parameters = parametersOf(scenario, spec);
  return (seed) => {
    const recorder = recordPlayed();
    const options = { stepper, recorder, isAnonymous: true };
    const { verdicts, measured } = runBuilt(built, { ...spec, seed }, options);
    return recorder.played({ variant: spec.variant, parameters, verdicts, measured });
  };
}
