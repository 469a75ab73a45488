/** Redis 7 commands, limited to those that the lessons need. Each command is atomic. */
import type { Json } from '../../../sim-core/base/json.ts';

export type Command =
  | { readonly type: 'GET' | 'DEL' | 'INCR' | 'EXISTS' | 'PTTL'; readonly key: string }
  | {
      readonly type: 'SET';
      readonly key: string;
      readonly value: string;
      /** Sets the key only if it does not exist. */
      readonly NX?: true;
      /** Time to live in milliseconds. */
      readonly PX?: number;
    }
  | { readonly type: 'SETNX'; readonly key: string; readonly value: string }
  | { readonly type: 'PEXPIRE'; readonly key: string; readonly milliseconds: number }
  | {
      readonly type: 'HSET';
      readonly key: string;
      readonly field: string;
      readonly value: string;
    }
  | { readonly type: 'HGET' | 'HDEL'; readonly key: string; readonly field: string }
  | { readonly type: 'HLEN' | 'HKEYS' | 'HGETALL'; readonly key: string }
  | { readonly type: 'HMGET'; readonly key: string; readonly fields: readonly string[] }
  | {
      /** Runs a script, identified by the name that it was loaded under. */
      readonly type: 'EVAL';
      readonly script: string;
      readonly keys: readonly string[];
      readonly args: readonly string[];
    }
  | { readonly type: 'FLUSHDB' };

export type CommandName = Command['type'];

/** As in Redis, an error starts with its code, such as `WRONGTYPE` or `ERR`. */
export type Reply = Exclude<Json, object> | readonly Json[] | { readonly error: string };

export function isError(reply: Reply): reply is { readonly error: string } {
  return typeof reply === 'object' && reply !== null && 'error' in reply;
}

/** Commands that may modify data. A replica accepts them only from its master. */
const WRITES: ReadonlySet<string> = new Set<CommandName>([
  ...(['SET', 'SETNX', 'DEL', 'INCR', 'PEXPIRE', 'HSET', 'HDEL', 'EVAL', 'FLUSHDB'] as const),
]);

export const COMMANDS: readonly CommandName[] = [
  ...(['GET', 'SET', 'SETNX', 'DEL', 'INCR', 'EXISTS', 'PTTL', 'PEXPIRE'] as const),
  ...(['HSET', 'HGET', 'HDEL', 'HLEN', 'HKEYS', 'HGETALL'] as const),
  ...(['HMGET', 'EVAL', 'FLUSHDB'] as const),
];

export function isWrite({ type }: { readonly type: string }): boolean {
  return WRITES.has(type);
}
