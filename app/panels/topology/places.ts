/** The user's arrangement of nodes. It is kept per variant while the page is open. */
import { createStore } from 'zustand/vanilla';
import { hasRecipe, type OpenRecording } from '../../run/open-run.ts';
import type { Point } from '../../canvas/geometry.ts';
import type { Layout, StageSize, LayoutShape } from './layout.ts';

export interface NodePlaces {
  /** Null selects the default shape for the run. */
  readonly shape: LayoutShape | null;
  /** Positions by node, as fractions of the area, so that they survive a window resize. */
  readonly moved: Readonly<Record<string, Point>>;
}

const AS_LAID_OUT: NodePlaces = { shape: null, moved: {} };

export const places = createStore<Readonly<Record<string, NodePlaces>>>(() => ({}));

/** Runs of one variant have the same nodes. */
export function placesKey(run: OpenRecording): string {
  return hasRecipe(run) ? `${run.spec.scenario}?${run.spec.variant}` : run.title;
}

export function placesOf(all: Readonly<Record<string, NodePlaces>>, key: string): NodePlaces {
  return all[key] ?? AS_LAID_OUT;
}

/** Changing the shape discards the moved positions. */
export function standAs(key: string, shape: LayoutShape | null): void {
  places.setState({ [key]: { shape, moved: {} } });
}

export function moveNode(key: string, node: string, to: Point, { width, height }: StageSize): void {
  const share = (value: number, whole: number) => Math.max(0, Math.min(1, value / whole));
  places.setState((all) => {
    const { shape, moved } = placesOf(all, key);
    const at = { x: share(to.x, width), y: share(to.y, height) };
    return { [key]: { shape, moved: { ...moved, [node]: at } } };
  });
}

/** Applies the user's positions, and keeps the nodes fully visible. */
export function withMoved(
  layout: Layout,
  names: readonly string[],
  moved: NodePlaces['moved'],
): Layout {
  if (Object.keys(moved).length === 0) return layout;
  const { size, room } = layout;
  const within = (value: number, low: number, high: number) =>
    Math.max(low, Math.min(Math.max(low, high), value));
  const at = layout.at.map((before, lane) => {
    const put = moved[names[lane] ?? ''];
    if (!put) return before;
    const { radius } = size;
    return {
      x: within(put.x * room.width, radius + 8, room.width - radius - 8),
      y: within(put.y * room.height, size.above, room.height - size.below),
    };
  });
  return { ...layout, at };
}
