/**
 * Flux's message layer: brokers in a tree, the modules that they load, and clients. After RFC 3
 * (messages), RFC 6 (RPC) and flux-core.
 */
import { assert } from '../../base/assert.ts';
import type { NodeId } from '../../base/names.ts';
import { ms, seconds, type Micros } from '../../base/time.ts';
import { defineNode, definePart, type NodeSpec, type Part } from '../../kernel/part.ts';
import { brokerChart, type Place } from './broker.machine.ts';
import { handleChart, impatientHandleChart } from './handle.machine.ts';
import { isBroker, rankName } from './rules.ts';

/** @public */
export { cancel, reconnect } from './asking.ts';
export { answer, invoke, listen, serve, start } from './asking.ts';
export { publish, respond, rpc, subscribe } from './asking.ts';
export type { Invocation } from './asking.ts';
export { gatherFailures, type Failures } from './failures.ts';
export type { HandleResult } from './handle.ts';
export { ERRNO, errorName, senderOf } from './messages.ts';
export type { ModuleRequest, Msg, Published, Response, Rpc } from './messages.ts';
export { calls } from './programs/calls.ts';
export { connectedProgram } from './programs/connected.ts';
export { rankName } from './rules.ts';
export type { Tree } from './tree.ts';
export { heartbeat, PULSE } from './services/heartbeat.ts';
export { workingService, type WorkingStyle } from './services/working.ts';
export { askingService, type AskingService, type WaitingStyle } from './services/asking.ts';

export interface Instance {
  /** Brokers, ranked from 0. It is fixed while the instance runs. */
  readonly size: number;
  /** Children of each broker in the tree. Usual: 2. */
  readonly fanout?: number;
  /**
   * What a rank has loaded. A module is a part called like its service; its methods are the topics
   * that its chart takes (`kvs.commit`). One that works for some time or waits for answers has a
   * thread of its own: else its broker stands still with it.
   */
  readonly modules: (rank: number) => readonly Part[];
  /**
   * `one`: modules have no threads of their own, whatever they say. For searches: mail between
   * threads can happen in many orders. Usual: as each module says.
   */
  readonly threads?: 'own' | 'one';
  /** Whether a broker asks for events that it has missed. Usual: false, as built. */
  readonly resendsEvents?: boolean;
  /**
   * Whether brokers notice that a connection between them broke, and then the lower one starts
   * again. It goes unnoticed if it stands again before either has sent anything. Usual: true.
   */
  readonly noticesBreaks?: boolean;
}

/** One node for each rank: `rank0`, `rank1` … */
export function fluxInstance(instance: Instance): readonly NodeSpec[] {
  const { size, fanout = 2, modules, threads = 'own' } = instance;
  const { resendsEvents = false, noticesBreaks = true } = instance;
  assert(size > 0 && fanout > 0, 'an instance has brokers, and a tree branches');
  const tree = { size, fanout };
  const loaded = (rank: number) =>
    threads === 'own' ? modules(rank) : modules(rank).map(withoutThread);
  return Array.from({ length: size }, (_, rank) =>
    brokerNode(loaded(rank), {
      rank,
      tree,
      ...(resendsEvents ? { kept: [] } : {}),
      ...(noticesBreaks ? {} : { noticesBreaks }),
    }),
  );
}

const broker = definePart({
  name: 'broker',
  machine: brokerChart,
  timers: { hello: { low: 0, high: 0 }, heartbeat: { low: seconds(300), high: seconds(300) } },
  durable: [],
});

/** How soon systemd starts a broker that has ended itself (`RestartSec`; there it is seconds). */
const RESTART = ms(10);

function brokerNode(modules: readonly Part[], where: Omit<Place, 'services'>): NodeSpec {
  const served = modules.filter(({ instances }) => !instances);
  const services = Object.fromEntries(served.map((module) => [module.name, methodsOf(module)]));
  const options: Place = { ...where, services };
  const parts = [{ ...broker, options }, ...modules];
  return { ...defineNode(rankName(where.rank), 'brokers', parts), respawns: RESTART };
}

function withoutThread({ thread: _own, ...part }: Part): Part {
  return part;
}

function methodsOf({ name, machine }: Part): readonly string[] {
  return machine.events.filter((type: string) => type.startsWith(`${name}.`));
}

export interface FluxClient {
  /** The rank of the broker that it is connected to. */
  readonly rank: number;
  /** What it does: a part called `program`. */
  readonly program: Part;
  /** What else its process has: a way to others that is not Flux. Usual: nothing. */
  readonly beside?: readonly Part[];
  /** When it gives an operation up. Usual: never. */
  readonly timeout?: Micros;
}

const patient = definePart({ name: 'flux', machine: handleChart, timers: {}, durable: [] });

const withTimeout = definePart({
  name: 'flux',
  machine: impatientHandleChart,
  timers: { timeout: { low: 0, high: 0 } },
  durable: [],
});

function impatient(timeout: Micros): Part {
  return { ...withTimeout, timers: { timeout: { low: timeout, high: timeout } } };
}

/** A process of its own, with a handle to a broker. */
export function fluxClient(
  name: NodeId,
  { rank, program, beside = [], timeout }: FluxClient,
): NodeSpec {
  assert(!isBroker(name), 'a client is not called like a broker');
  const handle = timeout === undefined ? patient : impatient(timeout);
  return defineNode(name, 'clients', [program, ...beside, { ...handle, options: { rank } }]);
}
