/** Lesson questions. In every run exactly one choice is correct, and the run determines which. */
import { expect, it } from 'vitest';
import { findQuestion } from '../../../sim-core/explore/seeds/outcome-rates.ts';
import { withQuestionParameters, type PosedQuestion } from '../../../sim-core/lesson/question.ts';
import type { Scenario } from '../../../sim-core/lesson/scenario.ts';
import type { RunSpec } from '../../../sim-core/spec/spec.ts';
import { isDeep } from '../../../sim-core/testing/depth.ts';
import { FEW_SEEDS, PREDICTION_SEEDS, type LessonRuns } from './lesson-runs.ts';

const SEEDS = PREDICTION_SEEDS.first;
/** Minimum percentage of runs that reach the event at which the question is asked. */
const MIN_PERCENT_ASKED = 80;
/** If the answer depends on the seed, no choice may be correct more often than this. */
const MAX_CORRECT_RATE = 0.85;
/** Higher limits for rare races. Making them more frequent would leave too few usable runs. */
const RARE_RACE_RATES: Readonly<Record<string, number>> = { 'ring/job-under-lock': 0.86 };

/** Maximum lengths in characters, so that the text can be read from the back of a classroom. */
const MAX_LENGTH = { text: 230, choice: 70, because: 70, happened: 90, label: 48 } as const;

export function checkQuestion(scenario: Scenario, runs: LessonRuns): void {
  const { question, lesson } = scenario;
  const spec = createDefaultSpec(scenario);
  const posed = findQuestion(scenario, spec)!;

  it('question: asks its question before the answer is visible', () => {
    expect(posed, 'the default run reaches the question').not.toBeNull();
    const { text, choices, stop, answer } = posed;
    expect(text).toMatch(/\?$/);
    expect(choices.length).toBeGreaterThan(1);
    expect(new Set(choices.map((choice) => choice.text)).size).toBe(choices.length);
    expect(answer.shows).toBeGreaterThanOrEqual(stop);
    expect(answer.decides ?? stop).toBeGreaterThanOrEqual(stop);
    const texts = [answer.happened, answer.because, ...choices.map(({ because }) => because)];
    expect(texts.filter((words) => words === '')).toEqual([]);
    expect(texts.join(' ')).not.toMatch(/undefined|null|NaN|\[object/);
  });

  it('question: keeps its texts short', () => {
    const { choices, answer } = posed;
    expect(posed.text.length).toBeLessThanOrEqual(MAX_LENGTH.text);
    expect(answer.happened.length).toBeLessThanOrEqual(MAX_LENGTH.happened);
    expect((answer.label ?? '').length).toBeLessThanOrEqual(MAX_LENGTH.label);
    for (const { text, because } of choices) {
      expect(text.length, text).toBeLessThanOrEqual(MAX_LENGTH.choice);
      expect(because.length, because).toBeLessThanOrEqual(MAX_LENGTH.because);
    }
  });

  it('question: has one correct choice per run, which is hidden and varies by seed', () => {
    const found = collectOutcomes(runs, spec, isDeep(lesson.id) ? SEEDS : FEW_SEEDS);
    expect(found).not.toEqual([]);
    expect(found.filter((run) => run.isGivenAway).map(({ seed }) => seed)).toEqual([]);
    // The rest compares rates, which need the full sample.
    if (!isDeep(lesson.id)) return;
    expect(found.length).toBeGreaterThanOrEqual((SEEDS * MIN_PERCENT_ASKED) / 100);
    // If all runs end alike, the question is about a rule and no outcome rate is shown.
    if (!posed.often) return;
    const rates = posed.choices.map((_, choice) => {
      return found.filter(({ right }) => right === choice).length / found.length;
    });
    expect(Math.max(...rates)).toBeLessThan(RARE_RACE_RATES[lesson.id] ?? MAX_CORRECT_RATE);
    expect(posed.often.counts.every((choice) => posed.choices[choice])).toBe(true);
    const counted = posed.often.counts.reduce((sum, choice) => sum + (rates[choice] ?? 0), 0);
    expect(counted).toBeGreaterThan(0.02);
    expect(counted).toBeLessThan(0.98);
  });

  it('question: asks about existing variants, including the first', () => {
    const known = lesson.variants.map(({ id }) => id);
    const asked = question?.variants ?? known;
    expect(known).toEqual(expect.arrayContaining([...asked]));
    expect(asked).toContain(known[0]);
    for (const variant of asked.slice(1)) {
      const other = findQuestion(scenario, { ...spec, variant });
      expect(other, variant).not.toBeNull();
      expect(other && isGivenAway(other), variant).toBe(false);
    }
  });

  it('question: has a different answer after its suggested edit', () => {
    const change = question?.next?.change;
    if (!change) return;
    const changed = findQuestion(scenario, { ...spec, interventions: [change] })?.answer.right;
    expect(changed).toBeDefined();
    expect(changed).not.toBe(posed.answer.right);
  });
}

function createDefaultSpec({ lesson, question }: Scenario): RunSpec {
  const variant = lesson.variants[0]?.id ?? '';
  const baseSpec = { scenario: lesson.id, variant, parameters: {}, interventions: [] };
  return withQuestionParameters(question, { ...baseSpec, seed: lesson.seed });
}

interface Outcome {
  readonly seed: number;
  readonly right: number;
  readonly isGivenAway: boolean;
}

/** Returns the outcomes of the first variant's runs that reach the question. */
function collectOutcomes(
  runs: LessonRuns,
  { variant, parameters }: RunSpec,
  seeds: number,
): readonly Outcome[] {
  return Array.from({ length: seeds }, (_, index) => index + 1).flatMap((seed) => {
    const { posed } = runs.getRunner(variant, parameters)(seed);
    return posed ? [{ seed, right: posed.answer.right, isGivenAway: isGivenAway(posed) }] : [];
  });
}

/** True if the answer, or the event that decides it, is visible when the question is asked. */
function isGivenAway({ stop, answer }: PosedQuestion): boolean {
  return Math.min(answer.shows, answer.decides ?? stop) < stop;
}
