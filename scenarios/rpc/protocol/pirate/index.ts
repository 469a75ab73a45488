/**
 * Pirate patterns from chapter 4 of the ZeroMQ guide: a queue with a list of ready workers, and the
 * workers. The clients come from the parent folder, and connect to the queue's `frontend`.
 */
import { exactly } from '../../../../sim-core/base/random/integers.ts';
import type { Json } from '../../../../sim-core/base/json.ts';
import type { NodeId } from '../../../../sim-core/base/names.ts';
import {
  RANDOM,
  defineNode,
  definePart,
  type NodeSpec,
} from '../../../../sim-core/kernel/parts/part.ts';
import type { Work } from '../index.ts';
import { simplifiedSocket } from '../../../shared/zeromq/index.ts';
import { HEARTBEAT_INTERVAL } from './defaults.ts';
import type { Pattern } from './messages.ts';
import { getQueueMachine } from './queue.machine.ts';
import type { QueueSettings } from './queue.ts';
import { getWorkerMachine } from './worker.machine.ts';
import {
  getJobDuration,
  type AfterSilence,
  type Worker,
  type WorkerSettings,
} from './worker-rules.ts';

/** Omitted options default to the guide's behaviour. */
export type QueueOptions = Partial<QueueSettings> & {
  /**
   * `ROUTER_HANDOVER`: a worker that reconnects with its old identity takes it over. Default:
   * false.
   */
  readonly handover?: boolean;
};

/** Parts: `queue`, and its sockets `frontend` for clients and `backend` for workers. */
export function pirateQueue(name: NodeId, options: QueueOptions = {}): NodeSpec {
  const { handover = false, ...overrides } = options;
  const defaults = {
    pattern: 'paranoid',
    heartbeatsList: true,
    mandatory: false,
    keys: false,
  } as const;
  const settings: QueueSettings = { ...defaults, ...overrides };
  const { pattern, mandatory } = settings;
  const isParanoid = pattern === 'paranoid';
  return defineNode(name, 'queues', [
    definePart({
      name: 'queue',
      machine: getQueueMachine(pattern),
      timers: { poll: exactly(HEARTBEAT_INTERVAL) },
      durable: [],
      options: settings,
      ...(isParanoid ? { reads: { start: ['clock'], received: ['clock'], poll: ['clock'] } } : {}),
    }),
    simplifiedSocket('frontend', 'ROUTER'),
    simplifiedSocket('backend', 'ROUTER', {
      ...(mandatory ? { mandatory } : {}),
      ...(handover ? { handover } : {}),
    }),
  ]);
}

export interface WorkerOptions {
  readonly queue: NodeId;
  readonly work: Work;
  /** Default: paranoid. */
  readonly pattern?: Pattern;
  /** Reply before doing the work, as `ppworker.py` does. Default: false. */
  readonly answersFirst?: boolean;
  /** Default: a new socket with a new identity, as in the guide. */
  readonly afterSilence?: AfterSilence;
}

/** Parts: `worker`, and its `socket`. */
export function pirateWorker(name: NodeId, options: WorkerOptions): NodeSpec {
  const { queue, work, pattern = 'paranoid' } = options;
  const { answersFirst = false, afterSilence = 'new identity' } = options;
  const settings: WorkerSettings = { pattern, answersFirst, afterSilence };
  const connection = { connects: [`${queue}/backend`], linger: 0, opens: false };
  return defineNode(name, 'workers', [
    definePart({
      name: 'worker',
      machine: getWorkerMachine(pattern),
      timers: {
        work: (worker) => getJobDuration(asWorker(worker), work),
        sleep: (worker) => exactly(asWorker(worker).interval),
      },
      durable: [],
      options: settings,
      reads: { start: ['clock'], received: ['clock', RANDOM], work: ['clock'], sleep: ['clock'] },
    }),
    simplifiedSocket('socket', pattern === 'simple' ? 'REQ' : 'DEALER', connection),
  ]);
}

/** Casts the context, which the kernel types only as a record of JSON fields. */
function asWorker(context: { readonly [field: string]: Json }): Worker {
  return context as unknown as Worker;
}
