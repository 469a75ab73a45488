/**
 * Lesson questions. The run stops before the deciding event. If the rules decide the outcome, the
 * user predicts it. If the seed decides, the user ticks every outcome that can happen. A run's
 * outcome is computed from the run, so it works for any seed.
 *
 *     ──●────●─────●──┆ ?            `stop` finds this event, `ask` sees what came before it
 *     ──●────●─────●──●───●──●──     `tell` sees all of the run
 */
import { assert } from '../base/assert.ts';
import type { Computation } from '../base/computation.ts';
import type { Pattern } from '../kernel/events/pattern.ts';
import type { TraceEvent } from '../trace/event.ts';
import type { Coverage } from './coverage.ts';
import type { RunHistory } from './run-history.ts';
import type { Intervention, RunSpec } from '../spec/spec.ts';

export interface Question {
  /**
   * Variants in which the question is asked. Defaults to all. If given, it must include the
   * lesson's first variant.
   */
  readonly variants?: readonly string[];
  /** Parameter overrides, for when the defaults make the question too easy. */
  readonly parameters?: { readonly [name: string]: number };
  /** The run stops just before this event. A run without the event is shown without a question. */
  readonly stop: Pattern | ((run: RunHistory) => TraceEvent | null);
  /** @param run only the events before the stop, so the question cannot reveal the answer */
  ask(run: RunHistory): QuestionPrompt;
  /** @param run the complete run */
  tell(run: RunHistory): Answer;
  /**
   * Indices of the choices to offer, in display order. Defaults to all. Stored answers refer to a
   * choice by its index in `ask`, so never reorder or remove choices there.
   */
  readonly order?:
    | readonly number[]
    | ((variant: string, parameters?: RunHistory['parameters']) => readonly number[]);
  /**
   * The lesson's `outcomes.json`, if the seed decides the outcome in any variant. `ask` must then
   * return the same texts for every seed.
   */
  readonly sampled?: SampledOutcomes;
  /**
   * For a user's protocol, in the place of `sampled`: works out which outcomes can happen, or gives
   * null if the code has an error. That may take seconds, so each result is kept.
   */
  readonly findKey?: (
    variant: string,
    parameters: RunHistory['parameters'],
  ) => Computation<AnswerKey | null, never>;
  /** Seeds that every sample includes, to show outcomes that it would otherwise miss. */
  readonly rareSeeds?: readonly number[];
  /** By variant: the answer keys that a correction has changed. Marking still accepts them. */
  readonly releasedKeys?: { readonly [variant: string]: ReleasedKey | undefined };
  /** A follow-up question about 100 runs. Omit it if every run has the same outcome. */
  readonly often?: RateQuestion | ((variant: string) => RateQuestion | null);
  /** A second question, whose answer is valid only for the lesson's default run. */
  readonly next?: NextQuestion;
}

/** Each variant's outcomes with the default parameters. `npm run update` writes them. */
export type SampledOutcomes = { readonly [variant: string]: OutcomeSample | undefined };

/** How a release's answer key differs from the current one, with the question's own parameters. */
interface ReleasedKey {
  /** The choices that the release called possible. */
  readonly possible?: readonly number[];
  /** For each choice, the seeds that had this outcome and now have another. */
  readonly seeds?: readonly (readonly number[])[];
}

export interface OutcomeSample {
  /** Number of sampled runs that reached the question. */
  readonly runs: number;
  /** For each choice, the seed of a run with that outcome, or null if no run had it. */
  readonly seeds: readonly (number | null)[];
}

/** Words in `backquotes` are identifiers, and words in *stars* are values. */
export interface QuestionPrompt {
  /**
   * One or two sentences, ending with the question. With `Question.sampled`, they only describe the
   * situation, and "Which of these can happen?" is appended. With `findKey`, they may do either.
   */
  readonly text: string;
  /** Two to five choices. Each should be something that people really believe. */
  readonly choices: readonly Choice[];
}

export interface Choice {
  readonly text: string;
  /** A short reason why someone would pick this choice. The correct choice needs a reason too. */
  readonly because: string;
  /** Why this outcome cannot happen. It is used in the variants in which no sampled run has it. */
  readonly whyNot?: string;
  /**
   * A safety claim that every run with this outcome violates. If the claim was model-checked, then
   * so was the outcome's absence.
   */
  readonly violates?: string;
}

/** Whether an outcome can happen, with the evidence. */
export type Possibility =
  | {
      readonly isPossible: true;
      readonly seed: number;
      /** If only a search found the outcome: the steps that a run with this seed must follow. */
      readonly interventions?: readonly Intervention[];
    }
  | { readonly isPossible: false; readonly coverage: Coverage };

/** One entry per choice. */
export type AnswerKey = readonly Possibility[];

export interface Answer {
  /** Index of the one correct choice. */
  readonly right: number;
  /** The outcome in one short sentence, used as a title. */
  readonly happened: string;
  /** The cause of the outcome, in one or two sentences. */
  readonly because: string;
  /** The deciding event. */
  readonly decides: TraceEvent | null;
  /** Short label for the deciding event: "B was first, by 1.6 ms". */
  readonly label?: string;
  /** The event at which the outcome is visible, or null for the end of the run. */
  readonly shows: TraceEvent | null;
  /** This run's value of the quantity in `RateQuestion.by`, or null if it has none. */
  readonly measure?: number | null;
}

export interface RateQuestion {
  /** "In how many of 100 runs does the first to write read the other's value?" */
  readonly ask: string;
  /** Indices of the choices to count. */
  readonly counts: readonly number[];
  /** Label for the runs whose correct choice is in `counts`: "read the other's value". */
  readonly yes: string;
  /** Label for the remaining runs. */
  readonly no: string;
  /** The quantity that determines each run's outcome, if there is one. */
  readonly by?: {
    /** "Arrival of the `get`, relative to the other client's `update`" */
    readonly title: string;
    /** With `ms`, values are given in microseconds and displayed in milliseconds. */
    readonly unit: 'ms' | 'times';
  };
}

export interface NextQuestion {
  /** "Which single message could you move to change the answer?" */
  readonly ask: string;
  readonly answer: string;
  /** An edit that illustrates the answer by changing the run's outcome. */
  readonly change?: Intervention;
}

/** A question about one run, with its answer. Plain data. */
export interface PosedQuestion extends QuestionPrompt {
  /** Index of the event before which the run stops. */
  readonly stop: number;
  /** Indices of the choices to offer, in display order. */
  readonly order: readonly number[];
  /** One entry per choice if the user ticks what can happen, or null if the user predicts. */
  readonly possibilities: readonly Possibility[] | null;
  /** This run's outcome. */
  readonly answer: PosedAnswer;
  readonly often: RateQuestion | null;
  readonly next: NextQuestion | null;
}

/** An answer that refers to events by index. */
interface PosedAnswer extends Omit<Answer, 'decides' | 'shows' | 'measure'> {
  readonly decides: number | null;
  readonly shows: number;
  readonly measure: number | null;
}

/**
 * Applies the question's parameter overrides to a spec. The spec's own parameters take precedence.
 */
export function withQuestionParameters<Spec extends Pick<RunSpec, 'parameters'>>(
  question: Question | undefined,
  spec: Spec,
): Spec {
  return { ...spec, parameters: { ...question?.parameters, ...spec.parameters } };
}

/**
 * Poses the question as a prediction. Returns null if it does not apply to this run.
 * `poseLessonQuestion` adds the possibilities.
 */
export function poseQuestion(question: Question, run: RunHistory): PosedQuestion | null {
  if (question.variants && !question.variants.includes(run.variant)) return null;
  const stop = findStop(question, run);
  if (!stop) return null;
  const { text, choices } = question.ask(run.before(stop));
  const { decides, shows, measure = null, ...answer } = question.tell(run);
  if (!choices[answer.right]) return null;
  const last = run.events.length - 1;
  assert(stop.index > 0, 'at least one event precedes the question’s stop');
  const { often = null, next = null, order = [...choices.keys()] } = question;
  const listed = typeof order === 'function' ? order(run.variant, run.parameters) : order;
  const offered = listed.filter((index) => index < choices.length);
  return {
    text,
    choices,
    next,
    order: offered.includes(answer.right) ? offered : [...offered, answer.right],
    possibilities: null,
    stop: stop.index,
    answer: { ...answer, decides: decides?.index ?? null, shows: shows?.index ?? last, measure },
    often: typeof often === 'function' ? often(run.variant) : often,
  };
}

/** Lists the indices of the choices that make up the correct answer, in ascending order. */
export function listCorrectChoices({ order, possibilities, answer }: PosedQuestion): number[] {
  if (!possibilities) return [answer.right];
  return order.filter((choice) => possibilities[choice]?.isPossible).toSorted((a, b) => a - b);
}

/** True if exactly the correct choices were picked. */
export function isCorrectAnswer(question: PosedQuestion, picked: readonly number[]): boolean {
  const correct = listCorrectChoices(question);
  return new Set(picked).size === correct.length && correct.every((one) => picked.includes(one));
}

function findStop({ stop }: Question, run: RunHistory): TraceEvent | null {
  return typeof stop === 'function' ? stop(run) : run.first(stop);
}
