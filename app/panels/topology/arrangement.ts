/** The user's arrangement of nodes. It is kept per variant while the page is open. */
import { hasSpec, type OpenRecording } from '../../model/run/open-run.ts';
import type { Point } from '../../model/canvas/geometry.ts';
import { getCommunication } from './communication.ts';
import { chooseShape, layOutNodes } from './layout.ts';
import type { Layout, StageSize, LayoutShape } from './layout.ts';
import { createStore } from '../../ui/page/state.ts';

export interface NodeArrangement {
  /** Null selects the default shape for the run. */
  readonly shape: LayoutShape | null;
  /** Positions by node, as fractions of the area, so that they survive a window resize. */
  readonly moved: Readonly<Record<string, Point>>;
}

const DEFAULT_ARRANGEMENT: NodeArrangement = { shape: null, moved: {} };

export const arrangements = createStore<Readonly<Record<string, NodeArrangement>>>(() => ({}));

/** Returns one key per variant, because all runs of a variant have the same nodes. */
export function getArrangementKey(run: OpenRecording): string {
  return hasSpec(run) ? `${run.spec.scenario}?${run.spec.variant}` : run.title;
}

export function getArrangement(
  all: Readonly<Record<string, NodeArrangement>>,
  key: string,
): NodeArrangement {
  return all[key] ?? DEFAULT_ARRANGEMENT;
}

/** Changing the shape discards the moved positions. */
export function setShape(key: string, shape: LayoutShape | null): void {
  arrangements.setState({ [key]: { shape, moved: {} } });
}

export function moveNode(key: string, node: string, to: Point, { width, height }: StageSize): void {
  const toFraction = (value: number, whole: number) => Math.max(0, Math.min(1, value / whole));
  arrangements.setState((all) => {
    const { shape, moved } = getArrangement(all, key);
    const at = { x: toFraction(to.x, width), y: toFraction(to.y, height) };
    return { [key]: { shape, moved: { ...moved, [node]: at } } };
  });
}

/** Lays a run's nodes out in the user's shape and at the user's positions. */
export function arrangeNodes(
  { trace, spans }: OpenRecording,
  arrangement: NodeArrangement,
  room: StageSize,
): Layout {
  const { nodes } = trace;
  const communication = getCommunication(trace, spans);
  const known = layouts.get(communication.pairs);
  if (known?.arrangement === arrangement && known.layout.room === room) return known.layout;
  const { shape, moved } = arrangement;
  const chosen = shape ?? chooseShape(nodes, communication);
  const names = nodes.map(({ name }) => name);
  const layout = withMoved(layOutNodes(nodes, communication, chosen, room), names, moved);
  layouts.set(communication.pairs, { arrangement, layout });
  return layout;
}

/** The latest layout of each run. All windows of a live run share it, with its cached curves. */
const layouts = new WeakMap<object, { arrangement: NodeArrangement; layout: Layout }>();

/**
 * Applies the user's positions, and keeps the nodes fully visible.
 * @internal
 */
export function withMoved(
  layout: Layout,
  names: readonly string[],
  moved: NodeArrangement['moved'],
): Layout {
  if (Object.keys(moved).length === 0) return layout;
  const { size, room } = layout;
  const clamp = (value: number, low: number, high: number) =>
    Math.max(low, Math.min(Math.max(low, high), value));
  const at = layout.at.map((before, lane) => {
    const put = moved[names[lane] ?? ''];
    if (!put) return before;
    const { radius } = size;
    return {
      x: clamp(put.x * room.width, radius + 8, room.width - radius - 8),
      y: clamp(put.y * room.height, size.above, room.height - size.below),
    };
  });
  return { ...layout, at };
}
