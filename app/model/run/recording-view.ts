/** The view that a recording opens with: its failure, or else a readable start. */
import { extent } from 'd3-array';
import { getContent, hasLogicalTime, STEP } from '../../../sim-core/trace/annotations.ts';
import type { Operation } from '../../../sim-core/trace/spans.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import type { Axis } from '../axis/axis.ts';
import { hasOwnElasticScale } from '../axis/elastic-axis.ts';
import { getTimeScale } from '../axis/time-scale.ts';
import { clamp, getViewEnd, isWhole, type TimeView } from '../axis/view.ts';
import { listKeys } from '../figure/bar-labels.ts';
import { createExcerpt, type Excerpt, type Filter } from '../figure/recording/excerpt.ts';
import { isSmallRun } from '../figure/recording/label-axis.ts';
import { isPhone } from '../../ui/page/phone.ts';
import type { Arrangement } from './arrangement.ts';
import { fitLanes } from './fit-lanes.ts';
import type { OpenRecording } from './open-run.ts';
import { findSpanStart } from './span-view.ts';
import type { DisplayVerdict } from '../text/tone.ts';
import { findStoryView, getOpeningAxis, revealEvents } from './story-view.ts';

/** The fields of the view state (`session/player.ts`) that these functions choose. */
interface RecordingView {
  readonly axis: Axis;
  readonly view: TimeView | null;
  readonly at: number;
  readonly excerpt?: Excerpt | null;
  readonly lanes?: Arrangement | null;
  readonly claim?: string | null;
  readonly order?: number;
  readonly selected?: number | null;
  readonly stepped?: number | null;
  readonly causes?: readonly number[];
  readonly isInspecting?: boolean;
  readonly playing?: boolean;
}

/** The whole recording, or an excerpt of it. */
type Shown = Pick<Excerpt, 'trace' | 'spans'>;

type ViewChange = (before: RecordingView) => RecordingView;

/** Pixels after the culprit, before the run, and for an arrow that goes around a cycle's bars. */
const MARGIN = { after: 36, before: 12, arrow: 60 } as const;
/** Number of operations to show before the culprit. */
const CONTEXT = 12;
/** Pixels per axis unit, if there is room to spare. */
const MAX_ZOOM = 1.8;
/** A witness is squeezed into the plot if it is at most this many times as wide, or a cycle. */
const MAX_SQUEEZE = 2;
const MAX_SMALL_SQUEEZE = 1.15;
/** A log opens on this many steps, or entries if it has times. A little more is shown whole. */
const LOG_START = { steps: 16, entries: 40, onPhone: 0.4, whole: 1.25 } as const;
/** More servers may not fit on the screen, so those of the witness go first. */
const MAX_SERVERS_IN_ORDER = 8;

export function arriveAtRecording(run: OpenRecording): RecordingView {
  const failure = run.verdicts.find(({ culprit }) => culprit !== undefined);
  const first = findStart(run);
  const start = { ...first, at: getViewEnd(first.view, run.trace) };
  return failure ? showFailure(run, failure)(start) : start;
}

/** Opens a verdict at its culprit, with the culprit's key and the operations just before it. */
export function showFailure(run: OpenRecording, verdict: DisplayVerdict): ViewChange {
  return ({ axis, view: shown }) => {
    const { claim, witness, culprit = 0 } = verdict;
    if (hasOwnElasticScale(run.trace))
      return frameFailure(run, verdict, chooseExcerpt(run, verdict));
    const view = revealEvents(run.trace, [...witness, culprit], {
      view: shown,
      axis,
      isNarrow: isPhone(),
    });
    return { ...selectCulprit(run, verdict), claim, axis, view };
  };
}

/** Changes the filter. If a verdict is about the new excerpt, the view goes to its culprit. */
export function setFilter(run: OpenRecording, filter: Filter | null): ViewChange {
  return (before) => {
    const excerpt = filter && createExcerpt(run, filter);
    const failure = run.verdicts.find((verdict) => {
      if (verdict.culprit === undefined) return false;
      if (filter?.by === 'key') return findCulprit(run, verdict)?.key === filter.name;
      return verdict.claim === (filter?.name ?? before.claim);
    });
    if (failure) return frameFailure(run, failure, excerpt);
    const { trace } = excerpt ?? run;
    const view = frame(trace, getTimeScale(trace, 'story').toAxis(before.at) + MARGIN.after);
    const lanes = excerpt && arrangeLanes(run, excerpt, view, []);
    const cleared = { claim: null, selected: null, stepped: null, causes: [], playing: false };
    return { ...cleared, excerpt, axis: 'story', view, lanes, at: getViewEnd(view, trace) };
  };
}

function findStart(run: OpenRecording): Omit<RecordingView, 'at'> {
  const { trace } = run;
  if (hasOwnElasticScale(trace)) return { axis: 'story', view: frame(trace, 0) };
  const content = getContent(trace.data);
  if (content === 'log') return { axis: 'physical', view: findLogStart(trace) };
  if (content === 'spans') return { axis: 'physical', ...findSpanStart(run) };
  const axis = getOpeningAxis(run);
  return { axis, view: findStoryView(run, axis) };
}

function findLogStart(trace: Trace): TimeView | null {
  const share = isPhone() ? LOG_START.onPhone : 1;
  let until = LOG_START.steps * share * STEP;
  if (!hasLogicalTime(trace.data)) {
    for (let event = 0, notes = 0; event < trace.length; event++) {
      until = trace.at(event);
      if (trace.kind(event) === 'note' && ++notes >= LOG_START.entries * share) break;
    }
  }
  if (until * LOG_START.whole >= trace.ends) return null;
  return clamp({ from: -until / 50, until }, getTimeScale(trace));
}

/**
 * The operations just before the culprit explain why no order exists. A cycle is shown alone. So is
 * any other witness that does not fit, because its events may be seconds apart.
 */
function chooseExcerpt(run: OpenRecording, verdict: DisplayVerdict): Excerpt | null {
  if (verdict.cycle) return createExcerpt(run, { by: 'witness', name: verdict.claim });
  if (isShownInFull(run)) return null;
  const key = findCulprit(run, verdict)?.key ?? '';
  const hasOtherKeys = key !== '' && listKeys(run.spans).length > 1;
  const ofKey = hasOtherKeys ? createExcerpt(run, { by: 'key', name: key }) : null;
  // Sequential and causal consistency order the operations of all keys together.
  if (verdict.evidence) {
    const steps = verdict.evidence.orders.flatMap((order) => order.steps);
    const events = [...steps.map(({ begun }) => begun), ...verdict.witness];
    return events.every((event) => ofKey?.has(event)) ? ofKey : null;
  }
  const [first, last] = locateWitness(ofKey ?? run, verdict);
  const isKept = verdict.witness.every((event) => ofKey?.has(event) ?? true);
  const fits = isKept && last - first < measurePlot() / 2;
  return fits ? ofKey : createExcerpt(run, { by: 'witness', name: verdict.claim });
}

function isShownInFull(run: OpenRecording): boolean {
  return isSmallRun(run) && !isPhone();
}

/** True if the whole run has room for its labels. */
function isNarrow({ trace }: OpenRecording): boolean {
  return getTimeScale(trace, 'story').position(trace.length) < MAX_SMALL_SQUEEZE * measurePlot();
}

function frameFailure(
  run: OpenRecording,
  verdict: DisplayVerdict,
  excerpt: Excerpt | null,
): RecordingView {
  const { claim, witness, culprit = 0, cycle } = verdict;
  const shown = excerpt ?? run;
  const [first, last] = locateWitness(shown, verdict);
  const isAlone = excerpt?.filter.by === 'witness';
  const isShownWhole = cycle || (isAlone && last - first < MAX_SQUEEZE * measurePlot());
  // Only the arrows between two transactions on their own never go around a bar.
  const margin = cycle && (cycle.length > 2 || !isAlone) ? MARGIN.arrow : MARGIN.before;
  const view =
    !excerpt && isShownInFull(run) && isNarrow(run)
      ? null
      : isShownWhole
        ? frameRange(shown.trace, first - (isAlone ? MARGIN.before : margin), last + margin)
        : frameCulprit(shown, verdict, verdict.evidence ? 0 : last);
  const leading = cycle?.map(({ from }) => from) ?? [culprit];
  const lanes = arrangeLanes(run, shown, view, [...leading, ...witness.toReversed()]);
  return { ...selectCulprit(run, verdict), claim, excerpt, axis: 'story', view, lanes };
}

/** Returns the positions at which the witness starts and ends, with its operations' whole bars. */
function locateWitness(
  { trace, spans }: Shown,
  { witness, culprit = 0 }: DisplayVerdict,
): readonly [number, number] {
  const events = new Set([...witness, culprit]);
  const ends = spans.operations
    .filter(({ begun, ended }) => events.has(begun) || events.has(ended))
    .flatMap(({ begun, ended }) => [begun, ended < 0 ? trace.length : ended]);
  const [first = 0, last = 0] = extent([...events, ...ends], getTimeScale(trace, 'story').position);
  return [first, last];
}

/** Returns a view with these positions in its middle, however far apart they are. */
function frameRange(trace: Trace, from: number, until: number): TimeView | null {
  const scale = getTimeScale(trace, 'story');
  const spare = Math.max(0, measurePlot() / MAX_ZOOM - (until - from)) / 2;
  const view = clamp({ from: scale.at(from - spare), until: scale.at(until + spare) }, scale);
  return isWhole(view, scale) ? null : view;
}

/**
 * Returns a view of the culprit and the operations before it.
 * @param wanted a later position, which the view includes if that is near
 */
function frameCulprit(shown: Shown, verdict: DisplayVerdict, wanted: number): TimeView | null {
  const { witness, culprit = 0 } = verdict;
  const { position } = getTimeScale(shown.trace, 'story');
  const own = position(findLastEvent(shown, verdict));
  const end = (wanted > own && wanted - own < measurePlot() / 2 ? wanted : own) + MARGIN.after;
  const earlier = shown.spans.operations.filter(({ begun }) => begun < culprit).slice(-CONTEXT);
  const first = witness.reduce((a, b) => Math.min(a, b), earlier[0]?.begun ?? culprit);
  return frame(shown.trace, end, end - position(first) + MARGIN.before);
}

/** The playhead goes to the culprit's end, at which the failure is known. */
function selectCulprit(
  run: OpenRecording,
  verdict: DisplayVerdict,
): Omit<RecordingView, 'axis' | 'view'> {
  const stepped = findLastEvent(run, verdict);
  const selection = { selected: verdict.culprit ?? null, isInspecting: true, causes: [], order: 0 };
  return { ...selection, stepped, at: run.trace.at(stepped), playing: false };
}

/**
 * Returns a view that ends at this position, or starts with the run. It shows the wanted width if
 * every label then fits.
 */
function frame(trace: Trace, end: number, wanted = Infinity): TimeView | null {
  const scale = getTimeScale(trace, 'story');
  const width = Math.min(measurePlot(), Math.max(wanted, measurePlot() / MAX_ZOOM));
  const from = Math.max(-MARGIN.before, end - width);
  const view = clamp({ from: scale.at(from), until: scale.at(from + width) }, scale);
  return isWhole(view, scale) ? null : view;
}

/**
 * Hides the clients without an operation in the excerpt. If the other lanes do not fit, these go
 * first: the clients of these events, the servers if there are messages, and the clients with an
 * operation in view, nearest first.
 * Among many servers, those that the witness's clients called go first, and then its other ones.
 * @param events the culprit or the cycle, then the witness
 */
function arrangeLanes(
  run: OpenRecording,
  { trace, spans }: Shown,
  view: TimeView | null,
  events: readonly number[],
): Arrangement {
  const { from = 0, until = trace.ends } = view ?? {};
  const clients = new Set(run.spans.operations.map(({ lane }) => lane));
  const marked = events.filter((event, i) => i === 0 || trace.at(event) >= from);
  const involved = marked.flatMap((event) => [trace.lane(event), trace.peerLane(event)]);
  const servers = [...trace.nodes.keys()].filter((lane) => !clients.has(lane));
  const visible = spans.operations.filter(({ begun, ended }) => {
    return trace.at(begun) <= until && (ended < 0 || trace.at(ended) >= from);
  });
  const earlier = visible.filter(({ begun }) => begun < (events[0] ?? 0)).toReversed();
  const callers = involved.filter((lane) => clients.has(lane));
  const active = new Set([...spans.operations.map(({ lane }) => lane), ...involved]);
  const hidden = new Set([...clients].filter((lane) => !active.has(lane)));
  const leading =
    servers.length > MAX_SERVERS_IN_ORDER
      ? [
          ...involved.slice(0, 1),
          ...callers,
          ...listCalledServers({ trace, spans }, marked),
          ...involved,
        ]
      : callers;
  const first = [
    ...leading,
    ...(spans.messages.length > 0 ? servers : []),
    ...[...earlier, ...visible].map(({ lane }) => lane),
  ];
  return fitLanes({ trace, spans }, first, hidden);
}

/** Returns the lanes to which the operations of these events sent their requests. */
function listCalledServers({ trace, spans }: Shown, events: readonly number[]): number[] {
  const marked = new Set(events);
  return spans.operations
    .filter(({ begun, ended }) => marked.has(begun) || marked.has(ended))
    .flatMap(({ lane, begun, ended }) => {
      const request = spans.messages.find(({ sent }) => sent > begun && trace.lane(sent) === lane);
      return request && (ended < 0 || request.sent < ended) ? trace.peerLane(request.sent) : [];
    });
}

function findCulprit({ spans }: Shown, { culprit }: DisplayVerdict): Operation | undefined {
  return spans.operations.find(({ begun }) => begun === culprit);
}

function findLastEvent(run: Shown, verdict: DisplayVerdict): number {
  return Math.max(verdict.culprit ?? 0, findCulprit(run, verdict)?.ended ?? 0);
}

/**
 * Estimates the plot's width, because the view is chosen before the diagram is laid out. The lanes'
 * names and, on a wide screen, the inspector take the rest.
 */
function measurePlot(): number {
  const screen = typeof innerWidth === 'number' ? innerWidth : 1440;
  const inspector = screen < 1080 ? 0 : Math.max(260, Math.min(360, screen / 5));
  return screen - inspector - (isPhone() ? 116 : 125);
}
