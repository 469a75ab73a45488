/**
 * Single steps of Raft servers, for a search that revisits states. Equal values are interned as one
 * numbered object, and steps are memoized.
 */
import { assert } from '../../../../sim-core/base/assert.ts';
import { canonical, type LooseJson } from '../../../../sim-core/base/json.ts';
import type { NodeId } from '../../../../sim-core/base/names.ts';
import type { Micros } from '../../../../sim-core/base/time.ts';
import type { Payload } from '../../../../sim-core/kernel/parts/effects.ts';
import type { NodeSpec, Part } from '../../../../sim-core/kernel/parts/part.ts';
import {
  standardStepper,
  type MachineState,
  type Input,
} from '../../../../sim-core/kernel/parts/stepper.ts';
import { getMessages, type Envelope } from './outgoing.ts';
import { NO_OBSERVATIONS, observe, type Observations, type Step } from './observer.ts';

/** A message or timer, a crash with a restart, or the advance of one server's clock. */
export type Move =
  | Envelope
  | { readonly to: NodeId; readonly restart: 'with its disk' | 'empty' }
  | { readonly to: NodeId; readonly passes: Micros };

export type Numbered<T> = T & { readonly id: number };

export interface ServerState {
  readonly name: NodeId;
  readonly machineState: MachineState;
  readonly disk: Payload | null;
  /** The server's monotonic clock. */
  readonly steady: Micros;
}

export interface MoveResult {
  readonly server: Numbered<ServerState>;
  /** Messages to other servers. */
  readonly sent: readonly Numbered<Move>[];
  /** Returns the observations after this move, given those before it. */
  see(seen: Numbered<Observations>): Numbered<Observations>;
}

export class Moves {
  readonly nothingSeen: Numbered<Observations>;
  private readonly stepper = standardStepper();
  private readonly parts: ReadonlyMap<NodeId, Part | undefined>;
  private readonly moves = new Interner<Move>();
  private readonly states = new Interner<ServerState>();
  private readonly observations = new Interner<Observations>();
  /** Memoized results, indexed by the ids of the server state and the move. */
  private readonly made: MoveResult[][] = [];

  constructor(servers: readonly NodeSpec[]) {
    this.parts = new Map(servers.map(({ name, parts }) => [name, parts[0]]));
    this.nothingSeen = this.observations.of(NO_OBSERVATIONS, NO_OBSERVATIONS);
  }

  number(move: Move): Numbered<Move> {
    return this.moves.of(move, move as LooseJson); // An input has no field that is undefined.
  }

  start(name: NodeId, disk: Payload | null): Numbered<ServerState> {
    const partInput = { self: { node: name, part: 'raft' }, peers: [], key: '', opened: {} };
    const { state } = this.stepper.start(this.getPart(name).machine, {
      ...partInput,
      restored: disk,
    });
    return this.internState({ name, machineState: state, disk, steady: 0 });
  }

  make(server: Numbered<ServerState>, move: Numbered<Move>): MoveResult {
    const known = (this.made[server.id] ??= []);
    return (known[move.id] ??= this.compute(server, move));
  }

  private compute(server: ServerState, move: Move): MoveResult {
    if ('input' in move) return this.take(server, move.input);
    const { name, disk, steady } = server;
    const next =
      'passes' in move
        ? this.internState({ ...server, steady: steady + move.passes })
        : this.start(name, move.restart === 'empty' ? null : disk);
    return { server: next, sent: [], see: (seen) => seen };
  }

  private take(server: ServerState, taken: Input): MoveResult {
    const { name, machineState: before, steady } = server;
    const { machine, durable } = this.getPart(name);
    const input = { ...taken, steady };
    const { state: after, effects } = this.stepper.step(machine, before, input);
    const persists = effects.some(({ type }) => type === 'persist');
    const posts = effects.flatMap((effect) => getMessages(effect, name, input));
    const disk = persists ? getDurableFields(after, durable) : server.disk;
    return {
      server: this.internState({ name, machineState: after, disk, steady }),
      sent: posts.filter(({ to }) => this.parts.has(to)).map((post) => this.number(post)),
      see: this.observer({ before, input, after, effects }),
    };
  }

  private observer(step: Step): MoveResult['see'] {
    const known: Numbered<Observations>[] = [];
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
export function getDurableFields({ context }: MachineState, durable: readonly string[]): Payload {
  return Object.fromEntries(durable.map((field) => [field, context[field] ?? null]));
}

class Interner<T extends object> {
  private readonly known = new Map<string, Numbered<T>>();

  /** @param what the data that identifies the value */
  of(value: T, what: LooseJson): Numbered<T> {
    const text = canonical(what);
    const numbered = this.known.get(text) ?? { ...value, id: this.known.size };
    this.known.set(text, numbered);
    return numbered;
  }
}
