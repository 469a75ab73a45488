/** The types of a custom workload, which a caller of `testNodes` can pass in place of a name. */
import type { Json } from '../../sim-core/base/json.ts';

/** The `body` of a message. */
export interface MessageBody {
  readonly type: string;
  readonly [field: string]: Json;
}

export interface CustomWorkload {
  /** The name of the checked property, such as `lock-is-exclusive`. */
  readonly claim: string;
  /**
   * Returns a request. Shrinking removes any of the requests, so the rest must be a valid test.
   * @param draw returns a seeded random integer from 0 to `count - 1`
   * @param n counts the requests of one seed from 1
   */
  generate(draw: (count: number) => number, n: number): MessageBody;
  /**
   * Returns the operation's value, or undefined if the reply is malformed. The default is an object
   * with the reply's fields besides `type`, `msg_id` and `in_reply_to`.
   */
  result?(reply: MessageBody, request: MessageBody): Json | undefined;
  /** @param history in order of invocation. Shrinking may leave it empty. */
  check(history: readonly CustomOperation[]): CustomVerdict;
  /** A request that every node gets at the end, after the recovery time. */
  readonly final?: MessageBody;
  /** How long a client waits for a reply, in milliseconds. The default is 5,000. */
  readonly timeout?: number;
}

export interface CustomOperation {
  /** The request's `type`. */
  readonly name: string;
  /** The request's `key` as a string, or ''. */
  readonly key: string;
  /** The request's other fields. */
  readonly args: { readonly [field: string]: Json };
  /** `fail` had no effect. `info` may take effect at any time after it began, or never. */
  readonly outcome: 'ok' | 'fail' | 'info';
  /** The result if the outcome is `ok`, or else null. */
  readonly value: Json;
  /** The error's code, or null. A timeout has the code 0. */
  readonly code: number | null;
  readonly client: string;
  /** The node that the client called. */
  readonly server: string;
  readonly isFinal: boolean;
  /** Numbers that order the invocations and completions of the history. */
  readonly begun: number;
  readonly ended: number;
}

export interface CustomVerdict {
  readonly outcome: 'holds' | 'violated' | 'unknown';
  readonly sentence: string;
  /** The operations that show the outcome, or their `begun` and `ended` numbers. */
  readonly witness?: readonly (CustomOperation | number)[];
}
