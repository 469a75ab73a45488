/**
 * Focus: which messages a drawing shows in front, fades or hides. Only the Story axis hides a
 * message that there would be time to draw, and "Show all" undoes that.
 */
import type { MessageSpan } from '../../../sim-core/trace/spans.ts';
import { getFigure } from '../../model/figure/figure.ts';
import type { Figure } from '../../model/figure/plan.ts';
import { memoize } from '../../ui/page/memoize.ts';
import { getBackground } from '../../model/trace-index/background.ts';
import type { Drawing } from './drawing.ts';

export interface Focus {
  /** Send events of the messages on which the story or the verdict depends. */
  readonly key: ReadonlySet<number>;
  /** True if heartbeats and background traffic are too many to draw. */
  readonly hidesBackground: boolean;
  /** @param isBackground true for a heartbeat, or a message that the lesson is not about */
  isHidden(message: MessageSpan, isBackground: boolean): boolean;
}

/** Above this many visible messages, background traffic is hidden on every axis. */
const MAX_WITH_BACKGROUND = { whole: 200, bare: 40 } as const;
/** The Story axis draws background traffic only if there is this little of it in view. */
const MAX_STORY_BACKGROUND = 12;
/** Width in pixels below which an arrow has no visible slope. */
const MIN_SLOPE_WIDTH = 9;
/** Zoom, in pixels per axis unit, at which a crowded figure shows all of its messages. */
const CROWDED_ZOOM = 2.2;
/** Fraction of their demand that arrows must get for all, or for the near ones, to be shown. */
const MIN_ROOM = { all: 0.21, near: 0.15 } as const;

const NONE: ReadonlySet<number> = new Set();

const cache = new WeakMap<Drawing, Focus>();

export function getFocus(drawing: Drawing): Focus {
  return memoize(cache, drawing, () => computeFocus(drawing));
}

function computeFocus(drawing: Drawing): Focus {
  const { traceIndex, plot, options, showsAll, furniture } = drawing;
  const { trace } = traceIndex;
  const { from, until } = plot.visible;
  const figure = getFigure(trace);
  const key = figure?.key ?? NONE;
  if (figure?.frame && !showsAll) {
    const { near, frame } = figure;
    const isHidden = ({ sent }: MessageSpan): boolean => !near.has(sent) && !frame.faint.has(sent);
    return { key, hidesBackground: true, isHidden };
  }
  const total = traceIndex.messages.count(from, until);
  const significant = getBackground(traceIndex, options)?.significant ?? traceIndex.significant;
  const isStory = plot.timeScale.axis === 'story' && !showsAll;
  const kept = isStory && figure ? selectKept(drawing, figure) : null;
  const hidesBackground =
    (!showsAll && total > MAX_WITH_BACKGROUND[furniture]) ||
    (isStory && (kept !== null || total - significant.count(from, until) > MAX_STORY_BACKGROUND));
  const isInFigure = (at: number): boolean =>
    figure !== null && figure.window.from <= at && at <= figure.window.until;
  return {
    key,
    hidesBackground,
    isHidden({ sent, until: end }, isBackground) {
      if (key.has(sent)) return false;
      if (!isBackground) return kept !== null && !kept.has(sent) && isInFigure(trace.at(sent));
      const isSteep = isStory && end >= 0 && plot.xOf(end) - plot.xOf(sent) < MIN_SLOPE_WIDTH;
      const isHandshake = isStory && trace.data.guide?.transport?.includes(trace.type(sent));
      return hidesBackground || isSteep || isHandshake === true;
    },
  };
}

/** Returns the only messages that there is room for, or null if there is room for all. */
function selectKept({ plot, traceIndex }: Drawing, figure: Figure): ReadonlySet<number> | null {
  const { area, view, timeScale } = plot;
  const span = timeScale.toAxis(view.until) - timeScale.toAxis(view.from);
  // Zooming out beyond the figure hides nothing more.
  const zoom = (area.right - area.left) / Math.min(span, figure.width);
  // The columns of a run of steps take the width that the arrows would demand.
  const room = zoom * (traceIndex.trace.data.isStepwise ? 1 : (timeScale.elastic?.ease ?? 1));
  if (room < MIN_ROOM.near) return figure.key;
  const isShort = figure.isCrowded ? zoom < CROWDED_ZOOM : room < MIN_ROOM.all;
  return isShort ? figure.near : null;
}
