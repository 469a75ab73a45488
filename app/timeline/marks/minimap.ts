/** Minimap layout: event density, faults and verdicts for the whole run, and the visible range. */
import { isMarked, type ToldVerdict } from '../../words/tone.ts';
import type { Drawing } from '../sheet/drawing.ts';
import { minimapFaults } from './faults.ts';
import type { Box } from '../../canvas/geometry.ts';
import { profileOf } from '../sheet/profile.ts';
import { COLUMN, type MinimapGround, type MinimapMark } from '../sheet/foot.ts';
import type { Survey } from '../../survey/survey.ts';
import { fit, isWhole, wholeScale } from '../../axis/view.ts';
import type { Pace } from '../../axis/axis.ts';

export function minimapOf({ traceIndex, plot, verdicts }: Drawing): MinimapMark | null {
  const { minimap, view, timeScale } = plot;
  if (!minimap) return null;
  const { trace } = traceIndex;
  const x = scaleOf(minimap, timeScale);
  const placeOf = ({ witness }: ToldVerdict): number => {
    const shown = Math.max(-1, ...witness);
    return x(shown < 0 ? trace.ends : trace.at(shown));
  };
  return {
    background: groundOf(traceIndex, minimap, timeScale),
    verdicts: verdicts.filter(isMarked).map((told) => ({ x: placeOf(told), tone: told.tone })),
    window: isWhole(view, timeScale) ? null : { left: x(view.from), right: x(view.until) },
  };
}

function scaleOf({ left, right }: Box, pace: Pace): (at: number) => number {
  const scale = wholeScale(pace, left, right);
  return (at) => scale(pace.toAxis(at));
}

interface Kept {
  readonly pace: Pace;
  readonly ground: MinimapGround;
}

const known = new WeakMap<Survey, Kept>();

/**
 * The background depends only on the plot's size and scale, so it is cached across pans and zooms.
 */
function groundOf(survey: Survey, box: Box, pace: Pace): MinimapGround {
  const kept = known.get(survey);
  if (kept?.pace === pace && isSame(kept.ground, box)) return kept.ground;
  const ground = groundIn(survey, box, pace);
  known.set(survey, { pace, ground });
  return ground;
}

function isSame(a: Box, b: Box): boolean {
  return a.left === b.left && a.right === b.right && a.top === b.top && a.bottom === b.bottom;
}

function groundIn(survey: Survey, box: Box, pace: Pace): MinimapGround {
  const { trace, spans, tracks } = survey;
  const x = scaleOf(box, pace);
  const whole = fit(pace);
  const stretch = { from: pace.toAxis(whole.from), until: pace.toAxis(whole.until) };
  const lanes = trace.nodes.map((_node, lane) => tracks.filter((track) => track.lane === lane));
  const columns = Math.max(1, Math.floor((box.right - box.left) / COLUMN));
  return {
    ...box,
    rows: profileOf(lanes, pace, stretch, columns),
    partitions: spans.partitions.map(({ started, healed }) => ({
      left: x(trace.at(started)),
      right: x(healed < 0 ? trace.ends : trace.at(healed)),
    })),
    faults: minimapFaults(survey, x),
    breaks: pace.breaks.map(({ from, until }) => x((from + until) / 2)),
  };
}
