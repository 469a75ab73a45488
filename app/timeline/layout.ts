/**
 * Layout: computes the scene from a trace. It is pure, with no canvas, React or clock.
 *
 * The cost of a frame depends only on what is visible. The trace index sorts events and intervals
 * once, and each mark queries the index for the visible range. If that range holds too much, the
 * mark draws only the longest intervals or a density profile, and the diagram reports what was
 * omitted.
 */
import { createDrawing, DEFAULT_DISPLAY, type DisplayState } from './plot/drawing.ts';
import { MARKS, type MarkLayouts, type Scene } from './scene.ts';
import { createPlot, type PlotOptions } from './plot/plot.ts';
import type { TraceIndex } from '../model/trace-index/trace-index.ts';
import { getFigure } from '../model/figure/figure.ts';
import { describeUnusedLanes } from './plot/folded-lanes.ts';
import { listLanes } from '../model/figure/unused-lanes.ts';
import type { Selection } from '../model/figure/fold/overview.ts';

export function computeLayout(
  traceIndex: TraceIndex,
  options: PlotOptions,
  display: DisplayState = DEFAULT_DISPLAY,
): Scene {
  const plot = createPlot(traceIndex, options, findFoldable(traceIndex, options, display));
  const drawing = createDrawing(traceIndex, plot, options.furniture, display);
  const marks = Object.entries(MARKS).map(([name, mark]) => [name, mark.layOut(drawing)] as const);
  // The cast is safe because the keys come from MARKS.
  const laidOut = Object.fromEntries(marks) as MarkLayouts;
  const { ends, data } = traceIndex.trace;
  const isImported = data.annotations !== undefined;
  const notes = [describeUnusedLanes(traceIndex.trace, plot.unused), drawing.omissions.sentence()];
  return { ...laidOut, plot, ends, isImported, leftOut: notes.filter(Boolean).join('; ') };
}

/** Returns the selection whose unused lanes fold, unless the user arranges or highlights them. */
function findFoldable(
  { trace }: TraceIndex,
  options: PlotOptions,
  display: DisplayState,
): Selection | null {
  const { showsSteps, showsAll, selection, witness } = display;
  if (!showsSteps || showsAll || options.arrangement) return null;
  const shown = options.pairing ? display.shown : getFigure(trace);
  const lit = listLanes(trace, selection === null ? witness : [selection, ...witness]);
  return shown?.unused?.every((lane) => !lit.includes(lane)) ? shown : null;
}
