/** Minimap layout: event density, faults and verdicts for the whole run, and the visible range. */
import { isMarked, type DisplayVerdict } from '../../text/tone.ts';
import type { Drawing } from '../plot/drawing.ts';
import { layOutMinimapFaults } from './faults.ts';
import type { Box } from '../../canvas/geometry.ts';
import { computeDensity } from '../plot/profile.ts';
import { COLUMN_WIDTH, type MinimapBackground, type MinimapMark } from '../plot/footer.ts';
import type { TraceIndex } from '../../trace-index/trace-index.ts';
import { fit, isWhole, createFullScale } from '../../axis/view.ts';
import type { TimeScale } from '../../axis/axis.ts';

export function layOutMinimap({ traceIndex, plot, verdicts }: Drawing): MinimapMark | null {
  const { minimap, view, timeScale } = plot;
  if (!minimap) return null;
  const { trace } = traceIndex;
  const x = createScale(minimap, timeScale);
  const verdictX = ({ witness }: DisplayVerdict): number => {
    const lastWitness = Math.max(-1, ...witness);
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
  const whole = fit(timeScale);
  const range = { from: timeScale.toAxis(whole.from), until: timeScale.toAxis(whole.until) };
  const lanes = trace.nodes.map((_node, lane) => tracks.filter((track) => track.lane === lane));
  const columns = Math.max(1, Math.floor((box.right - box.left) / COLUMN_WIDTH));
  let rows: MinimapBackground['rows'] | undefined;
  return {
    ...box,
    // Computed when it is painted, which is after the first diagram.
    get rows() {
      return (rows ??= computeDensity(lanes, timeScale, range, columns));
    },
    partitions: spans.partitions.map(({ started, healed }) => ({
      left: x(trace.at(started)),
      right: x(healed < 0 ? trace.ends : trace.at(healed)),
    })),
    faults: layOutMinimapFaults(traceIndex, x),
    breaks: timeScale.breaks.map(({ from, until }) => x((from + until) / 2)),
  };
}
