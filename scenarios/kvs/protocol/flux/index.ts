/**
 * Flux's message layer: a tree of brokers, their modules and their clients. Follows RFC 3
 * (messages), RFC 6 (RPC) and flux-core.
 *
 * Not modelled: keys, users and roles (RFC 12), `overlay.goodbye`, `torpid` children, the reuse of
 * matchtags, `event.unsubscribe`, and the warning after three missed heartbeats. A broker leaves a
 * silent parent only after a broken connection. RFC 3 gives 39 for ENOSYS in one place, but RFC 6
 * and Linux use 38.
 */
import { assert } from '../../../../sim-core/base/assert.ts';
import type { NodeId } from '../../../../sim-core/base/names.ts';
import { ms, seconds, type Micros } from '../../../../sim-core/base/time.ts';
import {
  defineNode,
  definePart,
  type NodeSpec,
  type Part,
} from '../../../../sim-core/kernel/parts/part.ts';
import { brokerMachine, type BrokerConfig } from './nodes/broker.machine.ts';
import { handleMachine, timeoutHandleMachine } from './nodes/handle.machine.ts';
import { isBroker, rankName } from './nodes/rules.ts';

export { cancel, reconnect } from './nodes/api.ts';
export { respondToRequest, invoke, listen, serve, start } from './nodes/api.ts';
export { publish, respond, rpc, subscribe } from './nodes/api.ts';
export type { Invocation } from './nodes/api.ts';
export { trackFailures, type FailureTracker } from './nodes/failures.ts';
export { COMMS_ERROR, type HandleResult } from './nodes/handle.ts';
export { ERRNO, errorName, getSender } from './nodes/messages.ts';
export type { ModuleRequest, Msg, PublishedEvent, Response, Rpc } from './nodes/messages.ts';
export { calls } from './programs/calls.ts';
export { connectedProgram } from './programs/connected.ts';
export { rankName } from './nodes/rules.ts';
export type { Tree } from './nodes/tree.ts';
export { heartbeat, PULSE } from './services/heartbeat.ts';
export { workingService, type WorkingStyle } from './services/working.ts';
export {
  callingService,
  type CallingServiceOptions,
  type WaitingStyle,
} from './services/calling.ts';

export interface Instance {
  /** Number of brokers, ranked from 0. Fixed while the instance runs. */
  readonly size: number;
  /** Number of children per broker. Default: 2. */
  readonly fanout?: number;
  /**
   * Returns the modules loaded on a rank. A module is a part named after its service, and its
   * methods are the topics that its state machine accepts (`kvs.commit`). A module that takes time
   * or waits for responses needs its own thread, so that it does not block the broker.
   */
  readonly modules: (rank: number) => readonly Part[];
  /**
   * `one` runs all modules on the broker's thread. Use it for model checking, since messages
   * between threads add many interleavings. The default, `own`, runs each module on the thread that
   * it specifies.
   */
  readonly threads?: 'own' | 'one';
  /** True if brokers request missed events. Default: false, as in flux-core. */
  readonly resendsEvents?: boolean;
  /**
   * True if brokers notice a broken connection between them, in which case the child restarts. A
   * break goes unnoticed if it heals before either side sends anything. Default: true.
   */
  readonly noticesBreaks?: boolean;
  /** True if some brokers only listen, so a restarted parent must contact them. Default: false. */
  readonly hasIdleBrokers?: boolean;
}

/** Creates one node per rank: `rank0`, `rank1` … */
export function fluxInstance(instance: Instance): readonly NodeSpec[] {
  const { size, fanout = 2, modules, threads = 'own' } = instance;
  const { resendsEvents = false, noticesBreaks = true, hasIdleBrokers = false } = instance;
  assert(size > 0 && fanout > 0, 'size and fanout are positive');
  const tree = { size, fanout };
  const loaded = (rank: number) =>
    threads === 'own' ? modules(rank) : modules(rank).map(withoutThread);
  return Array.from({ length: size }, (_, rank) =>
    brokerNode(loaded(rank), {
      rank,
      tree,
      ...(resendsEvents ? { kept: [] } : {}),
      ...(noticesBreaks ? {} : { noticesBreaks }),
      ...(hasIdleBrokers ? { hasIdleBrokers } : {}),
    }),
  );
}

const broker = definePart({
  name: 'broker',
  machine: brokerMachine,
  exits: true,
  timers: { hello: { low: 0, high: 0 }, heartbeat: { low: seconds(300), high: seconds(300) } },
  durable: [],
});

/**
 * Delay before systemd restarts a broker that has exited (`RestartSec`, which is seconds in Flux).
 */
const RESTART_DELAY = ms(10);

function brokerNode(modules: readonly Part[], config: Omit<BrokerConfig, 'services'>): NodeSpec {
  const served = modules.filter(({ instances }) => !instances);
  const services = Object.fromEntries(served.map((module) => [module.name, listMethods(module)]));
  const options: BrokerConfig = { ...config, services };
  const parts = [{ ...broker, options }, ...modules];
  return { ...defineNode(rankName(config.rank), 'brokers', parts), respawns: RESTART_DELAY };
}

function withoutThread({ thread: _own, ...part }: Part): Part {
  return part;
}

function listMethods({ name, machine }: Part): readonly string[] {
  return machine.events.filter((type: string) => type.startsWith(`${name}.`));
}

export interface FluxClient {
  /** Rank of the client's broker. */
  readonly rank: number;
  /** The client's logic, a part named `program`. */
  readonly program: Part;
  /** Additional parts of the process, such as a channel that bypasses Flux. Default: none. */
  readonly beside?: readonly Part[];
  /** Timeout of an operation. Default: none. */
  readonly timeout?: Micros;
}

const defaultHandle = definePart({ name: 'flux', machine: handleMachine, timers: {}, durable: [] });

const timeoutHandle = definePart({
  name: 'flux',
  machine: timeoutHandleMachine,
  timers: { timeout: { low: 0, high: 0 } },
  durable: [],
});

function createTimeoutHandle(timeout: Micros): Part {
  return { ...timeoutHandle, timers: { timeout: { low: timeout, high: timeout } } };
}

/** Creates a client process with a handle to a broker. */
export function fluxClient(
  name: NodeId,
  { rank, program, beside = [], timeout }: FluxClient,
): NodeSpec {
  assert(!isBroker(name), 'a client does not have a broker’s name');
  const handle = timeout === undefined ? defaultHandle : createTimeoutHandle(timeout);
  return defineNode(name, 'clients', [program, ...beside, { ...handle, options: { rank } }]);
}
