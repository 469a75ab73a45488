/** A lesson's `outcomes.json`: the outcomes of its question that occur in sampled runs. */
import type { Verdict } from '../../../sim-core/checkers/claims/claim.ts';
import { createSeedPlayer } from '../../../sim-core/explore/seeds/outcome-rates.ts';
import { poseQuestion, withQuestionParameters } from '../../../sim-core/lesson/question.ts';
import type { OutcomeSample, PosedQuestion } from '../../../sim-core/lesson/question.ts';
import type { SampledOutcomes } from '../../../sim-core/lesson/question.ts';
import type { Scenario } from '../../../sim-core/lesson/scenario.ts';
import type { RunSpec } from '../../../sim-core/spec/spec.ts';

/** Most users see only the first variant's question, so it gets the larger sample. */
export const STORED_SEEDS = { first: 1000, others: 200 } as const;

export interface QuestionSample {
  readonly outcomes: SampledOutcomes;
  /** For each variant, the number of runs with each outcome. */
  readonly counts: { readonly [variant: string]: readonly number[] };
  /** Runs that contradict the question. */
  readonly mistakes: readonly string[];
}

export interface PosedRun {
  /** Null if the run does not reach the question. */
  readonly posed: PosedQuestion | null;
  readonly verdicts: readonly Verdict[];
}

type Runner = (seed: number) => PosedRun;

/** Lists the default run of each variant in which the lesson asks its question. */
export function listAskedSpecs({ lesson, question }: Scenario): readonly RunSpec[] {
  const { id: scenario, seed } = lesson;
  return lesson.variants
    .filter(({ id }) => question?.variants?.includes(id) ?? true)
    .map(({ id: variant }) => ({ scenario, variant, seed, parameters: {}, interventions: [] }))
    .map((spec) => withQuestionParameters(question, spec));
}

/** @param size the number of seeds per variant; defaults to the size of the stored samples */
export function sampleQuestion(
  scenario: Scenario,
  size?: number,
  getRunner = (spec: RunSpec): Runner => createRunner(scenario, spec),
): QuestionSample {
  const samples = listAskedSpecs(scenario).map((spec, index) => {
    const seeds = size ?? (index === 0 ? STORED_SEEDS.first : STORED_SEEDS.others);
    return { variant: spec.variant, ...sampleVariant(scenario, getRunner(spec), seeds) };
  });
  return {
    outcomes: Object.fromEntries(samples.map(({ variant, sample }) => [variant, sample])),
    counts: Object.fromEntries(samples.map(({ variant, counts }) => [variant, counts])),
    mistakes: samples.flatMap(({ variant, mistakes }) => {
      return mistakes.map((mistake) => `${scenario.lesson.id}, ${variant}: ${mistake}`);
    }),
  };
}

/** The lesson's seed comes first, so that it is the example of its outcome. */
export function listSampleSeeds({ lesson, question }: Scenario, size: number): number[] {
  const ordinary = Array.from({ length: size }, (_, index) => index + 1);
  return [...new Set([lesson.seed, ...(question?.rareSeeds ?? []), ...ordinary])].slice(0, size);
}

function createRunner(scenario: Scenario, spec: RunSpec): Runner {
  const { question } = scenario;
  const play = createSeedPlayer(scenario, spec);
  return (seed) => {
    const run = play(seed);
    return {
      posed: question && run ? poseQuestion(question, run) : null,
      verdicts: run?.verdicts ?? [],
    };
  };
}

interface VariantSample {
  readonly sample: OutcomeSample;
  readonly counts: readonly number[];
  /** The first mistake only, because the other seeds usually repeat it. */
  readonly mistakes: readonly string[];
}

function sampleVariant(scenario: Scenario, runSeed: Runner, size: number): VariantSample {
  const { question } = scenario;
  const mistakes: string[] = [];
  const outcomes: { readonly seed: number; readonly right: number }[] = [];
  let first: PosedQuestion | null = null;
  for (const seed of listSampleSeeds(scenario, size)) {
    const { posed, verdicts } = runSeed(seed);
    if (!posed) continue;
    first ??= posed;
    outcomes.push({ seed, right: posed.answer.right });
    const mistake = question?.sampled ? findMistake(posed, first, verdicts) : null;
    if (mistake !== null) mistakes.push(`with seed ${seed}, ${mistake}`);
  }
  const byChoice = (first?.choices ?? []).map((_, choice) => {
    return outcomes.filter(({ right }) => right === choice);
  });
  return {
    sample: { runs: outcomes.length, seeds: byChoice.map((runs) => runs[0]?.seed ?? null) },
    counts: byChoice.map((runs) => runs.length),
    mistakes: mistakes.slice(0, 1),
  };
}

function findMistake(
  posed: PosedQuestion,
  first: PosedQuestion,
  verdicts: readonly Verdict[],
): string | null {
  if (describeWording(posed) !== describeWording(first))
    return 'the question has other texts than with the lesson’s seed.';
  const claim = posed.choices[posed.answer.right]?.violates;
  const verdict = verdicts.find((one) => one.claim === claim);
  return verdict && verdict.outcome !== 'violated'
    ? `the run’s outcome does not violate “${verdict.claim}”.`
    : null;
}

function describeWording({ text, choices }: PosedQuestion): string {
  return [text, ...choices.flatMap((one) => [one.text, one.because, one.whyNot])].join('\n');
}
