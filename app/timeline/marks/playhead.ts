/**
 * The playhead: a line, a veil over the future, and moving dots for in-flight messages. It is
 * painted on its own layer, so that playback repaints nothing else.
 */
import { fillBox, fillDisc, strokePath, type Brush } from '../../model/canvas/brush.ts';
import {
  boxAround,
  line,
  pointAtX,
  type Box,
  type Polyline,
  type Point,
} from '../../model/canvas/geometry.ts';
import type { Palette } from '../../model/canvas/palette.ts';
import { labelBox } from '../../model/canvas/label-placer.ts';
import type { Arrows } from './arrows.ts';
import { findBatchAt, paintBatch, type Batches, type BatchMark } from './batches.ts';
import type { LassoMark } from './axis/lasso.ts';
import type { Cones } from './cones.ts';
import type { OrderMarks } from './order.ts';
import type { PastLayer } from './past.ts';
import type { CulpritMark } from './culprit.ts';
import type { Plot } from '../plot/plot.ts';
import { captions as captionMarks, type CaptionLayer } from './steps.ts';
import { STEP_RADIUS, steps as stepMarks, type StepLayer } from './steps.ts';
import type { Verdicts } from './verdicts.ts';

/** The parts of the scene that the playhead needs. */
interface Scene
  extends Arrows, PastLayer, Batches, Cones, OrderMarks, StepLayer, CaptionLayer, Verdicts {
  readonly plot: Plot;
  /** The column of final values. `isEnd` is true in a run of steps. */
  readonly finalValues: (Pick<Box, 'left' | 'right'> & { readonly isEnd: boolean }) | null;
  readonly ends: number;
  readonly isImported: boolean;
  readonly culprit: CulpritMark | null;
  readonly lasso: LassoMark | null;
}

type Segment = Pick<Box, 'top' | 'bottom'>;

export interface PlayheadMark {
  readonly x: number;
  /** Vertical segments of the line, which has gaps for important labels. */
  readonly segments: readonly Segment[];
  /**
   * Veil over the future. Null while a light cone or an order provides the emphasis, and in an
   * imported file, which is read by panning away from the playhead.
   */
  readonly veil: Box | null;
  /** Steps that have been reached, where they extend under the veil. They are painted over it. */
  readonly reached: StepLayer & CaptionLayer;
  readonly inFlight: readonly Point[];
  /** The batch that was just passed to a handler. Null at the end of the run or of the view. */
  readonly batch: BatchMark | null;
}

/**
 * Lays out the playhead. Returns null beyond the right edge, in a frame, which has no future, and
 * after the last step of a run of steps. It never veils the final values that it has reached.
 * @param stepped the event that it was stepped to, which fixes its x among simultaneous events
 */
export function layOutPlayhead(
  scene: Scene,
  at: number,
  stepped: number | null = null,
): PlayheadMark | null {
  const { plot, arrows, cones, order } = scene;
  const { area } = plot;
  const x = stepped === null ? plot.x(at) : plot.xOf(stepped);
  const { finalValues: column } = scene;
  const isFinal = column !== null && column.left <= x && x <= column.right;
  if (x > area.right + 1 || scene.past || (isFinal && column.isEnd)) return null;
  const bottom = plot.axis ?? area.bottom;
  const left = Math.max(area.left, isFinal ? column.right : x);
  // A lasso's arrow and label extend above the area, and the veil's edge must not cut them.
  const top = scene.lasso ? 0 : area.top;
  const isAtEdge = x >= area.right - 1;
  const isPlain = at < scene.ends && cones.length === 0 && order === null;
  return {
    x: Math.floor(x) + 0.5,
    segments: subtractGaps({ top: area.top, bottom }, findCrossedLabels(scene, x)),
    veil: isPlain && !scene.isImported ? { ...area, left, top } : null,
    reached: findReachedSteps(scene, x),
    // At the edge, a dot would look like its arrow's end.
    inFlight: (isAtEdge ? [] : arrows)
      .flatMap(({ points, isBackground }) => (isBackground ? [] : (inFlightPoint(points, x) ?? [])))
      .filter(({ y }) => plot.overflow === 0 || y <= area.bottom),
    batch: at < scene.ends && !isAtEdge ? findBatchAt(scene, x) : null,
  };
}

/**
 * Returns the boxes that the line would cross: the story's steps and captions, and the labels of
 * verdicts, of a lasso, of key messages and of the step that cannot come next.
 */
function findCrossedLabels(scene: Scene, x: number): readonly Box[] {
  const { order, verdicts, arrows, steps, captions } = scene;
  const labels = [order?.stuck, scene.lasso, ...verdicts].flatMap((mark) => {
    return mark?.label ? [labelBox(mark.label.text, 'words', mark.label)] : [];
  });
  const messages = arrows.flatMap(({ label, isKey }) => {
    return label && isKey ? [labelBox(label.text, 'words', label)] : [];
  });
  const discs = steps.map((mark) => boxAround(mark, 2 * STEP_RADIUS, 2 * STEP_RADIUS));
  const callout = scene.culprit ? [scene.culprit.callout] : [];
  return [...labels, ...messages, ...discs, ...captions, ...callout].filter(
    ({ left, right }) => left <= x && x <= right,
  );
}

function findReachedSteps({ steps, captions }: Scene, x: number): PlayheadMark['reached'] {
  const reached = steps.filter(({ anchor }) => anchor.x <= x + 0.5);
  const isReached = (number: number): boolean => reached.some(({ step }) => step.number === number);
  return {
    steps: reached.filter((mark) => mark.x + STEP_RADIUS > x),
    captions: captions.filter(({ number, right }) => right > x && isReached(number)),
  };
}

function subtractGaps({ top, bottom }: Segment, gaps: readonly Box[]): readonly Segment[] {
  const downwards = [...gaps].sort((a, b) => a.top - b.top);
  const starts = [top, ...downwards.map((gap) => Math.max(top, gap.bottom))];
  const ends = [...downwards.map((gap) => gap.top), bottom];
  return starts
    .map((start, i) => ({ top: start, bottom: ends[i] ?? bottom }))
    .filter((segment) => segment.top < segment.bottom);
}

/** Returns the position of a message that is in flight at this x. */
function inFlightPoint(points: Polyline, x: number): Point | null {
  const first = points[0];
  const last = points.at(-1);
  return first && last && first.x < x && x < last.x ? pointAtX(points, x) : null;
}

export function paintPlayhead(brush: Brush, mark: PlayheadMark | null, palette: Palette): void {
  if (!mark) return;
  const { x, segments, veil, reached, inFlight, batch } = mark;
  if (veil) {
    brush.globalAlpha = 0.52;
    fillBox(brush, veil, palette.paper);
    brush.globalAlpha = 1;
    captionMarks.paint(brush, reached, palette);
    stepMarks.paint(brush, reached, palette);
  }
  if (batch) paintBatch(brush, batch, palette);
  for (const { top, bottom } of segments) {
    strokePath(brush, line(x, top, x, bottom), { color: palette.ink, width: 1, dash: [2, 3] });
  }
  brush.fillStyle = palette.ink;
  for (const point of inFlight) fillDisc(brush, point.x, point.y, 3.5);
}
