/** Scene painter. It makes no decisions and paints exactly what the scene contains. */
import type { Brush } from '../model/canvas/brush.ts';
import { paintAxis } from './marks/axis/paint-axis.ts';
import type { Palette } from '../model/canvas/palette.ts';
import { MARKS, type Scene } from './scene.ts';

/** Paint order, from bottom to top. */
export const LAYERS: readonly ((brush: Brush, scene: Scene, palette: Palette) => void)[] = [
  MARKS.cones.paint,
  MARKS.lasso.paint,
  MARKS.ticks.paint,
  MARKS.past.paint,
  MARKS.lanes.paint,
  MARKS.previousRun.paint,
  // Intervals: on the lanes, between them and above them.
  MARKS.cuts.paint,
  MARKS.bands.paint,
  MARKS.held.paint,
  MARKS.bands.paintBlocked,
  MARKS.holdings.paint,
  MARKS.leases.paint,
  MARKS.readRounds.paint,
  MARKS.works.paint,
  MARKS.waits.paint,
  MARKS.partitions.paint,
  MARKS.faults.paint,
  MARKS.profiles.paint,
  MARKS.overview.paint,
  MARKS.order.paint,
  MARKS.bars.paint,
  MARKS.spanBars.paint,
  MARKS.outages.paint,
  MARKS.holdings.paintOutlines,
  MARKS.annotations.paint,
  MARKS.steps.paintStems,
  MARKS.requestPath.paint,
  MARKS.arrivals.paint,
  MARKS.arrows.paint,
  MARKS.causes.paint,
  MARKS.inbox.paint,
  MARKS.dots.paint,
  MARKS.logNotes.paint,
  MARKS.batches.paint,
  MARKS.overview.paintTroubles,
  MARKS.breaks.paint,
  MARKS.arrows.paintReasons,
  MARKS.causes.paintNumbers,
  MARKS.rings.paint,
  MARKS.decided.paint,
  MARKS.races.paint,
  MARKS.executions.paint,
  MARKS.drops.paint,
  MARKS.divergence.paint,
  MARKS.order.paintTicks,
  MARKS.cycle.paint,
  // Labels come last, so that nothing covers them.
  MARKS.held.paintWords,
  MARKS.bands.paintWords,
  MARKS.cones.paintWords,
  MARKS.holdings.paintWords,
  MARKS.leases.paintWords,
  MARKS.readRounds.paintWords,
  MARKS.works.paintWords,
  MARKS.waits.paintWords,
  MARKS.inbox.paintWords,
  MARKS.outages.paintWords,
  MARKS.faults.paintWords,
  MARKS.partitions.paintWords,
  MARKS.partitionCaptions.paint,
  MARKS.cuts.paintWords,
  MARKS.arrows.paintWords,
  MARKS.bars.paintWords,
  MARKS.spanBars.paintWords,
  MARKS.attempts.paintWords,
  MARKS.decided.paintWords,
  MARKS.races.paintWords,
  MARKS.annotations.paintWords,
  MARKS.notes.paint,
  MARKS.margin.paint,
  MARKS.timeouts.paint,
  MARKS.captions.paint,
  MARKS.finalValues.paint,
  MARKS.steps.paint,
  MARKS.lasso.paintWords,
  MARKS.cycle.paintWords,
  MARKS.culprit.paint,
];

export function paint(brush: Brush, scene: Scene, palette: Palette): void {
  const { area, overflow } = scene.plot;
  // Lanes that scroll disappear behind the axis.
  const height = overflow > 0 ? area.bottom : scene.plot.height;
  brush.save();
  brush.beginPath();
  brush.rect(area.left - 1, 0, area.right - area.left + 2, height);
  brush.clip();
  for (const paintLayer of LAYERS) paintLayer(brush, scene, palette);
  brush.restore();
  paintAxis(brush, scene, palette);
}
