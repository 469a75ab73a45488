/**
 * Redis, after version 7.0: strings and hashes, expiry, scripts, copies that lag, and a client. One
 * command at a time.
 *
 * Left out: other types, transactions (`MULTI`), publishing, clusters, and Sentinel's votes: a copy
 * that has lost its master takes its place after a while, and clients try it next.
 */
import type { Range } from '../../base/integers.ts';
import type { NodeId } from '../../base/names.ts';
import { ms } from '../../base/time.ts';
import { defineNode, definePart, type NodeSpec, type Part } from '../../kernel/part.ts';
import { clientChart } from './client.machine.ts';
import { COMMANDS } from './commands.ts';
import type { Scripts } from './database.ts';
import { inProcessChart } from './in-process.machine.ts';
import { LOCK_SCRIPTS } from './scripts.ts';
import { patienceOf, untilDue, type ServerOptions } from './server.ts';
import { serverChart } from './server.machine.ts';

export type { Command, Reply } from './commands.ts';
export type { Call, Scripts } from './database.ts';
export { redis } from './messages.ts';

export interface RedisOptions extends ServerOptions {
  /** Beside those for locks. */
  readonly scripts?: Scripts;
  /** Whether it comes back with what it had. Usual: no, it has no file. */
  readonly keeps?: boolean;
  /**
   * Its scripts begin with `#!lua` and lack the flag `no-writes`, so a replica rejects all of them.
   * Default: a replica runs a script until it tries to write.
   */
  readonly shebang?: boolean;
  /** How long a copy waits for its master before it takes its place. */
  readonly failover?: Range;
}

export function redisServer(name: NodeId, options: RedisOptions = {}): NodeSpec {
  const { scripts = {}, keeps = false, failover = { low: ms(200), high: ms(300) } } = options;
  const { copies, master, shebang } = options;
  const reads = Object.fromEntries(COMMANDS.map((type) => [type, ['clock'] as const]));
  return defineNode(name, 'databases', [
    definePart({
      name: 'redis',
      machine: serverChart({ ...LOCK_SCRIPTS, ...scripts }, keeps, shebang),
      timers: {
        failover,
        expiry: (context) => untilDue(context as never),
        waited: (context) => patienceOf(context as never),
      },
      durable: keeps ? ['db', 'offset'] : [],
      reads: { ...reads, propagate: ['clock'], start: ['clock'], failover: ['clock'] },
      options: { ...(copies ? { copies } : {}), ...(master ? { master } : {}) },
    }),
  ]);
}

/** The same commands, on a dictionary of the process itself. It takes the place of a client. */
export function inProcess(scripts: Scripts = {}): Part {
  const machine = inProcessChart({ ...LOCK_SCRIPTS, ...scripts });
  return definePart({ name: 'redis', machine, timers: {}, durable: [] });
}

/** A process's client, as its part `redis`. @param servers where it connects, in this order */
export function redisClient(...servers: readonly NodeId[]): Part {
  return definePart({
    name: 'redis',
    machine: clientChart,
    timers: {},
    durable: [],
    options: { servers },
  });
}
