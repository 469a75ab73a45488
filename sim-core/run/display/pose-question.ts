/**
 * Choice of a question's form. If a variant's runs end in several ways, no one can reason out which
 * way one seed goes, so the question asks which outcomes can happen.
 */
import { finish } from '../../base/computation.ts';
import { canonical } from '../../base/json.ts';
import type { Result } from '../../base/result.ts';
import type { Coverage } from '../../lesson/coverage.ts';
import { poseQuestion, withQuestionParameters } from '../../lesson/question.ts';
import type { AnswerKey, Choice, OutcomeSample } from '../../lesson/question.ts';
import type { PosedQuestion, Possibility } from '../../lesson/question.ts';
import type { RunHistory } from '../../lesson/run-history.ts';
import type { Scenario } from '../../lesson/scenario.ts';
import type { RunSpec } from '../../spec/spec.ts';
import { computeCoverage } from './claim-coverage.ts';
import { getParameters } from '../run.ts';

const PREDICT = 'What happens in this run?';
const TICK = 'Which of these can happen?';

/** Returns null if the lesson's question does not apply to this run. */
export function poseLessonQuestion(
  scenario: Scenario,
  spec: RunSpec,
  run: RunHistory,
): PosedQuestion | null {
  const { question } = scenario;
  const posed = question ? poseQuestion(question, run) : null;
  if (posed && scenario.today) return applyTodaysKey(posed, scenario.today, run, spec.seed);
  if (posed && question?.findKey) {
    const key = finish(question.findKey(run.variant, run.parameters));
    return key && applyKey(posed, key, spec.seed);
  }
  if (!posed || !question?.sampled) return posed;
  const sample = hasSampledParameters(scenario, spec) ? question.sampled[spec.variant] : undefined;
  if (!sample || sample.seeds.filter((seed) => seed !== null).length < 2)
    return { ...posed, text: `${posed.text} ${PREDICT}` };
  const possibilities = posed.choices.map((choice, index): Possibility => {
    // This run proves its own outcome possible, even if the sample missed that outcome.
    const seed = index === posed.answer.right ? spec.seed : (sample.seeds[index] ?? null);
    if (seed !== null) return { isPossible: true, seed };
    return { isPossible: false, coverage: findCoverage(scenario, spec.variant, choice, sample) };
  });
  return { ...posed, text: `${posed.text} ${TICK}`, possibilities };
}

/**
 * A question about an old run gets its key from today's rules. If they do not allow that run's
 * outcome, the user only predicts it.
 */
function applyTodaysKey(
  posed: PosedQuestion,
  today: Result<Scenario>,
  { variant, parameters }: RunHistory,
  seed: number,
): PosedQuestion {
  const findKey = today.ok ? today.value.question?.findKey : undefined;
  const key = findKey ? finish(findKey(variant, parameters)) : null;
  if (key?.[posed.answer.right]?.isPossible) return applyKey(posed, key, seed);
  return { ...posed, text: posed.text.endsWith('?') ? posed.text : `${posed.text} ${PREDICT}` };
}

/** An author's own question needs no second one. */
function applyKey(posed: PosedQuestion, key: AnswerKey, seed: number): PosedQuestion {
  const possibilities = key.with(posed.answer.right, { isPossible: true, seed });
  const isOpen = possibilities.filter(({ isPossible }) => isPossible).length > 1;
  const text = posed.text.endsWith('?') ? posed.text : `${posed.text} ${isOpen ? TICK : PREDICT}`;
  return { ...posed, text, possibilities: isOpen ? possibilities : null };
}

/** Returns the question in the form that asks for its own run's outcome. */
export function asPrediction(posed: PosedQuestion): PosedQuestion {
  return { ...posed, text: posed.text.replace(TICK, PREDICT), possibilities: null };
}

/** Other parameters may allow other outcomes, so the stored sample does not apply to them. */
function hasSampledParameters(scenario: Scenario, spec: RunSpec): boolean {
  const sampled = withQuestionParameters(scenario.question, { ...spec, parameters: {} });
  return canonical(getParameters(scenario, spec)) === canonical(getParameters(scenario, sampled));
}

/** Returns the strongest evidence that an outcome cannot happen. */
function findCoverage(
  scenario: Scenario,
  variant: string,
  { violates }: Choice,
  { runs }: OutcomeSample,
): Coverage {
  const checked = violates === undefined ? undefined : computeCoverage(scenario, variant)[violates];
  if (checked && checked.on !== 'seeds' && checked.exercised !== false) return checked;
  return { on: 'seeds', seeds: runs, why: 'Sampling cannot prove that an outcome is impossible.' };
}
