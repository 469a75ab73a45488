/**
 * Parts and nodes, the building blocks of a protocol. A part is a state machine with its timers and
 * durable fields.
 */
import type { AnyStateMachine } from 'xstate';
import { assert } from '../../base/assert.ts';
import type { Range, Ratio } from '../../base/random/integers.ts';
import type { Json } from '../../base/json.ts';
import { sortedByName, type NodeId } from '../../base/names.ts';
import type { Micros } from '../../base/time.ts';
import type { CommandSpecs } from './command-spec.ts';
import type { Answers, Payload } from './effects.ts';
import { validateMachine } from './validate-machine.ts';
import { isInputType, listStates, type Input } from './stepper.ts';

/**
 * The range of a timer's duration. The kernel draws the duration, and the state machine never does.
 */
export type TimerRange = Range | ((context: { readonly [field: string]: Json }) => Range);

/** Name of the input field that holds a random number. It is hashed, so it cannot change. */
export const RANDOM = 'luck';

/** Values that a state machine may read as fields of an input. */
export type Readings = {
  /** The node's wall clock. It can jump forwards or backwards. */
  readonly clock?: Micros;
  /** The node's monotonic clock, on which timers run. It drifts but never jumps. */
  readonly steady?: Micros;
  /** A random number. */
  readonly [RANDOM]?: number;
};

export interface Part {
  readonly name: string;
  /**
   * The state machine. It must be pure: only guards, assigns and effects. Its input is a
   * `PartInput`.
   */
  readonly machine: AnyStateMachine;
  /** Durations of all the machine's delayed transitions and keyed timers. */
  readonly timers: Readonly<Record<string, TimerRange>>;
  /** Timers that stand for work of unknown length. A search keeps no order with other timers. */
  readonly unorderedTimers?: readonly string[];
  /** Context fields that survive a crash, as of the last completed `persist`. */
  readonly durable: readonly string[];
  /**
   * Groups of durable fields that are written atomically, so a torn write keeps all of a group or
   * none. By default each field is written separately.
   */
  readonly records?: readonly (readonly string[])[];
  /**
   * Context fields, at any depth, that hold lists used as sets, such as received votes. Model
   * checking ignores the order of their items, so the order must not affect behaviour or be sent to
   * other nodes.
   */
  readonly sets?: readonly string[];
  /** The thread on which the part runs. Defaults to the node's single unnamed thread. */
  readonly thread?: string;
  /** If true, the part does not start with its node. `open` creates keyed instances of it. */
  readonly instances?: boolean;
  /**
   * Passed as `opened` to a part that starts with its node. Parts that differ only in their options
   * can share one state machine, which is expensive to create.
   */
  readonly options?: Payload;
  /** The clocks and random numbers that are added to each input type. Other inputs get none. */
  readonly reads?: Readonly<Record<string, readonly (keyof Readings)[]>>;
  /** Service time before the step, by input type. Defaults to zero. */
  readonly service?: Readonly<Record<string, Range>>;
  /**
   * Returns the names that an input locks, for a part that models a multithreaded server. While the
   * input's step waits for the disk, only inputs with overlapping locks are blocked. By default the
   * whole thread is blocked.
   */
  readonly locks?: (input: Input) => Locks;
  /** If present, the node can crash between two outputs of a step (`decisions.ts`). */
  readonly crashPoints?: CrashPoints;
  /**
   * A context field that belongs to the simulator and not to the protocol. It survives a crash
   * without being written.
   */
  readonly ghost?: string;
  /** True if the part may end its own process. An edit may then restart the node at any time. */
  readonly exits?: boolean;
  /** The commands that the part handles. Each arrives as a `CommandInput`. */
  readonly commands?: CommandSpecs;
}

export interface CrashPoints {
  /** Probability of a crash at each point of a timed run, until the node has crashed at one. */
  readonly chance?: Ratio;
  /** Adds a point after each message of this type, and limits `chance` to those points. */
  readonly afterSending?: string;
}

/** Lock names. `all` conflicts with every lock of the part. */
export type Locks = readonly string[] | 'all';

/** A process, made of parts that call each other. */
export interface NodeSpec {
  readonly name: NodeId;
  /** The group under which the node's lane is shown, such as "clients" or "servers". */
  readonly group: string;
  readonly parts: readonly Part[];
  /** Delay before a supervisor restarts the process after it exits. Omit it for no supervisor. */
  readonly respawns?: Micros;
}

/**
 * XState's `input` for a starting state machine. It includes clocks and a random number if `reads`
 * lists them for the input type `start`.
 */
export interface PartInput extends Readings {
  readonly self: { readonly node: NodeId; readonly part: string };
  /** All nodes of the run, sorted by name. */
  readonly peers: readonly NodeId[];
  /**
   * After a restart, the durable fields on disk (empty if nothing was synced). Null at the first
   * start.
   */
  readonly restored: Payload | null;
  /** Number of times the node has crashed. Omitted if zero. */
  readonly lives?: number;
  /** An instance's key and `open` payload. Other parts get '' and their `options`. */
  readonly key: string;
  readonly opened: Payload;
  /** The answers to the start's `request` effects. */
  readonly $answers?: Answers;
}

/**
 * Defines a part. Throws an error that names the problem if its state machine is impure.
 */
export function definePart(part: Part): Part {
  assert(
    /^[^/#]+$/.test(part.name),
    `a part name must be non-empty and contain no / or #: "${part.name}"`,
  );
  for (const timer of Object.keys(part.timers)) {
    // XState names a delayed transition `xstate.after.timer.state`.
    assert(isInputType(timer), `${part.name}: invalid timer name "${timer}"`);
    assert(!timer.includes('.'), `${part.name}: a timer name must not contain a dot: "${timer}"`);
  }
  const recorded = (part.records ?? []).flat();
  for (const field of recorded) {
    assert(part.durable.includes(field), `${part.name}: record field "${field}" is not durable`);
  }
  assert(
    new Set(recorded).size === recorded.length,
    `${part.name}: a field must not be in two records`,
  );
  validateMachine(part.name, part.machine, Object.keys(part.timers));
  return declareDelays(part);
}

/**
 * Declares missing delays, because XState fires an undeclared delay immediately. The length is a
 * placeholder, as in `defineMachine`.
 */
function declareDelays(part: Part): Part {
  const { machine } = part;
  const awaited = listStates(machine.root).flatMap(({ after }) =>
    after.map(({ delay }) => String(delay)),
  );
  const undeclared = awaited.filter((name) => machine.implementations.delays[name] === undefined);
  if (undeclared.length === 0) return part;
  const delays = Object.fromEntries(undeclared.map((name) => [name, 1]));
  return { ...part, machine: machine.provide({ delays }) };
}

/** Defines a node. Its parts are sorted by name, so their order does not matter. */
export function defineNode(name: NodeId, group: string, parts: readonly Part[]): NodeSpec {
  // These characters are reserved. Links are named `A>B` and connections `A<>B`, and `$node` stands
  // for the node that triggered a fault.
  assert(
    /^[^$/<>:][^/<>:]*$/.test(name),
    `a node name must not be empty, start with $ or contain / < > : (got "${name}")`,
  );
  assert(
    new Set(parts.map((part) => part.name)).size === parts.length,
    'part names must be unique',
  );
  return { name, group, parts: sortedByName(parts) };
}
