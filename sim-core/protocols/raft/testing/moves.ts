/**
 * Single steps of Raft servers, for a search that revisits states. Equal values are interned as one
 * numbered object, and steps are memoized.
 */
import { assert } from '../../../base/assert.ts';
import { canonical, type Loose } from '../../../base/json.ts';
import type { NodeId } from '../../../base/names.ts';
import type { Micros } from '../../../base/time.ts';
import type { Payload } from '../../../kernel/effects.ts';
import type { NodeSpec, Part } from '../../../kernel/part.ts';
import { standardStepper, type ChartState, type Input } from '../../../kernel/stepper.ts';
import { messagesOf, type Post } from './messages-of.ts';
import { NOTHING_SEEN, observe, type Seen, type Step } from './observer.ts';

/** A message or timer, a crash with a restart, or the advance of one server's clock. */
export type Move =
  | Post
  | { readonly to: NodeId; readonly restart: 'with its disk' | 'empty' }
  | { readonly to: NodeId; readonly passes: Micros };

export type Numbered<T> = T & { readonly id: number };

export interface ServerState {
  readonly name: NodeId;
  readonly machineState: ChartState;
  readonly disk: Payload | null;
  /** The server's monotonic clock. */
  readonly steady: Micros;
}

export interface Moved {
  readonly server: Numbered<ServerState>;
  /** Messages to other servers. */
  readonly sent: readonly Numbered<Move>[];
  /** Returns the observations after this move, given those before it. */
  see(seen: Numbered<Seen>): Numbered<Seen>;
}

export class Moves {
  readonly nothingSeen: Numbered<Seen>;
  private readonly stepper = standardStepper();
  private readonly parts: ReadonlyMap<NodeId, Part | undefined>;
  private readonly moves = new Numbers<Move>();
  private readonly states = new Numbers<ServerState>();
  private readonly observations = new Numbers<Seen>();
  /** Memoized results, indexed by the ids of the server state and the move. */
  private readonly made: Moved[][] = [];

  constructor(servers: readonly NodeSpec[]) {
    this.parts = new Map(servers.map(({ name, parts }) => [name, parts[0]]));
    this.nothingSeen = this.observations.of(NOTHING_SEEN, NOTHING_SEEN);
  }

  number(move: Move): Numbered<Move> {
    return this.moves.of(move, move as Loose); // An input has no field that is undefined.
  }

  start(name: NodeId, disk: Payload | null): Numbered<ServerState> {
    const told = { self: { node: name, part: 'raft' }, peers: [], key: '', opened: {} };
    const { state } = this.stepper.start(this.getPart(name).machine, { ...told, restored: disk });
    return this.internState({ name, machineState: state, disk, steady: 0 });
  }

  make(server: Numbered<ServerState>, move: Numbered<Move>): Moved {
    const known = (this.made[server.id] ??= []);
    return (known[move.id] ??= this.compute(server, move));
  }

  private compute(server: ServerState, move: Move): Moved {
    if ('input' in move) return this.take(server, move.input);
    const { name, disk, steady } = server;
    const next =
      'passes' in move
        ? this.internState({ ...server, steady: steady + move.passes })
        : this.start(name, move.restart === 'empty' ? null : disk);
    return { server: next, sent: [], see: (seen) => seen };
  }

  private take(server: ServerState, taken: Input): Moved {
    const { name, machineState: before, steady } = server;
    const { machine, durable } = this.getPart(name);
    const input = { ...taken, steady };
    const { state: after, effects } = this.stepper.step(machine, before, input);
    const persists = effects.some(({ type }) => type === 'persist');
    const posts = effects.flatMap((effect) => messagesOf(effect, name, input));
    const disk = persists ? diskOf(after, durable) : server.disk;
    return {
      server: this.internState({ name, machineState: after, disk, steady }),
      sent: posts.filter(({ to }) => this.parts.has(to)).map((post) => this.number(post)),
      see: this.observer({ before, input, after, effects }),
    };
  }

  private observer(step: Step): Moved['see'] {
    const known: Numbered<Seen>[] = [];
    return (before) => {
      if (known[before.id] === undefined) {
        const { id: _, ...seen } = { ...before, ...observe(before, step) };
        known[before.id] = this.observations.of(seen, seen);
      }
      return known[before.id] ?? before;
    };
  }

  private internState(state: ServerState): Numbered<ServerState> {
    const { machineState, disk, steady } = state;
    return this.states.of(state, [machineState.value, machineState.context, disk, steady]);
  }

  private getPart(name: NodeId): Part {
    const part = this.parts.get(name);
    assert(part !== undefined, `${name} must be a server`);
    return part;
  }
}

/** Returns what a `persist` in this state writes. */
export function diskOf({ context }: ChartState, durable: readonly string[]): Payload {
  return Object.fromEntries(durable.map((field) => [field, context[field] ?? null]));
}

class Numbers<T extends object> {
  private readonly known = new Map<string, Numbered<T>>();

  /** @param what the data that identifies the value */
  of(value: T, what: Loose): Numbered<T> {
    const text = canonical(what);
    const numbered = this.known.get(text) ?? { ...value, id: this.known.size };
    this.known.set(text, numbered);
    return numbered;
  }
}
