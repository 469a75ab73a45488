/**
 * Layout context for one drawing: the display state, the plot, the free space for labels and the
 * omitted marks. Results that several marks need are cached per drawing.
 */
import { once } from '../../page/once.ts';
import type { Tone, ToldVerdict } from '../../words/tone.ts';
import type { LessonPicture } from '../../../sim-core/run/lesson.ts';
import type { OrderShown } from '../../../sim-core/checkers/evidence.ts';
import { relation, type LightCone } from '../../../sim-core/trace/causality.ts';
import { executionsOf } from '../../survey/executions.ts';
import { requestEvents } from '../../survey/requests.ts';
import { Room } from '../../canvas/room.ts';
import { LeftOut } from './left-out.ts';
import type { Furniture, Sheet } from './sheet.ts';
import type { Survey } from '../../survey/survey.ts';
import type { Weight } from '../../canvas/ink.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import type { Spans } from '../../../sim-core/trace/spans.ts';

/** Display state other than the view: the selection, highlights and overlays. */
export interface Shown {
  /** Index of the selected event. */
  readonly selection: number | null;
  /** The selection's light cone. */
  readonly cone: LightCone | null;
  readonly verdicts: readonly ToldVerdict[];
  /** Events that support a verdict. */
  readonly witness: readonly number[];
  /** That verdict's tone. */
  readonly tone: Tone | null;
  /** The order of operations that supports the verdict. */
  readonly order: OrderShown | null;
  /** Events on which the user asked "Why?" to reach the selection, in that order. */
  readonly causes: readonly number[];
  readonly previousRun: Ghost | null;
  /** By event: 1 if the compared run has no such event. */
  readonly differs: Uint8Array | null;
  /** The event that decided a prediction, with a short label. */
  readonly decided: DecidedEvent | null;
  /** Pairs of deliveries whose order decides a verdict. */
  readonly races: readonly ShownRace[];
  /** The messages and values that the lesson focuses on. If null, all are drawn the same. */
  readonly picture: LessonPicture | null;
}

export interface DecidedEvent {
  readonly event: number;
  readonly words: string;
}

export interface ShownRace {
  /** Indices of the two delivery events. */
  readonly first: number;
  readonly second: number;
  /** The bracket's letter, or null to draw only the diamonds. */
  readonly letter: string | null;
  readonly sentence: string;
}

/** The previous run, drawn behind the current one. */
export interface Ghost {
  readonly trace: Trace;
  readonly spans: Spans;
  /** By event of the previous run: 1 if the current run has no such event. */
  readonly differs: Uint8Array;
}

export interface Drawing extends Shown {
  readonly traceIndex: Survey;
  readonly plot: Sheet;
  readonly placer: Room;
  readonly omissions: LeftOut;
  readonly furniture: Furniture;
  /** The selected event and the witness, which are never omitted. */
  readonly marked: ReadonlySet<number>;
  /** Events of the selected request, which are highlighted and never omitted. */
  readonly request: ReadonlySet<number>;
  /** The first event that differs from the previous run. Earlier events are not dimmed. */
  readonly past: number;
  /** True if nothing is highlighted or dimmed, which is the common case. */
  readonly isPlain: boolean;
}

export const NOTHING_SHOWN: Shown = {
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
  picture: null,
};

export function drawingOf(
  survey: Survey,
  sheet: Sheet,
  furniture: Furniture,
  shown: Shown,
): Drawing {
  const marked = new Set(shown.witness);
  if (shown.selection !== null) marked.add(shown.selection);
  // Labels may extend slightly below the plot area, and fault labels go above it.
  const top = Math.min(sheet.area.top, sheet.strip);
  const within = { ...sheet.area, top, bottom: sheet.area.bottom + 5 };
  const request = new Set(furniture === 'bare' ? [] : shownRequest(survey.trace, shown));
  const { order, cone, differs, previousRun } = shown;
  const past = previousRun && differs ? firstOther(differs) : 0;
  const isPlain = marked.size + request.size === 0 && !order && !cone && !differs;
  const known = {
    ...shown,
    traceIndex: survey,
    plot: sheet,
    furniture,
    marked,
    request,
    past,
    isPlain,
  };
  return { ...known, placer: new Room(within), omissions: new LeftOut() };
}

/**
 * Returns the events of the selected event's request. With no selection, uses a request whose
 * second execution violated a claim.
 */
export function shownRequest(trace: Trace, shown: Shown): readonly number[] {
  const { selection, verdicts, witness, order, previousRun, differs } = shown;
  const isPlain = selection === null && witness.length === 0 && !order && !previousRun && !differs;
  if (!isPlain) return requestEvents(trace, selection);
  const broken = verdicts.filter(({ outcome }) => outcome === 'violated');
  const shownBy = new Set(broken.flatMap((verdict) => verdict.witness));
  const told = executionsOf(trace).filter(({ event }) => shownBy.has(event));
  // Two servers may each have executed the request once.
  const again = told.find(({ kind, request }, place) => {
    return kind === 'again' || told.findIndex((one) => one.request === request) < place;
  });
  return requestEvents(trace, again?.event ?? null);
}

const firsts = new WeakMap<Uint8Array, number>();

/** Returns the event at which two runs diverge. Cached, because every frame needs it. */
function firstOther(differs: Uint8Array): number {
  return once(firsts, differs, () => differs.findIndex((one) => one > 0));
}

/** True if the event is neither a cause nor an effect of the selected event. */
function isBeside({ traceIndex, cone, selection }: Drawing, event: number): boolean {
  if (cone === null || selection === null) return false;
  return relation(traceIndex.trace, cone, selection, event) === 'concurrent';
}

/**
 * Returns the emphasis of a mark that depends on all of these events. -1 stands for an event that
 * never happened. With a light cone, one concurrent event dims the mark. Without one, an order of
 * operations dims every mark, and a comparison dims what both runs share.
 */
export function weightOf(drawing: Drawing, ...events: readonly number[]): Weight {
  const { marked, request, differs, past } = drawing;
  if (drawing.isPlain) return 'plain';
  if (events.some((event) => marked.has(event) || request.has(event))) return 'lit';
  if (drawing.order !== null && drawing.cone === null) return 'dim';
  if (differs !== null && drawing.cone === null) {
    const counts = (event: number) => (event >= 0 && event < past) || (differs[event] ?? 0) > 0;
    return events.some(counts) ? 'plain' : 'dim';
  }
  return events.some((event) => event >= 0 && isBeside(drawing, event)) ? 'dim' : 'plain';
}

/** Returns the emphasis of an interval: the stronger emphasis of its two events. */
export function stretchWeight(drawing: Drawing, from: number, until: number): Weight {
  const weights = [weightOf(drawing, from), weightOf(drawing, until)] as const;
  if (weights.includes('lit')) return 'lit';
  return weights.includes('plain') ? 'plain' : 'dim';
}
