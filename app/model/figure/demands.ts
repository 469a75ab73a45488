/** The width in pixels that each part of a figure needs, as demands on the Elastic axis. */
import type { DiagramOptions } from '../../../sim-core/lesson/lesson.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import type { Demand } from '../axis/solve-elastic.ts';
import type { TimeView } from '../axis/view.ts';
import { textWidth } from '../canvas/label-placer.ts';
import { getBarLabels } from './bar-labels.ts';
import { getDrawings } from '../trace-index/drawings.ts';
import { getLaneValues } from '../trace-index/lane-values.ts';
import { getLabelsOfMessage } from './message-labels.ts';
import type { TraceIndex } from '../trace-index/trace-index.ts';
import type { TimedArrow } from './arrows.ts';

/** Width of an arrow: a base, more for each lane that it passes, and a maximum. */
const ARROW = { base: 30, perLane: 7, max: 58 } as const;
/** Distance between successive steps, crashes and restarts. */
const STEP_WIDTH = 26;
/** In a run of steps: the columns' share of their room, and the most that one column needs. */
const COLUMNS = { share: 0.94, max: 130 } as const;
/** The captions' share of the width, and the most that one caption needs. */
const CAPTIONS = { share: 0.5, max: 70 } as const;
const MAX_LEAN_TEXTS = 24;
/** A frame leaves the rest of its width to labels and margins. */
const FRAME_ROOM = 628;
/** A wait that takes more than this fraction of the story gets room to show its length. */
const WAIT = { fraction: 0.12, width: 58 } as const;
/** Room is reserved for the longest label of at most this many characters. */
const PLANNED_LABEL_LENGTH = 22;
/** Maximum number of bars, of stored values and of outages that get room. */
const MAX_INTERVALS = 40;
/** Maximum number of drawings that get room. */
export const MAX_DRAWINGS = 80;

/** Returns the demands of the arrows, of their labels and of the long waits between them. */
export function demandForArrows(
  trace: Trace,
  arrows: readonly TimedArrow[],
  key: ReadonlySet<number>,
  story: TimeView,
): Demand[] {
  // The columns of a run of steps give every arrow a slope, and its waits mean nothing.
  if (trace.data.isStepwise)
    return demandForLabels(
      trace,
      arrows.filter(({ span }) => span.until >= 0),
    );
  const slopes = arrows.map(({ from, until, tracks, span }): Demand => {
    const passed = Math.max(0, Math.abs(tracks[0] - tracks[1]) - 1);
    const width = Math.min(ARROW.max, ARROW.base + ARROW.perLane * passed);
    return { from, until, width, rank: key.has(span.sent) ? 'key' : 'message' };
  });
  return [...slopes, ...demandForLabels(trace, arrows), ...demandForWaits(arrows, story)];
}

/**
 * Keeps steps, crashes, pauses and restarts apart.
 * @param room the width in which a run of steps has its columns
 */
export function demandForSteps(
  { trace, outages }: TraceIndex,
  stepTimes: readonly number[],
  story: TimeView,
  room = FRAME_ROOM,
): Demand[] {
  if (trace.data.isStepwise) return demandForColumns(stepTimes, story, room);
  const faults = outages
    .filter(({ from, until }) => until >= story.from && from <= story.until)
    .slice(0, MAX_INTERVALS)
    .flatMap(({ from, until }) => [from, until]);
  const times = [...new Set([...stepTimes, ...faults])].sort((a, b) => a - b);
  return times.slice(1).map((until, i) => {
    return { from: times[i]!, until, width: STEP_WIDTH, rank: 'key' };
  });
}

/** Gives each step of a run of steps a column of the same width. */
function demandForColumns(stepTimes: readonly number[], story: TimeView, room: number): Demand[] {
  const inside = stepTimes.filter((at) => at > story.from);
  const times = [...new Set([story.from, ...inside])].sort((a, b) => a - b);
  const width = Math.min(COLUMNS.max, (COLUMNS.share * room) / (times.length - 1));
  return times.slice(1).map((until, i) => ({ from: times[i]!, until, width, rank: 'fixed' }));
}

/** Returns the demands of the text in operation bars and stored values. */
export function demandForLaneText(
  traceIndex: TraceIndex,
  options: DiagramOptions | null,
  story: TimeView,
): Demand[] {
  const { trace, spans, operations } = traceIndex;
  const bars = operations.longest(story, MAX_INTERVALS).map((number): Demand => {
    const labels = getBarLabels(traceIndex, spans.operations[number]!);
    const width = Math.min(190, textWidth(labels[1] ?? labels[0] ?? '', 'value') + 14);
    const from = operations.starts[number]!;
    const until = operations.ends[number]!;
    return { from, until, width, rank: 'text' };
  });
  const { stays, intervals } = getLaneValues(traceIndex, options);
  const values = intervals.longest(story, MAX_INTERVALS).map((number): Demand => {
    const { from, until, brief } = stays[number]!;
    return { from, until, width: Math.min(120, textWidth(brief, 'value') + 20), rank: 'text' };
  });
  if (!trace.data.isStepwise) return [...bars, ...values];
  return [...bars, ...values]
    .filter(({ from }) => from < story.until)
    .map((demand) => ({ ...demand, until: Math.min(demand.until, story.until) }));
}

/** Returns room for a caption between successive steps. */
export function demandForCaptions(
  stepTimes: readonly number[],
  room: number,
  rank: Demand['rank'],
): Demand[] {
  const width = Math.min(CAPTIONS.max, (CAPTIONS.share * room) / stepTimes.length);
  return stepTimes.slice(1).map((until, i) => ({ from: stepTimes[i]!, until, width, rank }));
}

/** Of many texts on the lanes, a lean figure makes room only for those that stand at a step. */
export function selectLeanTexts(texts: readonly Demand[], stepTimes: readonly number[]): Demand[] {
  return texts.filter(({ from, until }) => {
    return texts.length <= MAX_LEAN_TEXTS || stepTimes.some((at) => from <= at && at <= until);
  });
}

/** Keeps the values and flags of each lane apart, and makes each span as wide as its name. */
export function demandForDrawings(trace: Trace, story: TimeView): Demand[] {
  const { items, intervals } = getDrawings(trace);
  const previous = new Map<string, { readonly at: number; readonly half: number }>();
  const numbers = intervals.longest(story, MAX_DRAWINGS).sort((a, b) => a - b);
  return numbers.flatMap((number): Demand[] => {
    const { drawn, lane } = items[number]!;
    const from = intervals.starts[number]!;
    const until = intervals.ends[number]!;
    if (drawn.shape === 'span start') {
      return [{ from, until, width: textWidth(drawn.name, 'words') + 10, rank: 'text' }];
    }
    if (!('text' in drawn)) return [];
    const key = `${lane} ${drawn.shape}`;
    const isValue = drawn.shape === 'value';
    const last = previous.get(key);
    const own = Math.min(80, textWidth(drawn.text, isValue ? 'value' : 'words') / 2 + 6);
    previous.set(key, { at: from, half: own + (last?.at === from ? last.half : 0) });
    if (!last || last.at === from) return [];
    return [{ from: last.at, until, width: last.half + own, rank: isValue ? 'message' : 'text' }];
  });
}

/**
 * Level labels need room between successive arrows that join the same two lanes: half a label if
 * they are parallel, and a whole label if the second turns back.
 */
function demandForLabels(trace: Trace, arrows: readonly TimedArrow[]): Demand[] {
  const measure = ({ span }: TimedArrow): number => {
    const { texts } = getLabelsOfMessage(trace, span.sent);
    const text = texts.find(({ length }) => length <= PLANNED_LABEL_LENGTH) ?? texts.at(-1);
    return textWidth(text ?? '', 'words');
  };
  const lastByPair = new Map<string, TimedArrow>();
  return arrows.flatMap((arrow): Demand[] => {
    const pair = arrow.tracks.toSorted((a, b) => a - b).join();
    const previous = lastByPair.get(pair);
    lastByPair.set(pair, arrow);
    if (!previous) return [];
    const half = Math.max(measure(previous), measure(arrow)) / 2 + 10;
    return previous.tracks[0] === arrow.tracks[0]
      ? [{ from: previous.from, until: arrow.from, width: half, rank: 'text' }]
      : [{ from: previous.from, until: arrow.until, width: 2 * half, rank: 'text' }];
  });
}

function demandForWaits(arrows: readonly TimeView[], story: TimeView): Demand[] {
  const waits: Demand[] = [];
  let from = story.from;
  for (const next of [...arrows, { from: story.until, until: story.until }]) {
    const until = Math.min(next.from, story.until);
    if (until - from > WAIT.fraction * (story.until - story.from)) {
      waits.push({ from, until, width: WAIT.width, rank: 'key' });
    }
    from = Math.max(from, next.until);
  }
  return waits;
}
