/** The figure of a sketched history. Its columns have the least width at which every label fits. */
import { getItem } from '../../../../../sim-core/base/checked.ts';
import type { History, HistoryFocus } from '../../../../../sim-core/sketches/notation/history.ts';
import type { Box, Label } from '../../../../model/canvas/geometry.ts';
import { textWidth } from '../../../../model/canvas/label-placer.ts';
import { getBars, type BarMark } from '../../../../timeline/marks/bars.ts';
import type { Route } from '../../../../timeline/marks/placement/order-route.ts';
import { getOccupiedRange, layOutOrder } from '../../../../timeline/marks/order.ts';
import type { Scene } from '../../../../timeline/scene.ts';
import type { PictureView } from '../scene/view.ts';
import { BAR_HALF, completeScene, createSketchDrawing, selectLegend } from '../scene/scene.ts';
import type { Figure } from '../scene/scene.ts';
import { layOutChain } from './chain.ts';
import { describeHistory, listViews, nameOrder } from './describe.ts';
import { routeOrder } from './route.ts';
import { BAR_GAP, traceHistory } from './trace.ts';

const LABEL_SIZE = 15;
const PADDING = 6;
/** Room in a bar for an order's tick and number. */
const TICK_ROOM = 22;
/** The least width of a column, which is also the least overlap of two calls. */
const MIN_SCALE = 9;
/** The least length by which a call that never returns outlasts its label. */
const TAIL = 24;
const GROWTH = 1.1;
const PITCH = 60;
const EDGE = BAR_HALF + 20;

export function layOutHistory(history: History, view: PictureView): Figure {
  const { calls } = history;
  const focus = view.showsAnswers && view.focus && 'consistency' in view.focus ? view.focus : null;
  const labels = focus?.labels ?? calls.map(({ label }) => label);
  const room = BAR_GAP + 1 + (focus && 'order' in focus ? TICK_ROOM : 0);
  const needs = labels.map((label) => measureLabel(label) + room);
  const scales = calls.map(({ start, end }, call) => {
    return end === null ? 0 : getItem(needs, call) / (end - start);
  });
  const scale = Math.max(MIN_SCALE, ...scales);
  const tail = TAIL + Math.max(0, ...needs.filter((_, call) => calls[call]?.end === null));
  // A tick in the middle of a bar can leave too little room on both sides.
  let scene: Scene | null = null;
  for (let growth = 1; scene === null; growth *= GROWTH) {
    scene = layOutScene({ history, labels, focus }, scale * growth, tail * growth);
  }
  const legend = selectLegend(scene, {
    order: focus && nameOrder(focus),
    stuck: null,
    request: 'must precede',
    fail: 'impossible result',
    unknown: 'never returns',
  });
  const notes = focus ? listViews(history, focus) : [];
  return { scene, title: describeHistory(history, labels, focus), notes, legend, regions: [] };
}

interface DrawnHistory {
  readonly history: History;
  readonly labels: readonly string[];
  readonly focus: HistoryFocus | null;
}

/** Returns null if a label does not fit into its bar. */
function layOutScene({ history, labels, focus }: DrawnHistory, scale: number, tail: number) {
  const { trace, begins } = traceHistory(history, scale, tail);
  const ys = history.processes.map((_, process) => EDGE + process * PITCH);
  const drawing = createSketchDrawing({ trace, ys, height: ys.at(-1)! + EDGE }, {});
  const plain = begins.map((begun) => getBars(drawing).find((bar) => bar.begun === begun)!);
  const route = focus && findRoute(focus, plain);
  const violation = focus?.on === 'violation' ? focus : null;
  const bars = plain.map((bar, call): BarMark => {
    const tick = [...(route?.stops ?? []), route?.stuck].find((stop) => stop?.bar === bar);
    const taken = tick ? getOccupiedRange(tick, tick === route?.stuck) : null;
    const label = placeLabel(getItem(labels, call), bar, taken);
    return { ...bar, label, outcome: call === violation?.stuck ? 'fail' : bar.outcome };
  });
  if (bars.some(({ label }) => label === null)) return null;
  const arrows = layOutChain(violation?.chain ?? [], bars);
  return completeScene(drawing, { bars, arrows, order: layOutOrder(drawing, route), dots: [] });
}

function findRoute(focus: HistoryFocus, bars: readonly BarMark[]): Omit<Route, 'has'> | null {
  if (!('order' in focus)) return null;
  const calls = focus.on === 'dead-end' ? [...focus.order, focus.stuck] : focus.order;
  const stops = routeOrder(calls.map((call) => getItem(bars, call)));
  const { length } = focus.order;
  return { stops: stops.slice(0, length), stuck: stops[length] ?? null };
}

function measureLabel(text: string): number {
  return textWidth(text, 'value', LABEL_SIZE) + 2 * PADDING;
}

/** Places the label as near to the middle of the bar as the order's tick allows. */
function placeLabel(text: string, bar: Box, taken: Pick<Box, 'left' | 'right'> | null) {
  const half = measureLabel(text) / 2;
  const sides = taken
    ? [
        { left: taken.right - PADDING / 2, right: bar.right },
        { left: bar.left, right: taken.left - PADDING },
      ]
    : [bar];
  const middle = (bar.left + bar.right) / 2;
  const [x] = sides
    .filter(({ left, right }) => right - left >= 2 * half)
    .map(({ left, right }) => Math.max(left + half, Math.min(middle, right - half)))
    .sort((a, b) => Math.abs(a - middle) - Math.abs(b - middle));
  if (x === undefined) return null;
  const y = (bar.top + bar.bottom) / 2;
  return { text, x, y, align: 'center', size: LABEL_SIZE } satisfies Label;
}
