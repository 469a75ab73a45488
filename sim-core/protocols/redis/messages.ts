/**
 * What Redis, its copies and its clients say to each other, and what a program asks of its client.
 */
import type { Json } from '../../base/json.ts';
import type { Address, NodeId } from '../../base/names.ts';
import type { Micros } from '../../base/time.ts';
import type { PartCall } from '../../kernel/effects.ts';
import type { Command } from './commands.ts';

/** From a client. What the server's clock says comes with it. */
export type Asked = Command & {
  readonly replyTo: Address;
  readonly request: string;
  readonly clock: Micros;
};

/** `WAIT n ms`: until so many copies have all that this client wrote. */
export interface WaitCommand {
  readonly type: 'WAIT';
  readonly replicas: number;
  /** In milliseconds; 0: for ever. */
  readonly timeout: number;
  readonly replyTo: Address;
  readonly request: string;
}

/** A write, on its way to a copy. Its client is not kept waiting for that. */
export interface Propagated {
  readonly type: 'propagate';
  /** How many there were before it, and with it. */
  readonly offset: number;
  readonly command: Command;
  /** The master's clock at the write, if a key has a deadline: the replica gets the same one. */
  readonly at?: Micros;
  readonly clock: Micros;
}

/** How far a copy is. */
export interface Acknowledged {
  readonly type: 'REPLCONF ACK';
  readonly from: NodeId;
  readonly offset: number;
}

export interface LinkChange {
  readonly type: 'link.up' | 'link.down';
  readonly peer: NodeId;
}

export interface TimerOver {
  readonly type: 'expiry' | 'waited' | 'failover';
  readonly key: string;
}

export interface Replied {
  readonly type: 'reply';
  readonly request: string;
  readonly value: Json;
  readonly error?: string;
}

/** What a program asks of the client in its node. */
export interface CommandCall {
  readonly type: 'command';
  readonly from: string;
  readonly command: Command | Pick<WaitCommand, 'type' | 'replicas' | 'timeout'>;
}

/** Answered with a `result`: the `value`, and an `error` that is '' unless the library raised. */
export function redis(command: CommandCall['command']): PartCall {
  return { part: 'redis', type: 'command', payload: { command: { ...command } } };
}
