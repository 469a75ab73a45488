/**
 * Pending question. The user sees the start of a run and predicts how it continues.
 *
 * Until the user answers, the page gets only a truncated run (`sim-core/trace/cut.ts`). The tables,
 * the state tree and the URL therefore cannot reveal the answer.
 */
import { cutTrace } from '../../../sim-core/trace/cut.ts';
import { openMoments } from '../../../sim-core/trace/moment.ts';
import type { PosedQuestion } from '../../../sim-core/lesson/question.ts';
import { computeSpans, type Spans } from '../../../sim-core/trace/spans.ts';
import { openTrace } from '../../../sim-core/trace/trace.ts';
import type { Confidence } from '../../../sim-core/teaching/answer.ts';
import type { Axis } from '../axis/axis.ts';
import { getTimeScale } from '../axis/time-scale.ts';
import type { TimeView } from '../axis/view.ts';
import { getFigure, shareFigure } from '../figure/figure.ts';
import type { OpenRun } from './open-run.ts';
import { fitWindow } from './story-view.ts';
import { countSpareArrows } from '../figure/load.ts';
import { getTraceIndex } from '../trace-index/trace-index.ts';

export interface QuestionState {
  readonly question: PosedQuestion;
  readonly whole: OpenRun;
  /** The user's prediction, or null if they have given none. */
  readonly given: GivenChoice | null;
  /** False while the question is open, and the screen shows only the start of its run. */
  readonly isRevealed: boolean;
  /** The run on the screen, or null for the question's own run. */
  readonly example: ExampleRun | null;
}

export interface ExampleRun {
  /** The run shows how the system works, another possible outcome, or a variant such as the fix. */
  readonly shows: 'introduction' | 'outcome' | 'variant';
  readonly whole: OpenRun;
  /** Null if the question does not apply to the run. */
  readonly question: PosedQuestion | null;
}

export interface GivenChoice {
  /** Indices of the choices. There is at least one. */
  readonly picked: readonly number[];
  /** Null if the user has not said. */
  readonly sure: Confidence | null;
  /** The user's first answer, if they have answered this question before. Only that one counts. */
  readonly firstPicked?: readonly number[];
}

/** Returns the run truncated just before event `stop`. */
export function truncateRun(run: OpenRun, stop: number): OpenRun {
  const trace = openTrace(cutTrace(run.trace.data, stop));
  const spans = withArrivals(computeSpans(trace), run);
  const truncated: OpenRun = {
    ...run,
    trace,
    spans,
    momentAt: openMoments(trace, spans),
    verdicts: [],
    measured: [],
    conflict: null,
    solved: null,
    notApplied: [],
    // A generated step may be part of a witness, and so hint at the answer.
    beats: run.beats.filter(({ event, authored }) => authored !== undefined && event < stop),
  };
  shareFigure(truncated, run.trace, run.lesson.picture ?? null);
  return truncated;
}

/** Adds the arrival times of messages in flight, so that they are drawn at their true slope. */
function withArrivals(spans: Spans, whole: OpenRun): Spans {
  const messages = spans.messages.map((message) => {
    if (message.fate !== 'underway') return message;
    const until = whole.spans.messages.find(({ from }) => from === message.from)?.until ?? -1;
    return until < 0 ? message : { ...message, due: whole.trace.at(until) };
  });
  return { ...spans, messages };
}

/** Returns the view of the run's figure, extended if necessary to show the deciding event. */
export function viewForAnswer(
  { question, whole }: Pick<ExampleRun, 'question' | 'whole'>,
  axis: Axis,
): TimeView | null {
  const { trace } = whole;
  const window = getFigure(trace)?.window;
  if (!window) return null;
  if (!question) return fitWindow(window, getTimeScale(trace, axis));
  const { decides, shows } = question.answer;
  // A question that comes after the figure is also answered after it.
  const isLate = trace.at(question.stop) > window.until;
  const times = [decides ?? [], isLate ? shows : []].flat().map((event) => trace.at(event));
  const range = { from: Math.min(window.from, ...times), until: Math.max(window.until, ...times) };
  return fitWindow(range, getTimeScale(trace, axis));
}

/** The question shows at least this much of the past: units of the Elastic axis, or else events. */
const MIN_PAST = { units: 240, events: 30 } as const;
/** If calls and faults leave room for fewer arrows, the question shows only the recent past. */
const MIN_SPARE_ARROWS = 24;
/** Space before the known part and for the covered part, as multiples of the known part. */
const MARGIN = 0.04;
const COVERED = 0.45;

/**
 * Returns a view from the start of the figure, in which the known part has most of the width. It is
 * not clamped to the run, because the covered part would then show how soon the run ends.
 */
export function viewForQuestion({ question, whole }: QuestionState, axis: Axis): TimeView {
  const { trace } = whole;
  const { stop } = question;
  const scale = getTimeScale(trace, axis);
  const now = scale.toAxis(trace.at(stop));
  const recent = scale.elastic
    ? now - MIN_PAST.units
    : scale.position(Math.max(0, stop - MIN_PAST.events));
  const figure = getFigure(trace);
  const known = { from: figure?.window.from ?? 0, until: trace.at(stop) };
  const spare = countSpareArrows(getTraceIndex(trace, whole.spans), null, known, 0);
  const start = figure?.isCrowded && spare < MIN_SPARE_ARROWS ? recent : scale.toAxis(known.from);
  const past = Math.max(now - Math.max(0, Math.min(start, recent)), scale.minSpan);
  return { from: scale.at(now - past * (1 + MARGIN)), until: scale.at(now + past * COVERED) };
}
