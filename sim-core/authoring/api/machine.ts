/**
 * XState machines as roles. A message arrives as an event with the fields of its body, `type` and
 * `from`. Wherever XState has a reference to an actor, such as `self` or `system.get(name)`, the
 * machine gets the name of a node.
 *
 * The event of a `me.call` also has a `callId`. A message to the caller is a reply if the machine
 * sends it in the same step, or with that `callId`.
 */
import type { NodeIdentity, Time } from './node.ts';
import type { NodeOptions } from './role.ts';

/** The result of XState's `createMachine`. */
export interface Machine<Value, Context, Input> {
  getInitialSnapshot(scope: never, input?: Input): MachineState<Value, Context>;
}

/** A crashed node has its initial state value, and its initial context with the durable fields. */
export interface MachineState<Value, Context> {
  readonly value: Value;
  readonly context: Readonly<Context>;
}

/** `durable` and `show` name fields of the context. */
export interface MachineOptions<Context, Input> extends NodeOptions<Context> {
  /** The machine's input on each node. Defaults to `{ name, index, peers }`. */
  readonly input?: Input | ((node: NodeIdentity) => Input);
  /**
   * Replaces named delays. Each delay is a timer with the delay's name, such as `retry` or `300ms`.
   * Raising a delayed event again restarts its timer.
   */
  readonly delays?: Readonly<Record<string, Time>>;
  /** The names of actions to leave out, such as those that update a screen. */
  readonly ignore?: readonly string[];
}
