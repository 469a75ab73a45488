/**
 * The live figure: everything in the timeline that depends neither on its size nor on the frame.
 * A view that only brings heartbeats keeps the figure of the view before it.
 */
import { assert } from '../../../../sim-core/base/assert.ts';
import { formatList } from '../../../../sim-core/base/format.ts';
import type { LiveEpisode } from '../../../../sim-core/run/live/view.ts';
import { openTrace, type Trace } from '../../../../sim-core/trace/trace.ts';
import { attachWindow, getWindow, type RunWindow } from '../../../model/axis/window.ts';
import type { Message } from '../../../model/figure/fold/exchanges.ts';
import { getFolding, type Folding } from '../../../model/figure/fold/rule.ts';
import { listFoldedWaits, type FoldedWait } from '../../../model/figure/fold/waits.ts';
import { listEnds } from '../../../model/figure/plan.ts';
import type { RaceMargin } from '../../../model/figure/race-margin.ts';
import { plainLane, type Arrangement } from '../../../model/run/arrangement.ts';
import type { OpenRecording } from '../../../model/run/open-run.ts';
import { listLiveRows } from '../../../model/run/row-places.ts';
import type { Sides } from '../../../model/run/sides.ts';
import { getTraceIndex, type TraceIndex } from '../../../model/trace-index/trace-index.ts';
import type { Focus } from '../../../timeline/plot/focus.ts';
import { fillLanes } from './lane-contents.ts';
import { findLiveRace } from './race.ts';
import { findEnd, findStart, skipEmptyStart } from './range.ts';
import { selectLiveMessages } from './selection.ts';
import { listLiveSteps, type LiveStep } from './steps.ts';
import { listTallies, type Tallies } from './tallies.ts';

export interface LiveFigure {
  /** Two figures of one run are equal if their keys are. */
  readonly key: string;
  readonly episode: LiveEpisode;
  readonly pace: number;
  /** The time of the first event that the axis must show. */
  readonly from: number;
  /** The time at which the axis ends once the episode is over. */
  readonly until: number;
  readonly traceIndex: TraceIndex;
  readonly sides: Sides;
  readonly arrangement: Arrangement;
  readonly focus: Focus;
  /** The bars below the lanes. */
  readonly waits: readonly FoldedWait[];
  readonly steps: readonly LiveStep[];
  readonly tallies: Tallies;
  readonly race: RaceMargin | undefined;
  /** The line above the lanes, from the longest form to the shortest. */
  readonly notes: readonly string[];
}

/** @param before is returned if the view changes nothing in it */
export function planLiveFigure(
  run: OpenRecording,
  { showsAll, isPlaying }: Readonly<Record<'showsAll' | 'isPlaying', boolean>>,
  before?: LiveFigure,
): LiveFigure {
  const window = getWindow(run.trace);
  assert(window !== null, 'a live figure needs a window');
  const { view, pace, picture = null } = window;
  const { episode } = view;
  const [sides, steps] = [listLiveRows(run), listLiveSteps(view)];
  const revision =
    showsAll || !isPlaying || view.at > episode.trace.ends ? episode.trace.length : -1;
  const marks = steps.map(({ event, label }) => [event, label]);
  const key = JSON.stringify([
    episode.from,
    episode.until,
    episode.revisedAt,
    revision,
    showsAll,
    sides,
    marks,
  ]);
  const isSame = before?.key === key && before.traceIndex.trace.nodes === run.trace.nodes;
  const hasArrived = ({ span: { due = Infinity } }: Message): boolean => due <= episode.trace.ends;
  if (isSame && !before.focus.chosen.some(hasArrived)) return before;
  const whole = indexEpisode(run, window);
  const lanes = sides.flat();
  const folding = getFolding(whole, picture);
  const isShown = (one: Message): boolean =>
    joinsLanes(whole, one, lanes) && whole.trace.at(one.span.sent) <= episode.until;
  const { messages, omitted } = selectLiveMessages(whole, folding);
  const front = messages.filter(isShown);
  const drawn = showsAll ? folding.messages.filter(isShown) : front;
  const { traceIndex, bandKey, covered = [] } = fillLanes(whole, window);
  const usual = window.folds?.messages ?? (drawn.length < folding.messages.length ? ROUTINE : []);
  const folded = [...(showsAll ? [] : [...usual, ...omitted]), ...listFoldedNodes(window, lanes)];
  const focus = createFocus(folding, front, drawn);
  const events = [...listEnds(front.map(({ span }) => span)), ...steps.map(({ event }) => event)];
  const start = findStart(whole.trace, front, episode, pace);
  const from = window.folds?.nodes ? skipEmptyStart(traceIndex, lanes, events, start) : start;
  const isEmpty = drawn.length + steps.length + episode.actions.length === 0 && episode.from === 0;
  return {
    key,
    episode,
    pace,
    from,
    until: findEnd(
      episode,
      events.map((event) => whole.trace.at(event)),
      from,
      pace,
    ),
    traceIndex,
    sides,
    arrangement: { lanes: lanes.map(plainLane) },
    focus,
    waits: [...listWaits(traceIndex, focus), ...covered],
    steps,
    tallies: listTallies(whole.trace, front, folding.messages, pace),
    race: findLiveRace(whole, steps),
    notes: listNotes(isEmpty ? INVITATION : bandKey && `Bands show ${bandKey}.`, folded),
  };
}

const ROUTINE = ['routine messages'];
const INVITATION = 'Your actions will appear here.';

/** The open spans reach beyond every frame, so that the frames can share one index. */
function indexEpisode(run: OpenRecording, window: RunWindow): TraceIndex {
  const { episode, indexes, status } = window.view;
  const { nodes, guide, values, texts, details } = run.trace.data;
  // The sum of two whole times is whole.
  const ends = (episode.until + 100 * window.pace) as Trace['ends'];
  const shared = { nodes, values, texts, details, ...(guide && { guide }) };
  const trace = openTrace({ ...episode.trace, ...shared, ends });
  attachWindow(trace, window);
  const arrivals = new Map(status.messages.map(({ event, due }) => [indexes[event], due]));
  const spans = window.episodeSpans.read(trace);
  const messages = spans.messages.map((span) => {
    const due = arrivals.get(episode.indexes[span.from]) ?? null;
    return due === null ? span : { ...span, due };
  });
  return getTraceIndex(trace, { ...spans, messages });
}

function joinsLanes(
  { trace }: TraceIndex,
  { span: { sent } }: Message,
  lanes: readonly number[],
): boolean {
  const ends = [trace.lane(sent), trace.peerLane(sent)];
  return trace.kind(sent) === 'send' && ends.every((lane) => lanes.includes(lane));
}

/** A client's call already shows that it waits, and so do a leader's phases. */
function listWaits({ trace, states }: TraceIndex, { chosen, isFolded }: Focus): FoldedWait[] {
  const waits = listFoldedWaits(trace, chosen, isFolded).filter(({ until }) => {
    const lane = trace.lane(until);
    return trace.nodes[lane]?.group !== 'clients' && !states.some((one) => one.lane === lane);
  });
  // A wait that overlaps an earlier one shows only its rest.
  return waits.map((wait) => {
    const earlier = waits.filter(
      ({ until }) => until < wait.until && trace.lane(until) === trace.lane(wait.until),
    );
    return { ...wait, from: Math.max(wait.from, ...earlier.map(({ until }) => until)) };
  });
}

function createFocus(
  folding: Folding,
  front: readonly Message[],
  chosen: readonly Message[],
): Focus {
  const [strong, drawn] = [new Set(front), new Set(chosen)];
  return {
    folding,
    chosen,
    key: new Set(front.map(({ span }) => span.sent)),
    isFolding: true,
    isFigure: false,
    getDepth: (one) => (strong.has(one) ? 'front' : drawn.has(one) ? 'faint' : 'folded'),
    isFolded: (one) => !drawn.has(one),
  };
}

function listFoldedNodes({ folds, view }: RunWindow, lanes: readonly number[]): string[] {
  const shown = lanes.map((lane) => view.trace.nodes[lane]?.name);
  return (folds?.nodes ?? []).filter((name) => !shown.includes(name));
}

function listNotes(first: string | null, folded: readonly string[]): string[] {
  if (folded.length === 0) return first ? [first] : [];
  const describe = (names: readonly string[]): string => {
    const list = formatList(names);
    return `${list.charAt(0).toUpperCase()}${list.slice(1)} are folded.`;
  };
  const shorter = folded.slice(1).map((_, n) => [...folded.slice(0, -n - 1), 'more']);
  const lines = [folded, ...shorter].map(describe);
  return first ? [...lines.map((line) => `${first} ${line}`), first] : lines;
}
