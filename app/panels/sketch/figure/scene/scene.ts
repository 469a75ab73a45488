/**
 * A sketch's scene. It has the marks and the painter of every other diagram. As on the live
 * timeline, its rows are given. It lays out the marks that have a text itself, to omit no label.
 */
import { STEP } from '../../../../../sim-core/trace/annotations.ts';
import { computeSpans } from '../../../../../sim-core/trace/spans.ts';
import type { Trace } from '../../../../../sim-core/trace/trace.ts';
import { createScaleWithBreaks } from '../../../../model/axis/time-scale.ts';
import { getTraceIndex } from '../../../../model/trace-index/trace-index.ts';
import type { ImageLegendItem } from '../../../share/image/swatches.ts';
import { buildLegend } from '../../../../timeline/legend.ts';
import type { ArrowMark } from '../../../../timeline/marks/placement/arrow-layout.ts';
import { createDrawing, DEFAULT_DISPLAY } from '../../../../timeline/plot/drawing.ts';
import type { DisplayState, Drawing } from '../../../../timeline/plot/drawing.ts';
import { createPlot, createRowLookup } from '../../../../timeline/plot/plot.ts';
import { getRowAssignment } from '../../../../timeline/plot/rows.ts';
import { MARKS, type MarkLayouts, type Scene } from '../../../../timeline/scene.ts';
import type { PictureRegion } from './view.ts';

/** The lanes start at x = 0. One step of the trace's logical time is one pixel. */
export interface Lanes {
  readonly trace: Trace;
  readonly ys: readonly number[];
  readonly height: number;
}

export interface Figure {
  readonly scene: Scene;
  readonly title: string;
  readonly legend: readonly ImageLegendItem[];
  /** Sentences below the lanes. */
  readonly notes: readonly string[];
  /** In the scene's coordinates. */
  readonly regions: readonly PictureRegion[];
}

export const DOT_RADIUS = 4.5;
export const BAR_HALF = 14;
export const NAME_SIZE = 16;
/** The least length of the lanes, so that a sketch's first event does not fill the screen. */
export const MIN_WIDTH = 260;

export const PLAIN_ARROW: Omit<ArrowMark, 'points'> = {
  message: -1,
  sent: -1,
  until: -1,
  shape: 'request',
  end: 'head',
  weight: 'plain',
  fades: null,
  delays: [],
  copy: false,
  quiet: false,
  repeats: null,
  isBackground: false,
  isKey: true,
  isEdited: false,
  isError: false,
  label: null,
  reason: null,
};

export function createSketchDrawing(lanes: Lanes, display: Partial<DisplayState>): Drawing {
  const { trace, ys, height } = lanes;
  const traceIndex = getTraceIndex(trace, computeSpans(trace));
  const plot = createPlot(traceIndex, {
    width: trace.ends / STEP,
    height,
    view: { from: 0, until: trace.ends },
    timeScale: createScaleWithBreaks(trace.ends, [], trace.data.at.subarray(0, trace.length)),
    furniture: 'bare',
    gutter: 0,
  });
  const rows = plot.rows.map((row) => ({ ...row, y: ys[row.lane]!, half: BAR_HALF }));
  const lookup = createRowLookup(traceIndex, getRowAssignment(traceIndex, null), rows);
  const sizes = { half: BAR_HALF, dot: DOT_RADIUS, barScale: 2, stacksUp: true };
  const own = { ...plot, ...lookup, ...sizes, rows };
  return createDrawing(traceIndex, own, 'bare', { ...DEFAULT_DISPLAY, ...display });
}

/** Adds the marks that the sketch does not lay out itself. */
export function completeScene(drawing: Drawing, own: Partial<MarkLayouts>): Scene {
  const others = Object.entries(MARKS)
    .filter(([name]) => !(name in own))
    .map(([name, mark]) => [name, mark.layOut(drawing)] as const);
  // The cast is safe because the keys come from MARKS.
  const marks = { ...Object.fromEntries(others), ...own } as MarkLayouts;
  const { plot, traceIndex } = drawing;
  return { ...marks, plot, ends: traceIndex.trace.ends, isImported: true, leftOut: '' };
}

/** Returns the legend of the scene's marks of these kinds. A null keeps a mark's usual label. */
export function selectLegend(
  scene: Scene,
  labels: Readonly<Record<string, string | null>>,
): ImageLegendItem[] {
  return buildLegend(scene)
    .filter(({ kind }) => kind in labels)
    .map((item) => ({ ...item, label: labels[item.kind] ?? item.label }));
}
