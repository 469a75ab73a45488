/**
 * Prediction questions. The run stops before the deciding event, and the user predicts the outcome.
 * The correct answer is computed from the run, so it works for any seed.
 *
 *     ──●────●─────●──┆ ?            `stop` finds this event, `ask` sees what came before it
 *     ──●────●─────●──●───●──●──     `tell` sees all of the run
 */
import { assert } from '../base/assert.ts';
import type { Pattern } from '../kernel/pattern.ts';
import type { TraceEvent } from '../trace/event.ts';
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
  /** A follow-up question about 100 runs. Omit it if every run has the same outcome. */
  readonly often?: RateQuestion | ((variant: string) => RateQuestion | null);
  /** A second question, whose answer is valid only for the lesson's default run. */
  readonly next?: NextQuestion;
}

/** Words in `backquotes` are identifiers, and words in *stars* are values. */
export interface QuestionPrompt {
  /** One or two sentences, ending with the question. */
  readonly text: string;
  /** Two to five choices. Each should be something that people really believe. */
  readonly choices: readonly Choice[];
}

interface Choice {
  readonly text: string;
  /** A short reason why someone would pick this choice. The correct choice needs a reason too. */
  readonly because: string;
}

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

/** Returns null if the question does not apply to this run. */
export function poseQuestion(question: Question, run: RunHistory): PosedQuestion | null {
  if (question.variants && !question.variants.includes(run.variant)) return null;
  const stop = findStop(question, run);
  if (!stop) return null;
  const { text, choices } = question.ask(run.before(stop));
  const { decides, shows, measure = null, ...answer } = question.tell(run);
  if (!choices[answer.right]) return null;
  const last = run.events.length - 1;
  assert(stop.index > 0, 'at least one event precedes the question’s stop');
  const { often = null, next = null } = question;
  return {
    text,
    choices,
    next,
    stop: stop.index,
    answer: { ...answer, decides: decides?.index ?? null, shows: shows?.index ?? last, measure },
    often: typeof often === 'function' ? often(run.variant) : often,
  };
}

function findStop({ stop }: Question, run: RunHistory): TraceEvent | null {
  return typeof stop === 'function' ? stop(run) : run.first(stop);
}
