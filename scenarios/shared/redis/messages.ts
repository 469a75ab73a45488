/** Redis messages between servers, replicas and clients, and calls from a program to its client. */
import type { Json } from '../../../sim-core/base/json.ts';
import type { Address, NodeId } from '../../../sim-core/base/names.ts';
import type { Micros } from '../../../sim-core/base/time.ts';
import type { PartCall } from '../../../sim-core/kernel/parts/effects.ts';
import type { Command } from './commands.ts';

/** A client's command, together with the time on the server's clock. */
export type CommandRequest = Command & {
  readonly replyTo: Address;
  readonly request: string;
  readonly clock: Micros;
};

/** `WAIT n ms` blocks until n replicas have all of this client's writes. */
export interface WaitCommand {
  readonly type: 'WAIT';
  readonly replicas: number;
  /** In milliseconds. 0 waits forever. */
  readonly timeout: number;
  readonly replyTo: Address;
  readonly request: string;
}

/** A write that is replicated asynchronously. Its client does not wait for it. */
export interface PropagatedWrite {
  readonly type: 'propagate';
  /** Number of writes up to and including this one. */
  readonly offset: number;
  readonly command: Command;
  /**
   * The master's clock at the time of the write, so that the replica computes the same expiry time.
   * Present only if some key has an expiry time.
   */
  readonly at?: Micros;
  readonly clock: Micros;
}

/** A replica's acknowledged offset. */
export interface ReplicaAck {
  readonly type: 'REPLCONF ACK';
  readonly from: NodeId;
  readonly offset: number;
}

export interface LinkChange {
  readonly type: 'link.up' | 'link.down';
  readonly peer: NodeId;
}

export interface TimerEvent {
  readonly type: 'expiry' | 'waited' | 'failover';
  readonly key: string;
}

export interface ReplyMessage {
  readonly type: 'reply';
  readonly request: string;
  readonly value: Json;
  readonly error?: string;
}

/** A program's call to the client in its node. */
export interface CommandCall {
  readonly type: 'command';
  readonly from: string;
  readonly command: Command | Pick<WaitCommand, 'type' | 'replicas' | 'timeout'>;
}

/** Creates a call that returns a `result` with a `value`, and an `error` that is '' on success. */
export function redis(command: CommandCall['command']): PartCall {
  return { part: 'redis', type: 'command', payload: { command: { ...command } } };
}
