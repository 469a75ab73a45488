/**
 * Exhaustive search over Raft servers: every interleaving of a few moves and the messages that they
 * cause. A sent message may arrive at any later time, any number of times, or never, which covers
 * every partition, loss and duplicate. The search is breadth-first over states, because there are
 * too many interleavings to enumerate. Servers crash only between steps here; `untimed.ts` also
 * crashes them within a step.
 *
 * More messages in flight can only allow more behaviours. So a reply that does not change its
 * sender counts as sent at once, and a state is skipped if it is already known with a superset of
 * its messages.
 */
import type { NodeId } from '../../../base/names.ts';
import type { NodeSpec } from '../../../kernel/part.ts';
import type { ChartState } from '../../../kernel/stepper.ts';
import { Moves, type Move, type Numbered, type ServerState } from './moves.ts';
import { compare, type Seen } from './observer.ts';

export interface Configuration {
  readonly servers: readonly NodeSpec[];
  /**
   * Setup moves. After each, the listed servers exchange messages until they are idle. Other
   * messages are lost.
   */
  readonly before: readonly (readonly [Move, heard: readonly NodeId[]])[];
  /** Each move happens at most once, at any time. */
  readonly moves: readonly Move[];
  /** An extra safety check, in addition to those in `observer.ts`. */
  readonly wrong?: (charts: readonly ChartState[]) => string | null;
}

export interface Searched {
  /** The first violated property, or null if no interleaving violates any. */
  readonly broken: string | null;
  /** The moves that led to the violation. */
  readonly path: readonly Move[];
  /** Number of distinct server states. */
  readonly states: number;
}

interface World {
  readonly servers: readonly Numbered<ServerState>[];
  readonly seen: Numbered<Seen>;
  /** Bit set of the configured moves that have been made. */
  readonly made: number;
  readonly inFlight: readonly Numbered<Move>[];
  readonly last: { readonly world: World; readonly move: Move } | null;
}

export function inEveryOrder(configuration: Configuration): Searched {
  const moves = new Moves(configuration.servers);
  const own = configuration.moves.map((move) => moves.number(move));
  const known = new Known();
  for (let worlds = [beginning(moves, configuration)]; worlds.length > 0;) {
    const next: World[] = [];
    for (const world of worlds) {
      const charts = world.servers.map(({ machineState }) => machineState);
      const broken = compare(world.seen, charts).broken ?? configuration.wrong?.(charts) ?? null;
      if (broken !== null) return { broken, path: pathTo(world), states: known.size };
      next.push(...following(moves, world, own).filter((one) => known.add(one)));
    }
    worlds = next.filter((world) => known.isMaximal(world));
  }
  return { broken: null, path: [], states: known.size };
}

function beginning(moves: Moves, { servers, before }: Configuration): World {
  let world: World = {
    servers: servers.map(({ name }) => moves.start(name, null)),
    seen: moves.nothingSeen,
    made: 0,
    inFlight: [],
    last: null,
  };
  for (const [first, heard] of before) {
    const post = [moves.number(first)];
    for (const move of post) {
      world = after(moves, { ...world, inFlight: [] }, move);
      post.push(...world.inFlight.filter(({ to }) => heard.includes(to)));
    }
  }
  return { ...world, inFlight: [], last: null };
}

function following(moves: Moves, world: World, own: readonly Numbered<Move>[]): World[] {
  const delivered = world.inFlight.filter((move) => changes(moves, world, move));
  const made = own.flatMap((move, place) => {
    const bit = 1 << place;
    return world.made & bit ? [] : [{ ...after(moves, world, move), made: world.made | bit }];
  });
  const all = [...delivered.map((move) => after(moves, world, move)), ...made];
  return all.map((one) => withFreeAnswers(moves, one));
}

function after(moves: Moves, world: World, move: Numbered<Move>): World {
  const { server, sent, see } = moves.make(receiverOf(world, move), move);
  return {
    servers: world.servers.map((one) => (one.name === move.to ? server : one)),
    seen: see(world.seen),
    made: world.made,
    inFlight: [...world.inFlight, ...sent.filter((one) => !world.inFlight.includes(one))],
    last: { world, move },
  };
}

function changes(moves: Moves, world: World, move: Numbered<Move>): boolean {
  const before = receiverOf(world, move);
  const { server, see } = moves.make(before, move);
  return server !== before || see(world.seen) !== world.seen;
}

function withFreeAnswers(moves: Moves, world: World): World {
  const underway = [...world.inFlight];
  for (const move of underway) {
    if (changes(moves, world, move)) continue;
    const { sent } = moves.make(receiverOf(world, move), move);
    for (const one of sent) if (!underway.includes(one)) underway.push(one);
  }
  return { ...world, inFlight: underway };
}

function receiverOf({ servers }: World, { to }: Move): Numbered<ServerState> {
  return servers.find(({ name }) => name === to)!;
}

function pathTo({ last }: World): readonly Move[] {
  return last === null ? [] : [...pathTo(last.world), last.move];
}

/**
 * Visited set. For each state of the servers, it keeps the maximal sets of pending messages and
 * moves.
 */
class Known {
  private readonly maximal = new Map<string, readonly bigint[]>();

  get size(): number {
    return this.maximal.size;
  }

  /** Adds a state and returns true, unless a visited state subsumes it. */
  add(world: World): boolean {
    const [key, open] = [keyOf(world), openIn(world)];
    const others = this.maximal.get(key) ?? [];
    if (others.some((other) => (other & open) === open)) return false;
    this.maximal.set(key, [...others.filter((other) => (other & open) !== other), open]);
    return true;
  }

  isMaximal(world: World): boolean {
    return this.maximal.get(keyOf(world))?.includes(openIn(world)) ?? false;
  }
}

function keyOf({ servers, seen }: World): string {
  return `${servers.map(({ id }) => id).join()} ${seen.id}`;
}

/**
 * Returns a bit set of everything that can still happen: the remaining moves, and the messages in
 * the higher bits.
 */
function openIn({ made, inFlight }: World): bigint {
  return inFlight.reduce((bits, { id }) => bits | (1n << BigInt(32 + id)), BigInt(~made >>> 0));
}
