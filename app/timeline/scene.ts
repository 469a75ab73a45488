/**
 * The scene: all marks after layout. Each kind of mark has its own file. Every `x` and `y` is in
 * CSS pixels from the canvas's top left corner, and `event` is an event index. The painter, hit
 * testing and the legend all read the scene.
 */
import { annotations } from './marks/protocol/annotations.ts';
import { arrows, lossRoom } from './marks/arrows.ts';
import { arrivals } from './marks/folded-arrivals.ts';
import { attempts } from './marks/attempts.ts';
import { bands } from './marks/lane/bands.ts';
import { bars } from './marks/bars.ts';
import { batches } from './marks/batches.ts';
import { breaks } from './marks/axis/breaks.ts';
import { compressions } from './marks/axis/compressions.ts';
import { cones } from './marks/cones.ts';
import { divergence } from './marks/divergence.ts';
import { races } from './marks/races/races.ts';
import { spanBars } from './marks/spans/span-bars.ts';
import { previousRun } from './marks/previous-run.ts';
import { logNotes } from './marks/log/log-notes.ts';
import { cycle } from './marks/cycle/cycle.ts';
import { culprit } from './marks/culprit.ts';
import { causes } from './marks/causes.ts';
import { overview } from './marks/overview/overview.ts';
import { decided } from './marks/decided.ts';
import { dots } from './marks/dots.ts';
import { drops } from './marks/drops.ts';
import { executions } from './marks/executions.ts';
import { finalValues } from './marks/values/final-values.ts';
import { faults } from './marks/faults.ts';
import { held } from './marks/values/stored-values.ts';
import { holdings } from './marks/lane/locks.ts';
import { inbox } from './marks/lane/inbox.ts';
import { lanes } from './marks/lane/lanes.ts';
import { lasso } from './marks/axis/lasso.ts';
import { leases } from './marks/strips/leases.ts';
import { margin } from './marks/lane/margin.ts';
import { order } from './marks/order.ts';
import { outages } from './marks/lane/outages.ts';
import { past } from './marks/past.ts';
import { notes } from './marks/protocol/notes.ts';
import { profiles } from './marks/overview/profiles.ts';
import { readRounds } from './marks/strips/read-rounds.ts';
import { requestPath } from './marks/request-path.ts';
import { rings } from './marks/rings.ts';
import type { Plot } from './plot/plot.ts';
import { captions, steps } from './marks/steps.ts';
import { timeouts } from './marks/lane/timeouts.ts';
import { ticks } from './marks/axis/ticks.ts';
import { verdictRoom, verdicts } from './marks/verdicts.ts';
import { partitionCaptions, partitions } from './marks/partitions.ts';
import { cuts } from './marks/cuts.ts';
import { works } from './marks/lane/busy.ts';
import { waits } from './marks/waits.ts';

/**
 * Marks in layout order. Marks that must not be covered come before those whose labels are
 * optional.
 */
export const MARKS = {
  breaks,
  verdictRoom,
  culprit,
  cycle,
  lasso,
  races,
  finalValues,
  dots,
  lossRoom,
  profiles,
  margin,
  drops,
  bars,
  spanBars,
  executions,
  annotations,
  held,
  order,
  divergence,
  decided,
  faults,
  outages,
  partitions,
  partitionCaptions,
  cuts,
  inbox,
  holdings,
  leases,
  readRounds,
  attempts,
  steps,
  captions,
  timeouts,
  bands,
  logNotes,
  arrows,
  waits,
  arrivals,
  overview,
  notes,
  works,
  cones,
  requestPath,
  batches,
  previousRun,
  causes,
  lanes,
  past,
  compressions,
  ticks,
  rings,
  verdicts,
};

export interface Scene extends MarkLayouts {
  readonly plot: Plot;
  /** End time of the run, in microseconds. */
  readonly ends: number;
  /** True for a recording that was converted from another tool's file. */
  readonly isImported: boolean;
  /** A note about marks in view that are not drawn, or '' if there are none. */
  readonly leftOut: string;
}

/** The layout result of each mark, by name. */
export type MarkLayouts = {
  readonly [Name in keyof typeof MARKS]: ReturnType<(typeof MARKS)[Name]['layOut']>;
};
