/**
 * Pending question. The user sees the start of a run and predicts how it continues.
 *
 * Until the user answers, the page gets only a truncated run (`sim-core/trace/cut.ts`). The tables,
 * the state tree and the URL therefore cannot reveal the answer.
 */
import { cutTrace } from '../../sim-core/trace/cut.ts';
import { openMoments } from '../../sim-core/trace/moment.ts';
import type { PosedQuestion } from '../../sim-core/lesson/question.ts';
import { computeSpans } from '../../sim-core/trace/spans.ts';
import { openTrace } from '../../sim-core/trace/trace.ts';
import type { Confidence } from '../../sim-core/teaching/answer.ts';
import type { Axis, TimeScale } from '../axis/axis.ts';
import { getTimeScale } from '../axis/time-scale.ts';
import { clamp, fitTo, type TimeView } from '../axis/view.ts';
import { getFigure, shareFigure } from '../figure/figure.ts';
import type { OpenRun } from './open-run.ts';
import { fitWindow } from './story-view.ts';

export interface QuestionState {
  readonly question: PosedQuestion;
  readonly whole: OpenRun;
  /** The user's prediction, or null if there is none yet. */
  readonly given: GivenChoice | null;
  /** True once the run has played far enough to show the answer. */
  readonly isRevealed: boolean;
}

export interface GivenChoice {
  /** Index of the choice, or null if a class voted by show of hands. */
  readonly choice: number | null;
  readonly sure: Confidence;
  /**
   * The user's first choice, if they have answered this question before. Only the first one counts.
   */
  readonly firstChoice?: number;
}

/** Returns the run truncated just before event `stop`. */
export function truncateRun(run: OpenRun, stop: number): OpenRun {
  const trace = openTrace(cutTrace(run.trace.data, stop));
  const spans = computeSpans(trace);
  shareFigure(trace, run.trace);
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

/** Returns the view of the run's figure, extended if necessary to show the answer. */
export function viewForAnswer(
  { question, whole }: QuestionState,
  view: TimeView,
  axis: Axis,
): TimeView | null {
  const { decides, shows } = question.answer;
  const { trace } = whole;
  const [first, last] = [trace.at(decides ?? shows), trace.at(Math.max(shows, decides ?? 0))];
  const window = getFigure(trace)?.window ?? view;
  const range = { from: Math.min(window.from, first), until: Math.max(window.until, last) };
  return fitWindow(range, getTimeScale(trace, axis));
}

/** Number of events before the question that fit in a readable view. */
const EVENTS_BEFORE = 90;
/** Space reserved for the rest of the run, as a multiple of the part before the question. */
const RESERVED = { least: 0.45, most: 1.2 } as const;

/** Returns the time range to show with the question. */
export function viewForQuestion({ question, whole }: QuestionState, axis: Axis): TimeView {
  const { trace } = whole;
  const scale = getTimeScale(trace, axis);
  const { stop, answer } = question;
  const figure = axis === 'story' ? getFigure(trace) : null;
  if (figure) return viewBeforeStop(figure.window, trace.at(stop), scale);
  const first = stop <= EVENTS_BEFORE ? 0 : stop - EVENTS_BEFORE;
  const from = scale.toAxis(first === 0 ? 0 : trace.at(first));
  const now = scale.toAxis(trace.at(stop));
  const spanBefore = Math.max(now - from, scale.minSpan);
  const spanToAnswer = scale.toAxis(trace.at(answer.shows)) - now;
  const until =
    now +
    Math.max(
      RESERVED.least * spanBefore,
      Math.min(spanToAnswer * 1.15, RESERVED.most * spanBefore),
    );
  return fitTo([scale.at(from), scale.at(until)], scale);
}

/** Minimum length of the part before the question, in units of the Story axis. */
const MIN_PAST = 240;
/** Space for the covered part, as a multiple of the part before the question. */
const COVERED = 0.6;

/** Returns a view from the start of the figure, in which the known part has most of the width. */
function viewBeforeStop(window: TimeView, stop: number, scale: TimeScale): TimeView {
  const now = scale.toAxis(stop);
  const from = Math.max(0, Math.min(scale.toAxis(window.from), now - MIN_PAST));
  const past = Math.max(now - from, MIN_PAST / 2);
  return clamp(
    { from: scale.at(from - past * 0.04), until: scale.at(now + past * COVERED) },
    scale,
  );
}
