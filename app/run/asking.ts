/**
 * A run whose end is held back: the visitor sees its beginning and is asked how it goes on. Until
 * there is an answer nothing on the page comes from the rest of it.
 */
import { cutTrace } from '../../sim-core/trace/cut.ts';
import { openMoments } from '../../sim-core/trace/moment.ts';
import type { PosedQuestion } from '../../sim-core/run/question.ts';
import { spansOf } from '../../sim-core/trace/spans.ts';
import { openTrace } from '../../sim-core/trace/trace.ts';
import type { Sureness } from '../../sim-core/teaching/answer.ts';
import type { Axis } from '../axis/axis.ts';
import { paceOf } from '../axis/pace.ts';
import { fitTo, type TimeView } from '../axis/view.ts';
import type { OpenRun } from './open-run.ts';

export interface Asking {
  readonly question: PosedQuestion;
  readonly whole: OpenRun;
  /** What the visitor has predicted; null: nothing yet. */
  readonly given: GivenChoice | null;
  /** The run has been played on to where the answer is there to be seen. */
  readonly told: boolean;
}

export interface GivenChoice {
  /** From 0; null: a whole room has voted, and not on this device. */
  readonly choice: number | null;
  readonly sure: Sureness;
  /** The stored choice, if the user had answered this question before. That one counts. */
  readonly firstChoice?: number;
}

/** The same run as far as it had come before this event. */
export function beginningOf(run: OpenRun, stop: number): OpenRun {
  const trace = openTrace(cutTrace(run.trace.data, stop));
  const spans = spansOf(trace);
  return {
    ...run,
    trace,
    spans,
    momentAt: openMoments(trace, spans),
    verdicts: [],
    measured: [],
    conflict: null,
    solved: null,
    notApplied: [],
    beats: run.beats.filter(({ event }) => event >= 0 && event < stop),
  };
}

/** The same stretch, or as much more as is needed to see the answer. */
export function stretchTold({ question, whole }: Asking, view: TimeView, axis: Axis): TimeView {
  const { decides, shows } = question.answer;
  const { trace } = whole;
  const [first, last] = [trace.at(decides ?? shows), trace.at(Math.max(shows, decides ?? 0))];
  if (view.from <= first && last <= view.until) return view;
  return fitTo([Math.min(view.from, first), last], paceOf(trace, axis));
}

/** So much of what led to the question can be read at once. */
const EVENTS_BEFORE = 90;
/** How much of the picture is left for what comes, in lengths of what came before. */
const ROOM = { least: 0.45, most: 1.2 } as const;

/**
 * The stretch of the run that the question is about: it stays on the screen while the answer is
 * played, so that nothing moves but the answer.
 */
export function stretchAsked({ question, whole }: Asking, axis: Axis): TimeView {
  const { trace } = whole;
  const pace = paceOf(trace, axis);
  const { stop, answer } = question;
  const first = stop <= EVENTS_BEFORE ? 0 : stop - EVENTS_BEFORE;
  const from = pace.shown(first === 0 ? 0 : trace.at(first));
  const now = pace.shown(trace.at(stop));
  const past = Math.max(now - from, pace.shortest);
  const ahead = pace.shown(trace.at(answer.shows)) - now;
  const until = now + Math.max(ROOM.least * past, Math.min(ahead * 1.15, ROOM.most * past));
  return fitTo([pace.at(from), pace.at(until)], pace);
}
