/** Scene of the majorities diagram: every shape and label with its position. */
import type { Json } from '../../../../sim-core/base/json.ts';
import { asPartition, separates, type Partition } from '../../../../sim-core/spec/spec.ts';
import type { Spans } from '../../../../sim-core/trace/spans.ts';
import type { Point } from '../../../model/canvas/geometry.ts';
import { memoize } from '../../../ui/page/memoize.ts';
import { computeCuts, type Cut } from '../../../model/canvas/cuts.ts';
import {
  outlinePath,
  chooseOrder,
  RADIUS,
  placeOnRing,
  HEIGHT,
  WIDTH,
  placeLabel,
} from './layout.ts';
import type { Contender, Majorities, ServerStatus } from './majorities-at.ts';
import { formatContender, formatSupport } from './majority-text.ts';

export interface MajoritiesScene {
  readonly servers: readonly PlacedServer[];
  readonly contenders: readonly DrawnContender[];
  readonly partitions: readonly Cut[];
}

export interface PlacedServer extends ServerStatus {
  readonly at: Point;
  /** Null unless the server is a leader or candidate. */
  readonly contender: Contender | null;
}

export interface DrawnContender {
  readonly contender: Contender;
  /** Outline of each voter set, as an SVG path. */
  readonly members: readonly string[];
  /** Outline of the supporters, and a label with their count. */
  readonly side: string;
  readonly support: PlacedLabel;
  /** "S1 leads term 3" */
  readonly title: PlacedLabel;
}

interface PlacedLabel {
  readonly at: Point;
  readonly text: string;
}

/** @param partitions the active partitions */
export function buildScene(
  spans: Spans,
  majorities: Majorities,
  partitions: readonly Json[],
): MajoritiesScene {
  const names = majorities.servers.map(({ name }) => name);
  const spots = placeServers(spans, names);
  const spotOf = (name: string) => spots[names.indexOf(name)] ?? [];
  const taken: Point[] = [...spots];
  let lines = 0;
  const contenders = majorities.contenders.map((contender): DrawnContender => {
    const counted = contender.supporters.flatMap(spotOf);
    // If a contender has no supporters, not even itself, place the count next to its own circle.
    const about = counted.length === 0 ? [spotOf(contender.name)].flat() : counted;
    const support = { at: placeLabel(about, taken), text: formatSupport(contender) };
    taken.push(support.at);
    const members = contender.sets.map(({ voters }) => {
      return outlinePath(voters.flatMap(spotOf), RADIUS + 13 + 5 * lines++);
    });
    const title = {
      at: placeTitle(spots[names.indexOf(contender.name)]),
      text: formatContender(contender),
    };
    return { contender, members, side: outlinePath(counted, RADIUS + 7), support, title };
  });
  const servers = majorities.servers.map((server, place): PlacedServer => {
    const contender = majorities.contenders.find(({ name }) => name === server.name) ?? null;
    return { ...server, contender, at: spots[place] ?? { x: 0, y: 0 } };
  });
  return {
    servers,
    contenders,
    partitions: partitions.flatMap((partition) => layOutCuts(partition, names, spots)),
  };
}

const cache = new WeakMap<Spans, readonly Point[]>();

/**
 * Returns server positions that are fixed for the whole run. The servers are ordered so that the
 * run's partitions cut the ring into few pieces.
 */
function placeServers(spans: Spans, names: readonly string[]): readonly Point[] {
  return memoize(cache, spans, () => {
    const apart = spans.partitions.map(({ wall: partition }) => (a: number, b: number) => {
      return isBetween(asPartition(partition), names[a] ?? '', names[b] ?? '');
    });
    return placeOnRing(chooseOrder(names.length, apart));
  });
}

function isBetween(partition: Partition, a: string, b: string): boolean {
  return separates(partition, a, b) || separates(partition, b, a);
}

/** Draws a partition as the topology panel does: one line, or one across each blocked link. */
function layOutCuts(
  partition: Json,
  names: readonly string[],
  spots: readonly Point[],
): readonly Cut[] {
  const peers = names.map((_, place) => place);
  const pairs = peers.flatMap((a) => {
    return peers.slice(a + 1).map((b) => ({ lanes: [a, b] as const }));
  });
  return computeCuts(partition, {
    names,
    pairs,
    peers,
    layout: { size: { radius: RADIUS }, at: spots },
  });
}

/** Places a title above an upper server or below a lower one, within the diagram. */
function placeTitle({ x, y }: Point = { x: WIDTH / 2, y: 0 }): Point {
  const half = 52;
  const away = 48;
  const across = Math.max(half, Math.min(WIDTH - half, x));
  return { x: across, y: y < HEIGHT / 2 ? y - away : y + away };
}
