/**
 * Exhaustive search over Raft servers: every interleaving of a few moves and the messages that they
 * cause. A sent message may arrive at any later time, any number of times, or never, which covers
 * every partition, loss and duplicate. The search is breadth-first over states, because there are
 * too many interleavings to enumerate. Servers crash only between steps here; `untimed.ts` also
 * crashes them within a step.
 *
 * More messages in flight can only allow more behaviours. So if a message does not change its
 * receiver, the receiver's reply counts as sent at once. A state is skipped if it was already
 * visited with a superset of its messages.
 */
import type { NodeId } from '../../../../sim-core/base/names.ts';
import type { NodeSpec } from '../../../../sim-core/kernel/parts/part.ts';
import type { MachineState } from '../../../../sim-core/kernel/parts/stepper.ts';
import { Moves, type Move, type Numbered, type ServerState } from './moves.ts';
import { compare, type Observations } from './observer.ts';

export interface SearchConfig {
  readonly servers: readonly NodeSpec[];
  /**
   * Setup moves. After each, the listed servers exchange messages until they are idle. Other
   * messages are lost.
   */
  readonly before: readonly (readonly [Move, heard: readonly NodeId[]])[];
  /** Each move happens at most once, at any time. */
  readonly moves: readonly Move[];
  /** An extra safety check, in addition to those in `observer.ts`. */
  readonly wrong?: (machines: readonly MachineState[]) => string | null;
}

export interface SearchResult {
  /** The first violated property, or null if no interleaving violates any. */
  readonly broken: string | null;
  /** The moves that led to the violation. */
  readonly path: readonly Move[];
  /** Number of distinct server states. */
  readonly states: number;
}

interface SearchState {
  readonly servers: readonly Numbered<ServerState>[];
  readonly seen: Numbered<Observations>;
  /** Bit set of the configured moves that have been made. */
  readonly made: number;
  readonly inFlight: readonly Numbered<Move>[];
  readonly last: { readonly world: SearchState; readonly move: Move } | null;
}

export function searchInterleavings(configuration: SearchConfig): SearchResult {
  const moves = new Moves(configuration.servers);
  const configuredMoves = configuration.moves.map((move) => moves.number(move));
  const visited = new VisitedSet();
  for (let worlds = [initialState(moves, configuration)]; worlds.length > 0;) {
    const next: SearchState[] = [];
    for (const world of worlds) {
      const machines = world.servers.map(({ machineState }) => machineState);
      const broken =
        compare(world.seen, machines).broken ?? configuration.wrong?.(machines) ?? null;
      if (broken !== null) return { broken, path: pathTo(world), states: visited.size };
      next.push(...successors(moves, world, configuredMoves).filter((one) => visited.add(one)));
    }
    worlds = next.filter((world) => visited.isMaximal(world));
  }
  return { broken: null, path: [], states: visited.size };
}

function initialState(moves: Moves, { servers, before }: SearchConfig): SearchState {
  let world: SearchState = {
    servers: servers.map(({ name }) => moves.start(name, null)),
    seen: moves.nothingSeen,
    made: 0,
    inFlight: [],
    last: null,
  };
  for (const [first, heard] of before) {
    const post = [moves.number(first)];
    for (const move of post) {
      world = applyMove(moves, { ...world, inFlight: [] }, move);
      post.push(...world.inFlight.filter(({ to }) => heard.includes(to)));
    }
  }
  return { ...world, inFlight: [], last: null };
}

function successors(
  moves: Moves,
  world: SearchState,
  configuredMoves: readonly Numbered<Move>[],
): SearchState[] {
  const delivered = world.inFlight.filter((move) => changesState(moves, world, move));
  const made = configuredMoves.flatMap((move, index) => {
    const bit = 1 << index;
    return world.made & bit ? [] : [{ ...applyMove(moves, world, move), made: world.made | bit }];
  });
  const nextStates = [...delivered.map((move) => applyMove(moves, world, move)), ...made];
  return nextStates.map((one) => withFreeReplies(moves, one));
}

function applyMove(moves: Moves, world: SearchState, move: Numbered<Move>): SearchState {
  const { server, sent, see } = moves.make(getReceiver(world, move), move);
  return {
    servers: world.servers.map((one) => (one.name === move.to ? server : one)),
    seen: see(world.seen),
    made: world.made,
    inFlight: [...world.inFlight, ...sent.filter((one) => !world.inFlight.includes(one))],
    last: { world, move },
  };
}

function changesState(moves: Moves, world: SearchState, move: Numbered<Move>): boolean {
  const before = getReceiver(world, move);
  const { server, see } = moves.make(before, move);
  return server !== before || see(world.seen) !== world.seen;
}

function withFreeReplies(moves: Moves, world: SearchState): SearchState {
  const inFlight = [...world.inFlight];
  for (const move of inFlight) {
    const before = getReceiver(world, move);
    const { server, sent, see } = moves.make(before, move);
    if (server !== before || see(world.seen) !== world.seen) continue;
    for (const one of sent) if (!inFlight.includes(one)) inFlight.push(one);
  }
  return { ...world, inFlight };
}

function getReceiver({ servers }: SearchState, { to }: Move): Numbered<ServerState> {
  return servers.find(({ name }) => name === to)!;
}

function pathTo({ last }: SearchState): readonly Move[] {
  return last === null ? [] : [...pathTo(last.world), last.move];
}

/**
 * Visited set. For each state of the servers, it keeps the maximal sets of pending messages and
 * moves.
 */
class VisitedSet {
  private readonly maximal = new Map<string, readonly bigint[]>();

  get size(): number {
    return this.maximal.size;
  }

  /** Adds a state and returns true, unless a visited state subsumes it. */
  add(world: SearchState): boolean {
    const key = getStateKey(world);
    const open = getPendingBits(world);
    const others = this.maximal.get(key) ?? [];
    if (others.some((other) => (other & open) === open)) return false;
    this.maximal.set(key, [...others.filter((other) => (other & open) !== other), open]);
    return true;
  }

  isMaximal(world: SearchState): boolean {
    return this.maximal.get(getStateKey(world))?.includes(getPendingBits(world)) ?? false;
  }
}

function getStateKey({ servers, seen }: SearchState): string {
  return `${servers.map(({ id }) => id).join()} ${seen.id}`;
}

/**
 * Returns a bit set of everything that can still happen: the remaining moves, and the messages in
 * the higher bits.
 */
function getPendingBits({ made, inFlight }: SearchState): bigint {
  return inFlight.reduce((bits, { id }) => bits | (1n << BigInt(32 + id)), BigInt(~made >>> 0));
}
