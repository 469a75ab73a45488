/**
 * What a lesson asks before it shows how a run goes on. The run stops before the event that
 * decides; the visitor predicts; then the run itself has the answer, whatever its seed.
 *
 *     ──●────●─────●──┆ ?            `stop` finds this event, `ask` sees what came before it
 *     ──●────●─────●──●───●──●──     `tell` sees all of the run
 */
import { assert } from '../base/assert.ts';
import type { Pattern } from '../kernel/pattern.ts';
import type { TraceEvent } from '../trace/event.ts';
import type { Played } from './played.ts';
import type { Intervention, RunSpec } from './spec.ts';

export interface Question {
  /** Where a run may be asked about; left out: in every variant. The first is always among them. */
  readonly variants?: readonly string[];
  /** Parameters that it is asked with, where the usual ones make it too easy. */
  readonly parameters?: { readonly [name: string]: number };
  /** The run stops just before this event. A run that has none is shown without a question. */
  readonly stop: Pattern | ((run: Played) => TraceEvent | null);
  /** @param run as far as it has come: what is asked cannot give anything away */
  ask(run: Played): Asked;
  /** @param run all of it */
  tell(run: Played): Answer;
  /** What is asked of a hundred runs; left out where each of them ends in the same way. */
  readonly often?: HowOften | ((variant: string) => HowOften | null);
  /** A second question, whose answer is true of the lesson's own first run alone. */
  readonly next?: NextQuestion;
}

/** Words in `backquotes` are identifiers, those in *stars* are values. */
export interface Asked {
  /** Up to two sentences, of which the last is the question. */
  readonly text: string;
  /** Two to five. Each is something that people really believe. */
  readonly choices: readonly Choice[];
}

interface Choice {
  readonly text: string;
  /** Why somebody believes it, in a few words; of the right one too. */
  readonly because: string;
}

export interface Answer {
  /** The choice that came true, from 0. Exactly one does. */
  readonly right: number;
  /** What happened, as a title: one short sentence. */
  readonly happened: string;
  /** What made the difference, in one or two sentences. */
  readonly because: string;
  /** The event that made it. */
  readonly decides: TraceEvent | null;
  /** In a few words beside that event: "B was first, by 1.6 ms". */
  readonly label?: string;
  /** Where the answer is there to be seen; null: at the end of the run. */
  readonly shows: TraceEvent | null;
  /** What parts a hundred runs, as `HowOften` says; null where this run has no such number. */
  readonly measure?: number | null;
}

export interface HowOften {
  /** "In how many of 100 runs does the first to write read the other's value?" */
  readonly ask: string;
  /** The choices that count, from 0. */
  readonly counts: readonly number[];
  /** What is said of a run that counts, after its number: "read the other's value". */
  readonly yes: string;
  /** ... and of one that does not. */
  readonly no: string;
  /** The number that decides each run; left out where there is none. */
  readonly by?: {
    /** "When the `get` reached the server, from the other's `update`" */
    readonly title: string;
    /** Of a time the numbers are microseconds. */
    readonly unit: 'ms' | 'times';
  };
}

export interface NextQuestion {
  /** "Which one message, moved, would change the answer?" */
  readonly ask: string;
  readonly answer: string;
  /** The change that it speaks of: with it the run ends otherwise. */
  readonly change?: Intervention;
}

/** A question about one run, with its answer. Plain data. */
export interface PosedQuestion extends Asked {
  /** The number of the event before which the run stops. */
  readonly stop: number;
  readonly answer: PosedAnswer;
  readonly often: HowOften | null;
  readonly next: NextQuestion | null;
}

/** Events by their numbers. */
interface PosedAnswer extends Omit<Answer, 'decides' | 'shows' | 'measure'> {
  readonly decides: number | null;
  readonly shows: number;
  readonly measure: number | null;
}

/** The spec of a run that is asked about: with what the question wants otherwise than usual. */
export function askedSpec<Spec extends Pick<RunSpec, 'parameters'>>(
  question: Question | undefined,
  spec: Spec,
): Spec {
  return { ...spec, parameters: { ...question?.parameters, ...spec.parameters } };
}

/** Null where a run has no such moment. */
export function poseQuestion(question: Question, run: Played): PosedQuestion | null {
  if (question.variants && !question.variants.includes(run.variant)) return null;
  const stop = stopIn(question, run);
  if (!stop) return null;
  const { text, choices } = question.ask(run.before(stop));
  const { decides, shows, measure = null, ...answer } = question.tell(run);
  if (!choices[answer.right]) return null;
  const last = run.events.length - 1;
  assert(stop.index > 0, 'a question is asked of a run that has begun');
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

function stopIn({ stop }: Question, run: Played): TraceEvent | null {
  return typeof stop === 'function' ? stop(run) : run.first(stop);
}
