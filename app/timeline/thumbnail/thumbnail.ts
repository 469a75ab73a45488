/**
 * Thumbnail of a run's figure. Its outline shows who talks to whom, and not how the run ends: it
 * has no text and no operations, and every message is the same plain line.
 */
import { fillDisc, strokePath, type Brush } from '../../model/canvas/brush.ts';
import type { Palette } from '../../model/canvas/palette.ts';
import { getTimeScale } from '../../model/axis/time-scale.ts';
import { fit } from '../../model/axis/view.ts';
import type { Size } from '../../ui/page/use-size.ts';
import { getDiagramSettings } from '../../model/run/diagram-settings.ts';
import type { OpenRecording } from '../../model/run/open-run.ts';
import { findStoryView } from '../../model/run/story-view.ts';
import { getTraceIndex } from '../../model/trace-index/trace-index.ts';
import { computeLayout } from '../layout.ts';
import { isInFront } from '../marks/placement/arrow-layout.ts';
import { DEFAULT_DISPLAY } from '../plot/drawing.ts';
import { MARKS, type Scene } from '../scene.ts';

export function layOutThumbnail(run: OpenRecording, size: Size): Scene {
  const view = findStoryView(run, 'story') ?? fit(getTimeScale(run.trace, 'story'));
  return computeLayout(
    getTraceIndex(run.trace, run.spans),
    { ...size, view, axis: 'story', furniture: 'bare', gutter: 0 },
    { ...DEFAULT_DISPLAY, options: getDiagramSettings(run) },
  );
}

/** Paints only the marks listed here, so that a new kind of mark cannot give an answer away. */
export function paintOutline(brush: Brush, scene: Scene, palette: Palette): void {
  const neutral = { ...palette, wall: palette.faint };
  MARKS.lanes.paint(brush, scene, neutral);
  MARKS.partitions.paint(brush, scene, neutral);
  MARKS.cuts.paint(brush, scene, neutral);
  MARKS.profiles.paint(brush, scene, neutral);
  // Bars would show which calls return. Heads, dashes and crosses would show what is answered.
  for (const { points } of scene.arrows.filter(isInFront)) {
    strokePath(brush, points, { color: palette.message, width: 1.2 });
  }
  brush.fillStyle = palette.ink;
  const ends = new Set(scene.arrows.filter(isInFront).flatMap(({ sent, until }) => [sent, until]));
  for (const { x, y, events } of scene.dots) {
    if (events.some((event) => ends.has(event))) fillDisc(brush, x, y, scene.plot.dot);
  }
}
