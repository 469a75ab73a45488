/**
 * Redis, modelled on version 7.0: strings, hashes, expiry, scripts, asynchronous replicas and a
 * client. The server executes one command at a time.
 *
 * Not modelled: other types, transactions (`MULTI`), pub/sub, clusters and Sentinel voting. A
 * replica that loses its master promotes itself after a delay, and clients try it next.
 */
import type { Range } from '../../../sim-core/base/random/integers.ts';
import type { NodeId } from '../../../sim-core/base/names.ts';
import { ms } from '../../../sim-core/base/time.ts';
import {
  defineNode,
  definePart,
  type NodeSpec,
  type Part,
} from '../../../sim-core/kernel/parts/part.ts';
import { clientMachine } from './client.machine.ts';
import { COMMANDS } from './commands.ts';
import type { Scripts } from './database.ts';
import { createInProcessMachine } from './in-process.machine.ts';
import { LOCK_SCRIPTS } from './scripts.ts';
import { getWaitTimeout, timeUntilExpiry, type ServerOptions } from './server.ts';
import { createServerMachine } from './server.machine.ts';

export type { Command, Reply } from './commands.ts';
export type { Call, Scripts } from './database.ts';
export { redis } from './messages.ts';

export interface RedisOptions extends ServerOptions {
  /** Scripts in addition to the lock scripts. */
  readonly scripts?: Scripts;
  /** True if the data survives a restart. Defaults to false. */
  readonly keeps?: boolean;
  /**
   * True if scripts start with `#!lua` and lack the flag `no-writes`, so that a replica rejects
   * them all. By default, a replica runs a script until it tries to write.
   */
  readonly shebang?: boolean;
  /** Time that a replica waits for its master before it promotes itself. */
  readonly failover?: Range;
}

export function redisServer(name: NodeId, options: RedisOptions = {}): NodeSpec {
  const { scripts = {}, keeps = false, failover = { low: ms(200), high: ms(300) } } = options;
  const { copies, master, shebang } = options;
  const reads = Object.fromEntries(COMMANDS.map((type) => [type, ['clock'] as const]));
  return defineNode(name, 'databases', [
    definePart({
      name: 'redis',
      machine: createServerMachine({ ...LOCK_SCRIPTS, ...scripts }, keeps, shebang),
      timers: {
        failover,
        expiry: (context) => timeUntilExpiry(context as never),
        waited: (context) => getWaitTimeout(context as never),
      },
      durable: keeps ? ['db', 'offset'] : [],
      reads: { ...reads, propagate: ['clock'], start: ['clock'], failover: ['clock'] },
      options: { ...(copies ? { copies } : {}), ...(master ? { master } : {}) },
    }),
  ]);
}

/** Creates a drop-in replacement for the client that runs commands on an in-process dictionary. */
export function inProcess(scripts: Scripts = {}): Part {
  const machine = createInProcessMachine({ ...LOCK_SCRIPTS, ...scripts });
  return definePart({ name: 'redis', machine, timers: {}, durable: [] });
}

/** Creates a process's client, as the part `redis`. @param servers the servers to try, in order */
export function redisClient(...servers: readonly NodeId[]): Part {
  return definePart({
    name: 'redis',
    machine: clientMachine,
    timers: {},
    durable: [],
    options: { servers },
  });
}
