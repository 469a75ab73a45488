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

export function computeLayout(
  traceIndex: TraceIndex,
  options: PlotOptions,
  display: DisplayState = DEFAULT_DISPLAY,
): Scene {
  const plot = createPlot(traceIndex, options);
  const drawing = createDrawing(traceIndex, plot, options.furniture, display);
  const marks = Object.entries(MARKS).map(([name, mark]) => [name, mark.layOut(drawing)] as const);
  // The cast is safe because the keys come from MARKS.
  const laidOut = Object.fromEntries(marks) as MarkLayouts;
  const { ends, data } = traceIndex.trace;
  const isImported = data.annotations !== undefined;
  return { ...laidOut, plot, ends, isImported, leftOut: drawing.omissions.sentence() };
}
