/**
 * Effects: the requests that a part makes of the kernel, as data. The kernel decides whether and
 * when each one happens. The list is closed, so a state machine that names any other action is
 * rejected when its part is defined.
 */
import type { Range } from '../../base/random/integers.ts';
import type { Json } from '../../base/json.ts';
import type { Address } from '../../base/names.ts';
import type { Micros } from '../../base/time.ts';
import type { Fact } from './facts.ts';

/**
 * The fields of a message. They are merged into the receiver's input next to `type`, `from`,
 * `request` and `replyTo` (for a call, `type` and `from`), and must not use those names.
 */
export type Payload = { readonly [field: string]: Json };

export interface Outgoing {
  readonly to: Address;
  readonly type: string;
  readonly payload?: Payload;
  /** Request id, shared by all duplicates and retries of the request. */
  readonly request?: string;
}

/** A reply to the sender of the current input, or to a parked request. */
export interface ReplyEffect {
  readonly type: string;
  readonly payload?: Payload;
  /**
   * For a parked request, the `replyTo` of its input. This field and `request` default to those of
   * the current input.
   */
  readonly to?: Address;
  readonly request?: string;
}

/** An input for another part of the same node. It cannot be lost, delayed or reordered. */
export interface PartCall {
  readonly part: string;
  readonly type: string;
  readonly payload?: Payload;
}

/** Opens a keyed instance of a part. Its address is `node/part#key`. */
export interface Open {
  readonly part: string;
  readonly key: string;
  /** Passed to the new state machine as `opened`. */
  readonly payload?: Payload;
}

/** Closes an instance and discards its timers. An instance may close itself. */
export interface Close {
  readonly part: string;
  readonly key: string;
}

/**
 * A timer per key, such as per worker or per request in flight. Setting it again restarts it. When
 * it fires, the state machine gets the input `{ type: name, key }`.
 */
export interface KeyedTimer {
  readonly name: string;
  readonly key: string;
  /** The range of this setting's duration. Defaults to the range in the part's `timers`. */
  readonly range?: Range;
}

/**
 * A request for a value that a step needs. It must be the step's only effect. The kernel discards
 * the step and repeats it with the value in the input's `$answers`.
 */
export type Request =
  | {
      readonly for: 'choice';
      /** Distinct, non-empty names. */
      readonly options: readonly string[];
      /** A positive integer for each option. */
      readonly weights: readonly number[];
      /** All requests of a run that have this key get the same answer. */
      readonly shared?: string;
    }
  | { readonly for: 'clock' | 'trueTime' | 'random' };

/** The answer to a shared choice whose options or weights differ from those of its first use. */
export const CONFLICTING_CHOICE = '(conflict)';

/** The options of a small random range are its values with this prefix. No other option has it. */
export const DRAWN = '#';

/** Few enough values of one random range, and combinations of one step, to try them all. */
export const MAX_DRAWN_VALUES = 32;
export const MAX_DRAWN_COMBINATIONS = 4096;

/** The answers to the requests of one step. They are the data of its `step` event. */
export type Answers = {
  readonly choices?: readonly string[];
  /** The node's wall clock. */
  readonly clock?: Micros;
  readonly trueTime?: Micros;
  readonly random?: number;
  /** Present if the step should request each small random range as a choice. */
  readonly enumerates?: true;
};

/** A message whose reply goes to `replyTo` instead of the sender. */
export interface Forward extends Outgoing {
  readonly replyTo: Address;
}

/** The start of a client operation, with its name, key and arguments. Jepsen's *invoke*. */
export interface Begin {
  readonly operation: string;
  readonly key: string;
  readonly args: Payload;
  /** Request id, shared by all duplicates and retries of the request. */
  readonly request?: string;
  /** In a user's protocol, what the packed arguments lack. */
  readonly $exact?: Json;
}

/** The end of the open operation. It took effect (`ok`), did not (`fail`) or may have (`info`). */
export interface End {
  readonly outcome: OperationOutcome;
  readonly value?: Json;
  /** The error's name in the original system. */
  readonly error?: string;
  /** In a user's protocol, what the packed value lacks. */
  readonly $exact?: Json;
}

export type OperationOutcome = 'ok' | 'fail' | 'info';

export type Effect =
  | { readonly type: 'send'; readonly params: readonly Outgoing[] }
  | { readonly type: 'broadcast'; readonly params: Broadcast }
  | { readonly type: 'reply'; readonly params: ReplyEffect | readonly ReplyEffect[] }
  | { readonly type: 'forward'; readonly params: Forward }
  | { readonly type: 'call'; readonly params: PartCall | readonly PartCall[] }
  | { readonly type: 'open'; readonly params: Open }
  | { readonly type: 'close'; readonly params: Close }
  /** Writes `params`, which defaults to the durable fields after the step. */
  | { readonly type: 'persist'; readonly params?: Payload }
  | { readonly type: 'request'; readonly params: Request }
  | { readonly type: 'begin'; readonly params: Begin }
  | { readonly type: 'end'; readonly params: End }
  | { readonly type: 'fact'; readonly params: readonly Fact[] }
  | { readonly type: 'note'; readonly params: string | AutomaticNote }
  | { readonly type: 'exit'; readonly params: number }
  | { readonly type: 'setTimer'; readonly params: MachineTimer }
  | { readonly type: 'clearTimer'; readonly params: MachineTimer };

/** A message to several receivers. It is always sent in name order. */
export interface Broadcast extends Omit<Outgoing, 'to'> {
  readonly to: readonly Address[];
}

/** A delayed transition (its key is the path of the waiting state) or a keyed timer. */
export interface MachineTimer extends KeyedTimer {
  /** The input type that the timer fires. */
  readonly fires: string;
}

/** A note that the runtime of a user's protocol writes. The user's own notes have no `why`. */
type AutomaticNote = { readonly text: string; readonly why: 'choice' | 'discard' };
