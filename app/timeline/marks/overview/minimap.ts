/** Minimap layout: event density, faults and verdicts for the whole run, and the visible range. */
import { isMarked, type DisplayVerdict } from '../../../model/text/tone.ts';
import type { Drawing } from '../../plot/drawing.ts';
import { layOutMinimapFaults } from '../faults.ts';
import { findMarkedEvent } from '../verdicts.ts';
import type { Box } from '../../../model/canvas/geometry.ts';
import {
  countEvents,
  countOperations,
  divideView,
  findTroubles,
  toHeights,
} from '../../plot/profile.ts';
import { getActivity, TROUBLES } from '../../plot/activity.ts';
import type { MinimapBackground, MinimapMark } from '../../plot/footer.ts';
import type { TraceIndex } from '../../../model/trace-index/trace-index.ts';
import { fit, isWhole, createFullScale } from '../../../model/axis/view.ts';
import type { TimeScale } from '../../../model/axis/axis.ts';

export function layOutMinimap({ traceIndex, plot, verdicts }: Drawing): MinimapMark | null {
  const { minimap, view, timeScale } = plot;
  if (!minimap) return null;
  const { trace } = traceIndex;
  const x = createScale(minimap, timeScale);
  const verdictX = (verdict: DisplayVerdict): number => {
    const lastWitness = findMarkedEvent(trace, verdict);
    return x(lastWitness < 0 ? trace.ends : trace.at(lastWitness));
  };
  return {
    background: getBackground(traceIndex, minimap, timeScale),
    verdicts: verdicts
      .filter(isMarked)
      .map((verdict) => ({ x: verdictX(verdict), tone: verdict.tone })),
    window: isWhole(view, timeScale) ? null : { left: x(view.from), right: x(view.until) },
  };
}

function createScale({ left, right }: Box, timeScale: TimeScale): (at: number) => number {
  const scale = createFullScale(timeScale, left, right);
  return (at) => scale(timeScale.toAxis(at));
}

/** Height of the ticks of each trouble. They lie in rows along the top edge. */
const TROUBLE_ROW = 3;

interface CacheEntry {
  readonly timeScale: TimeScale;
  readonly ground: MinimapBackground;
}

const cache = new WeakMap<TraceIndex, CacheEntry>();

/**
 * The background depends only on the plot's size and scale, so it is cached across pans and zooms.
 */
function getBackground(traceIndex: TraceIndex, box: Box, timeScale: TimeScale): MinimapBackground {
  const cached = cache.get(traceIndex);
  if (cached?.timeScale === timeScale && isSameBox(cached.ground, box)) return cached.ground;
  const ground = computeBackground(traceIndex, box, timeScale);
  cache.set(traceIndex, { timeScale, ground });
  return ground;
}

function isSameBox(a: Box, b: Box): boolean {
  return a.left === b.left && a.right === b.right && a.top === b.top && a.bottom === b.bottom;
}

function computeBackground(
  traceIndex: TraceIndex,
  box: Box,
  timeScale: TimeScale,
): MinimapBackground {
  const { trace, spans, tracks } = traceIndex;
  const x = createScale(box, timeScale);
  const edges = divideView(timeScale, fit(timeScale), box);
  // A simulated run's messages already show its operations.
  const isImported = trace.data.annotations !== undefined || spans.messages.length === 0;
  const activity = isImported ? getActivity(traceIndex) : [];
  const countLane = (lane: number): Uint32Array => {
    const lists = tracks.filter((track) => track.lane === lane).map(({ events }) => events);
    const operations = countOperations(activity.slice(lane, lane + 1), edges);
    return countEvents(lists, edges).map((events, column) => events + operations[column]!);
  };
  let rows: MinimapBackground['rows'] | undefined;
  return {
    ...box,
    // Computed when it is painted, which is after the first diagram.
    get rows() {
      return (rows ??= toHeights(trace.nodes.map((_node, lane) => countLane(lane))));
    },
    partitions: spans.partitions.map(({ started, healed }) => ({
      left: x(trace.at(started)),
      right: x(healed < 0 ? trace.ends : trace.at(healed)),
    })),
    troubles: TROUBLES.map((kind, row) => {
      const top = box.top + row * TROUBLE_ROW;
      return { kind, columns: findTroubles(activity, kind, edges), top, bottom: top + TROUBLE_ROW };
    }).filter(({ columns }) => columns.length > 0),
    faults: layOutMinimapFaults(traceIndex, x),
    breaks: timeScale.breaks.map(({ from, until }) => x((from + until) / 2)),
  };
}
