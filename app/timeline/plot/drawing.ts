/**
 * Layout context for one drawing: the display state, the plot, the free space for labels and the
 * omitted marks. Results that several marks need are cached per drawing.
 */
import { memoize } from '../../ui/page/memoize.ts';
import type { Tone, DisplayVerdict } from '../../model/text/tone.ts';
import type { DiagramOptions } from '../../../sim-core/lesson/lesson.ts';
import type { EvidenceOrder } from '../../../sim-core/checkers/claims/evidence.ts';
import { relation, type LightCone } from '../../../sim-core/trace/causality.ts';
import { getExecutions } from '../../model/trace-index/executions.ts';
import { requestEvents } from '../../model/trace-index/requests.ts';
import { LabelPlacer } from '../../model/canvas/label-placer.ts';
import { hasOwnElasticScale } from '../../model/axis/elastic-axis.ts';
import { getFigure } from '../../model/figure/figure.ts';
import { chooseFontSize } from './font-size.ts';
import { Omissions } from './omissions.ts';
import type { PlotDetail, Plot } from './plot.ts';
import type { TraceIndex } from '../../model/trace-index/trace-index.ts';
import type { Emphasis } from '../../model/canvas/emphasis.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import type { Spans } from '../../../sim-core/trace/spans.ts';
import type { Selection } from '../../model/figure/fold/overview.ts';

/** Display state other than the view: the selection, highlights and overlays. */
export interface DisplayState {
  /** Index of the selected event. */
  readonly selection: number | null;
  /** The selection's light cone. */
  readonly cone: LightCone | null;
  readonly verdicts: readonly DisplayVerdict[];
  /** Events that support a verdict. */
  readonly witness: readonly number[];
  /** Tone of the witness's verdict. */
  readonly tone: Tone | null;
  /** The order of operations that supports the verdict. */
  readonly order: EvidenceOrder | null;
  /** Events on which the user asked "Why?" to reach the selection, in that order. */
  readonly causes: readonly number[];
  /** The run before the user's edit, drawn behind this one. */
  readonly previousRun: PreviousRun | null;
  /** Indexed by event: 1 if the compared run has no such event, 2 if its counterpart differs. */
  readonly differs: Uint8Array | null;
  /** The event that decided a prediction, with a short label. */
  readonly decided: DecidedEvent | null;
  /** Pairs of deliveries whose order decides a verdict. */
  readonly races: readonly DiagramRace[];
  /** The messages and values that the lesson focuses on. If null, all are drawn the same. */
  readonly options: DiagramOptions | null;
  /** True to number the story's steps. */
  readonly showsSteps: boolean;
  /** True to hide no message that there is time to draw. */
  readonly showsAll: boolean;
  /** Replaces the figure's own selection of messages, in a comparison. */
  readonly shown: Selection | null;
}

interface DecidedEvent {
  readonly event: number;
  readonly words: string;
}

export interface DiagramRace {
  /** Indices of the two delivery events. */
  readonly first: number;
  readonly second: number;
  /** The bracket's letter, or null to draw only the diamonds. */
  readonly letter: string | null;
  readonly sentence: string;
}

/** The previous run, drawn behind the current one. */
export interface PreviousRun {
  readonly trace: Trace;
  readonly spans: Spans;
  /** Indexed by event of the previous run: 1 if the current run has no such event. */
  readonly differs: Uint8Array;
}

export interface Drawing extends DisplayState {
  readonly traceIndex: TraceIndex;
  readonly plot: Plot;
  readonly placer: LabelPlacer;
  readonly omissions: Omissions;
  readonly furniture: PlotDetail;
  /** Size of the labels that may grow. */
  readonly fontSize: number;
  /** The selected event and the witness, which are never omitted. */
  readonly marked: ReadonlySet<number>;
  /** Events of the selected request, which are highlighted and never omitted. */
  readonly request: ReadonlySet<number>;
  /** The first event that differs from the previous run. Earlier events are not dimmed. */
  readonly past: number;
  /** True if nothing is highlighted or dimmed, which is the common case. */
  readonly isPlain: boolean;
}

export const DEFAULT_DISPLAY: DisplayState = {
  selection: null,
  cone: null,
  verdicts: [],
  witness: [],
  tone: null,
  order: null,
  causes: [],
  previousRun: null,
  differs: null,
  decided: null,
  races: [],
  options: null,
  showsSteps: false,
  showsAll: false,
  shown: null,
};

export function createDrawing(
  traceIndex: TraceIndex,
  plot: Plot,
  furniture: PlotDetail,
  display: DisplayState,
): Drawing {
  const marked = new Set(display.witness);
  if (display.selection !== null) marked.add(display.selection);
  // Labels may extend slightly below the plot area, and fault labels go above it.
  const top = Math.min(plot.area.top, plot.strip);
  // A question's cover would cut a label that reached beyond the stop.
  const right = Math.min(plot.area.right, plot.stop ?? Infinity);
  const bottom = Math.min(plot.area.bottom + 5, plot.axis ?? Infinity);
  const bounds = { ...plot.area, top, right, bottom };
  const request = new Set(
    furniture === 'bare' ? [] : findHighlightedRequest(traceIndex.trace, display),
  );
  const { order, cone, differs, previousRun } = display;
  const past = previousRun && differs ? findDivergence(differs) : 0;
  const isPlain = marked.size + request.size === 0 && !order && !cone && !differs;
  const context = {
    ...display,
    traceIndex,
    plot,
    furniture,
    fontSize: chooseFontSize(plot, countArrows(traceIndex, plot, display)),
    marked,
    request,
    past,
    isPlain,
  };
  return { ...context, placer: new LabelPlacer(bounds), omissions: new Omissions() };
}

/** Estimates the visible arrows. */
function countArrows(traceIndex: TraceIndex, { visible }: Plot, display: DisplayState): number {
  const figure = display.showsAll ? null : getFigure(traceIndex.trace);
  return figure?.near.size ?? traceIndex.messages.count(visible.from, visible.until);
}

/**
 * Returns the events of the selected event's request. If nothing is selected or highlighted, picks
 * a request whose second execution violated a claim.
 */
export function findHighlightedRequest(trace: Trace, display: DisplayState): readonly number[] {
  const { selection, verdicts, witness, order, previousRun, differs } = display;
  const isPlain = selection === null && witness.length === 0 && !order && !previousRun && !differs;
  if (!isPlain) return requestEvents(trace, selection);
  const violated = verdicts.filter(({ outcome }) => outcome === 'violated');
  const witnessEvents = new Set(violated.flatMap((verdict) => verdict.witness));
  const executions = getExecutions(trace).filter(({ event }) => witnessEvents.has(event));
  // The second execution may be on another server, where its kind is still `first`.
  const repeat = executions.find(({ kind, request }, index) => {
    return kind === 'again' || executions.findIndex((one) => one.request === request) < index;
  });
  return requestEvents(trace, repeat?.event ?? null);
}

const divergenceCache = new WeakMap<Uint8Array, number>();

/** Returns the event at which two runs diverge. Cached, because every frame needs it. */
function findDivergence(differs: Uint8Array): number {
  return memoize(divergenceCache, differs, () => differs.findIndex((one) => one > 0));
}

/** True if the event is neither a cause nor an effect of the selected event. */
function isConcurrent({ traceIndex, cone, selection }: Drawing, event: number): boolean {
  if (cone === null || selection === null) return false;
  return relation(traceIndex.trace, cone, selection, event) === 'concurrent';
}

/**
 * Returns the emphasis of a mark that depends on all of these events. -1 stands for an event that
 * never happened. If a light cone is shown, one concurrent event dims the mark. Otherwise, showing
 * an order of operations dims every mark that is not highlighted, and an edit dims the marks
 * that the previous run shares.
 */
export function getEmphasis(drawing: Drawing, ...events: readonly number[]): Emphasis {
  const { marked, request, differs, past } = drawing;
  if (drawing.isPlain) return 'plain';
  if (events.some((event) => marked.has(event) || request.has(event))) return 'lit';
  if (drawing.order !== null && drawing.cone === null) {
    // A history is read by its labels, so whatever the order omits stays legible.
    return hasOwnElasticScale(drawing.traceIndex.trace) ? 'plain' : 'dim';
  }
  // What two compared runs share is needed to read either of them, so only an edit dims it.
  if (differs !== null && drawing.previousRun !== null && drawing.cone === null) {
    const staysUndimmed = (event: number) =>
      (event >= 0 && event < past) || (differs[event] ?? 0) > 0;
    return events.some(staysUndimmed) ? 'plain' : 'dim';
  }
  return events.some((event) => event >= 0 && isConcurrent(drawing, event)) ? 'dim' : 'plain';
}

/** Returns the emphasis of an interval: the stronger emphasis of its two events. */
export function getIntervalEmphasis(drawing: Drawing, from: number, until: number): Emphasis {
  const weights = [getEmphasis(drawing, from), getEmphasis(drawing, until)] as const;
  if (weights.includes('lit')) return 'lit';
  return weights.includes('plain') ? 'plain' : 'dim';
}
