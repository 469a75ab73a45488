/** Scene of the majorities diagram: every shape and label with its position. */
import type { Json } from '../../../sim-core/base/json.ts';
import { separates, type Wall } from '../../../sim-core/run/spec.ts';
import type { Spans } from '../../../sim-core/trace/spans.ts';
import type { Point } from '../../canvas/geometry.ts';
import { once } from '../../page/once.ts';
import { cutsOf, type Cut } from '../topology/cuts.ts';
import { around, orderOf, RADIUS, spotsOf, TALL, WIDE, wordsWithin } from './lay-out.ts';
import type { Contender, Majorities, Standing } from './majorities-at.ts';
import { contenderWords, sharesWords } from './majority-words.ts';

export interface MajoritiesScene {
  readonly servers: readonly PlacedServer[];
  readonly contenders: readonly DrawnContender[];
  readonly partitions: readonly Cut[];
}

export interface PlacedServer extends Standing {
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
  readonly support: PlacedWords;
  /** "S1 leads term 3" */
  readonly title: PlacedWords;
}

interface PlacedWords {
  readonly at: Point;
  readonly text: string;
}

/** @param walls the active partitions */
export function sceneOf(
  spans: Spans,
  majorities: Majorities,
  walls: readonly Json[],
): MajoritiesScene {
  const names = majorities.servers.map(({ name }) => name);
  const spots = placesOf(spans, names);
  const spotOf = (name: string) => spots[names.indexOf(name)] ?? [];
  const taken: Point[] = [...spots];
  let lines = 0;
  const contenders = majorities.contenders.map((contender): DrawnContender => {
    const counted = contender.supporters.flatMap(spotOf);
    // A contender without supporters, not even itself, has the count next to its own circle.
    const about = counted.length === 0 ? [spotOf(contender.name)].flat() : counted;
    const shares = { at: wordsWithin(about, taken), text: sharesWords(contender) };
    taken.push(shares.at);
    const members = contender.sets.map(({ voters }) => {
      return around(voters.flatMap(spotOf), RADIUS + 13 + 5 * lines++);
    });
    const title = {
      at: titleSpot(spots[names.indexOf(contender.name)]),
      text: contenderWords(contender),
    };
    return { contender, members, side: around(counted, RADIUS + 7), support: shares, title };
  });
  const servers = majorities.servers.map((server, place): PlacedServer => {
    const contender = majorities.contenders.find(({ name }) => name === server.name) ?? null;
    return { ...server, contender, at: spots[place] ?? { x: 0, y: 0 } };
  });
  return {
    servers,
    contenders,
    partitions: walls.flatMap((wall) => cutsAmong(wall, names, spots)),
  };
}

const known = new WeakMap<Spans, readonly Point[]>();

/**
 * Returns positions that are fixed for the whole run, in an order that its partitions cut cleanly.
 */
function placesOf(spans: Spans, names: readonly string[]): readonly Point[] {
  return once(known, spans, () => {
    const apart = spans.partitions.map(({ wall }) => (a: number, b: number) => {
      return isBetween(wallOf(wall), names[a] ?? '', names[b] ?? '');
    });
    return spotsOf(orderOf(names.length, apart));
  });
}

function isBetween(wall: Wall, a: string, b: string): boolean {
  return separates(wall, a, b) || separates(wall, b, a);
}

/** Draws a partition as the topology panel does: one line, or one across each blocked link. */
function cutsAmong(wall: Json, names: readonly string[], spots: readonly Point[]): readonly Cut[] {
  const peers = names.map((_, place) => place);
  const pairs = peers.flatMap((a) => {
    return peers.slice(a + 1).map((b) => ({ lanes: [a, b] as const, messages: 1 }));
  });
  const size = { name: 'compact', radius: RADIUS, aside: 0, above: 0, below: 0 } as const;
  const room = { width: WIDE, height: TALL };
  return cutsOf(wall, { names, pairs, peers, layout: { shape: 'ring', size, room, at: spots } });
}

/** Places a title above an upper server or below a lower one, within the diagram. */
function titleSpot({ x, y }: Point = { x: WIDE / 2, y: 0 }): Point {
  const [half, away] = [52, 48];
  const across = Math.max(half, Math.min(WIDE - half, x));
  return { x: across, y: y < TALL / 2 ? y - away : y + away };
}

/** The cast is safe because the network recorded the partition. */
function wallOf(wall: Json): Wall {
  return wall as unknown as Wall;
}
