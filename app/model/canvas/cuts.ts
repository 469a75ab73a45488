/**
 * Partition geometry for nodes that stay in place. A partition is one straight cut if a line can
 * separate its two sides. Otherwise it is a short cut across each blocked link.
 *
 *        S1   ╱╱   S3
 *             ╱╱          nothing passes between S1, S2 and S3, S4
 *        S2   ╱╱   S4
 */
import { unreachable } from '../../../sim-core/base/assert.ts';
import type { Json } from '../../../sim-core/base/json.ts';
import type { NodeId } from '../../../sim-core/base/names.ts';
import { asPartition, separates, type Partition } from '../../../sim-core/spec/spec.ts';
import { turnsRight, between, distance, type Point } from './geometry.ts';

interface Placement {
  /** Node centres, by lane. */
  readonly at: readonly Point[];
  readonly size: { readonly radius: number };
}

export interface Cut {
  readonly from: Point;
  readonly to: Point;
  /** The blocked direction of a one-way cut, as a unit vector. */
  readonly blocks: Point | null;
}

export interface CutContext {
  /** Node names, indexed by lane. */
  readonly names: readonly NodeId[];
  readonly layout: Placement;
  /** Every pair of lanes that exchange messages. */
  readonly pairs: readonly { readonly lanes: readonly [number, number] }[];
  /**
   * Lanes of the nodes on the ring. If no line separates the two sides, the cut separates only
   * these nodes.
   */
  readonly peers: readonly number[];
}

export function computeCuts(partition: Json, context: CutContext): readonly Cut[] {
  const { names, layout, peers } = context;
  return listSides(asPartition(partition), names).flatMap((sides) => {
    const whole = lineCut(sides, layout);
    if (whole) return [whole];
    const among = (lanes: readonly number[]) => lanes.filter((lane) => peers.includes(lane));
    const part = lineCut({ ...sides, near: among(sides.near), far: among(sides.far) }, layout);
    return [...(part ? [part] : []), ...linkCuts(sides, context, part)];
  });
}

/** Cuts each link between the two sides that `line` does not cross. */
function linkCuts(
  { near, far, oneWay }: Sides,
  { layout, pairs }: CutContext,
  line: Cut | null,
): readonly Cut[] {
  return pairs.flatMap(({ lanes: [low, high] }) => {
    const isAhead = near.includes(low) && far.includes(high);
    if (!isAhead && !(near.includes(high) && far.includes(low))) return [];
    const [from, to] = isAhead
      ? [layout.at[low], layout.at[high]]
      : [layout.at[high], layout.at[low]];
    if (!from || !to || (line && crosses(line, from, to))) return [];
    return [cutAcross(from, to, oneWay)];
  });
}

/** True if a cut lies between two points. @internal */
export function crosses({ from, to }: Cut, a: Point, b: Point): boolean {
  return (
    turnsRight(from, to, a) !== turnsRight(from, to, b) &&
    turnsRight(a, b, from) !== turnsRight(a, b, to)
  );
}

interface Sides {
  readonly near: readonly number[];
  readonly far: readonly number[];
  /** True if only messages from near to far are blocked. */
  readonly oneWay: boolean;
}

function listSides(partition: Partition, names: readonly NodeId[]): Sides[] {
  const lanes = (nodeNames: readonly NodeId[]) =>
    nodeNames.map((name) => names.indexOf(name)).filter((lane) => lane >= 0);
  const allLanes = names.map((_, lane) => lane);
  switch (partition.type) {
    case 'groups':
      return pairGroups(partition.groups.map(lanes));
    case 'bridge':
      return pairGroups(partition.sides.map(lanes));
    case 'oneWay':
      return [{ near: lanes(partition.from), far: lanes(partition.to), oneWay: true }];
    case 'isolate': {
      const near = lanes([partition.node]);
      return [{ near, far: allLanes.filter((lane) => !near.includes(lane)), oneWay: false }];
    }
    case 'majorityRing':
      return allLanes.flatMap((a) =>
        allLanes
          .filter((b) => a < b && separates(partition, names[a] ?? '', names[b] ?? ''))
          .map((b) => ({ near: [a], far: [b], oneWay: false })),
      );
    default:
      return unreachable(partition);
  }
}

function pairGroups(groups: readonly (readonly number[])[]): Sides[] {
  return groups.flatMap((near, place) =>
    groups.slice(place + 1).map((far) => ({ near, far, oneWay: false })),
  );
}

/**
 * A line: the points whose dot product with `normal` equals `offset`. The dot product is lower on
 * the near side.
 */
interface Line {
  readonly normal: Point;
  readonly offset: number;
}

const ANGLES = 72;

/** Returns the separating line with the widest margin, or null if the margin is too narrow. */
function lineCut(sides: Sides, layout: Placement): Cut | null {
  const { near, far } = sides;
  const { at, size } = layout;
  if (near.length === 0 || far.length === 0) return null;
  let best: Line | null = null;
  let bestMargin = 2 * size.radius + 12;
  for (let turn = 0; turn < ANGLES; turn++) {
    const angle = (turn / ANGLES) * 2 * Math.PI;
    const normal = { x: Math.cos(angle), y: Math.sin(angle) };
    const high = Math.max(...near.map((lane) => dot(at[lane], normal)));
    const low = Math.min(...far.map((lane) => dot(at[lane], normal)));
    if (low - high <= bestMargin + 1e-6) continue;
    bestMargin = low - high;
    best = { normal, offset: (low + high) / 2 };
  }
  return best && clipLine(best, sides, layout);
}

/** Overhang of a cut. It is short, so that the cut does not seem to cross open links. */
const OVERHANG = 14;

/** Clips a line to a segment that extends just past every link that it cuts. */
function clipLine({ normal, offset }: Line, { near, far, oneWay }: Sides, layout: Placement): Cut {
  const { at } = layout;
  const ahead = { x: -normal.y, y: normal.x };
  const places = near.flatMap((a) =>
    far.map((b) => {
      const low = dot(at[a], normal);
      const high = dot(at[b], normal);
      const fraction = (offset - low) / (high - low);
      return dot(at[a], ahead) * (1 - fraction) + dot(at[b], ahead) * fraction;
    }),
  );
  const point = (place: number): Point => ({
    x: normal.x * offset + ahead.x * place,
    y: normal.y * offset + ahead.y * place,
  });
  return {
    from: point(Math.min(...places) - OVERHANG),
    to: point(Math.max(...places) + OVERHANG),
    blocks: oneWay ? normal : null,
  };
}

const SHORT = 13;

/** Returns a cut across the middle of one link. */
export function cutAcross(from: Point, to: Point, oneWay: boolean): Cut {
  const whole = Math.max(1, distance(from, to));
  const ahead = { x: (to.x - from.x) / whole, y: (to.y - from.y) / whole };
  const middle = between(from, to, 0.5);
  return {
    from: { x: middle.x - ahead.y * SHORT, y: middle.y + ahead.x * SHORT },
    to: { x: middle.x + ahead.y * SHORT, y: middle.y - ahead.x * SHORT },
    blocks: oneWay ? ahead : null,
  };
}

function dot(point: Point | undefined, { x, y }: Point): number {
  return (point?.x ?? 0) * x + (point?.y ?? 0) * y;
}
