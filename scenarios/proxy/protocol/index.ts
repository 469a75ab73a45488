/**
 * MARO's communication component: a `Proxy` per process, a register table, and the programs that
 * use them. A proxy finds its peers through Redis and talks to them over ZeroMQ. The model follows
 * the source of v0.3 (2023), and an option selects other versions.
 */
import type { NodeId } from '../../../sim-core/base/names.ts';
import type { Payload } from '../../../sim-core/kernel/parts/effects.ts';
import {
  defineNode,
  definePart,
  type NodeSpec,
  type Part,
} from '../../../sim-core/kernel/parts/part.ts';
import { redisClient } from '../../shared/redis/index.ts';
import { simplifiedSocket } from '../../shared/zeromq/index.ts';
import { datagramMachine } from './nodes/datagrams.machine.ts';
import { getRetryDelay, getJoinDelay } from './nodes/joining.ts';
import { proxyMachine } from './nodes/proxy.machine.ts';
import { DEFAULT_OPTIONS, type ProxyOptions } from './nodes/proxy.ts';
import { renewing } from './programs/renewing.ts';
import { getTimeout } from './nodes/reading.ts';

export { iscatter } from './nodes/calls.ts';
export { dispatching } from './programs/dispatching.ts';
export { serving } from './programs/serving.ts';
export { PEER_SCRIPTS } from './nodes/scripts.ts';
export { registerTable } from './nodes/table.machine.ts';

export interface ComponentOptions extends Partial<ProxyOptions> {
  readonly component_type: string;
  readonly expected_peers: ProxyOptions['expected_peers'];
  /** The process's parts, apart from the proxy and its sockets. */
  readonly runs: readonly Part[];
  /** The lane group in the diagram. */
  readonly group?: string;
  readonly redis?: NodeId;
  /** The message transport. Defaults to ZeroMQ. */
  readonly driver?: 'ZeroMQ' | 'datagrams';
}

/** Creates a process with a proxy. */
export function component(name: NodeId, config: ComponentOptions): NodeSpec {
  const { runs, group = `${config.component_type}s`, redis = 'redis', driver, ...options } = config;
  const isDatagrams = driver === 'datagrams';
  return defineNode(name, group, [
    ...runs,
    definePart({
      name: 'proxy',
      machine: proxyMachine,
      exits: true,
      timers: {
        pause: (context) => getRetryDelay(context as never),
        sleep: (context) => getJoinDelay(context as never),
        silence: (context) => getTimeout(context as never),
        look: (context) => getPeerListLifetime(context as never),
        lifetime: (context) => getPeerListLifetime(context as never),
      },
      durable: [],
      options: options as unknown as Payload,
    }),
    isDatagrams ? datagrams('broadcast_sender') : simplifiedSocket('broadcast_sender', 'PUB'),
    ...(['unicast_sender', 'unicast_receiver', 'broadcast_receiver'] as const).map((end) => ({
      // The socket's type and addresses are set when it is opened.
      ...(isDatagrams ? datagrams(end) : simplifiedSocket(end, TYPES[end])),
      instances: true,
    })),
    ...(options.knows ? [] : [redisClient(redis)]),
    ...(options.entry_lifetime ? [renewing(name, { ...DEFAULT_OPTIONS, ...options })] : []),
  ]);
}

function datagrams(name: string): Part {
  return definePart({ name, machine: datagramMachine, timers: {}, durable: [] });
}

const TYPES = {
  unicast_sender: 'PUSH',
  unicast_receiver: 'PULL',
  broadcast_receiver: 'SUB',
} as const;

function getPeerListLifetime({ options }: { readonly options: ProxyOptions }) {
  const { peers_catch_lifetime: lifetime } = options;
  return { low: lifetime, high: lifetime };
}
