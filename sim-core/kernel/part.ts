/**
 * What a protocol is made of: parts, each a chart, with the timers it names and the fields it
 * keeps.
 */
import type { AnyStateMachine } from 'xstate';
import { assert } from '../base/assert.ts';
import type { Range } from '../base/integers.ts';
import type { Json } from '../base/json.ts';
import { sortedByName, type NodeId } from '../base/names.ts';
import type { Micros } from '../base/time.ts';
import type { Payload } from './effects.ts';
import { refuseImpure } from './refuse.ts';
import { isInputType, statesOf, type Input } from './stepper.ts';

/** How long a timer runs. The kernel draws; the chart never does. */
export type TimerRange = Range | ((context: { readonly [field: string]: Json }) => Range);

/** What a chart may read with an input, as a field of it. */
export type Readings = {
  /** The node's wall clock: it can jump, back as well. */
  readonly clock?: Micros;
  /** Its monotonic clock, on which timers run: it drifts and never jumps. */
  readonly steady?: Micros;
  /** A random number. */
  readonly luck?: number;
};

export interface Part {
  readonly name: string;
  /** The chart. Pure: guards, assigns and effect actions only. Its input is a `PartInput`. */
  readonly machine: AnyStateMachine;
  /** Every delay that the chart names, and every timer that it sets under a key. */
  readonly timers: Readonly<Record<string, TimerRange>>;
  /** Context fields that survive a crash, as of the last finished `persist`. */
  readonly durable: readonly string[];
  /**
   * Durable fields that are written as one record: of a torn write the disk has all of them, or
   * none. Left out: each field is written by itself.
   */
  readonly records?: readonly (readonly string[])[];
  /**
   * Fields, at any depth of the context, that are lists whose order means nothing and is told to no
   * other node, such as votes as they came in: a search through states does not look at it.
   */
  readonly sets?: readonly string[];
  /** The thread of its node on which it runs; left out: the node's only one, without a name. */
  readonly thread?: string;
  /** It does not start with its node: `open` makes instances of it, each under a key. */
  readonly instances?: boolean;
  /**
   * For a part that starts with its node: what its chart is given when it starts, as `opened`.
   * Parts that differ in this alone can share one chart, which is what costs most to make.
   */
  readonly options?: Payload;
  /** Input types that come with `clock`, `steady` or `luck` among their fields, and no others. */
  readonly reads?: Readonly<Record<string, readonly (keyof Readings)[]>>;
  /** How long the thread works on an input of this type before the step; left out: no time. */
  readonly service?: Readonly<Record<string, Range>>;
  /**
   * For a server that has many threads in one part: what an input locks, by name. While its step
   * waits for the disk, only inputs that lock the same wait for it. Left out: all of the thread do.
   */
  readonly locks?: (input: Input) => Locks;
}

/** By name; `all` is everything that any input of the part locks. */
export type Locks = readonly string[] | 'all';

/** A process: one name, and parts that call each other. */
export interface NodeSpec {
  readonly name: NodeId;
  /** For the reader: "clients", "servers". Lanes are grouped by it. */
  readonly group: string;
  readonly parts: readonly Part[];
  /**
   * How long after the process has ended itself its supervisor starts it again; left out: it has
   * none.
   */
  readonly respawns?: Micros;
}

/**
 * What a chart is given when it starts: XState's `input`. It reads clocks and luck where `reads`
 * names the input type `start`.
 * @public
 */
export interface PartInput extends Readings {
  readonly self: { readonly node: NodeId; readonly part: string };
  /** Every node of the run, in order of name. */
  readonly peers: readonly NodeId[];
  /**
   * After a restart: the durable fields as the disk has them, none if nothing was ever synced. Null
   * at the first start.
   */
  readonly restored: Payload | null;
  /** How often its node has died before; left out: never. */
  readonly lives?: number;
  /** For an instance: its key, and what it was opened with. Else '' and the part's `options`. */
  readonly key: string;
  readonly opened: Payload;
}

/** Defines a part, and refuses by name what no pure chart may have. @public */
export function definePart(part: Part): Part {
  assert(/^[^/#]+$/.test(part.name), `a part has a name, without a slash or hash: "${part.name}"`);
  for (const timer of Object.keys(part.timers)) {
    // XState writes the timer of a state as `xstate.after.timer.state`.
    assert(isInputType(timer), `${part.name}: no timer can be called "${timer}"`);
    assert(!timer.includes('.'), `${part.name}: a timer has no dot in its name: "${timer}"`);
  }
  const recorded = (part.records ?? []).flat();
  for (const field of recorded) {
    assert(
      part.durable.includes(field),
      `${part.name}: a record has durable fields, not "${field}"`,
    );
  }
  assert(new Set(recorded).size === recorded.length, `${part.name}: no field is in two records`);
  refuseImpure(part.name, part.machine, Object.keys(part.timers));
  return declareDelays(part);
}

/** XState fires an undeclared delay at once. The length is a placeholder, as in `chartOf`. */
function declareDelays(part: Part): Part {
  const { machine } = part;
  const awaited = statesOf(machine.root).flatMap(({ after }) =>
    after.map(({ delay }) => String(delay)),
  );
  const undeclared = awaited.filter((name) => machine.implementations.delays[name] === undefined);
  if (undeclared.length === 0) return part;
  const delays = Object.fromEntries(undeclared.map((name) => [name, 1]));
  return { ...part, machine: machine.provide({ delays }) };
}

/**
 * A node of these parts. Parts are kept in order of name, so that the order given means nothing.
 * @public
 */
export function defineNode(name: NodeId, group: string, parts: readonly Part[]): NodeSpec {
  // Links are called `A>B`, connections `A<>B`, and `$node` is the node that triggered a fault.
  assert(
    /^[^$/<>:][^/<>:]*$/.test(name),
    `a node has a name, without / < > : and $ first: "${name}"`,
  );
  assert(
    new Set(parts.map((part) => part.name)).size === parts.length,
    'parts have names of their own',
  );
  return { name, group, parts: sortedByName(parts) };
}
