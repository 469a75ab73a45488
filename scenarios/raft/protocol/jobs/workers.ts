/** Nodes for the job queue: workers, and the Master that monitors them. */
import type { Range } from '../../../../sim-core/base/random/integers.ts';
import type { NodeId } from '../../../../sim-core/base/names.ts';
import type { Micros } from '../../../../sim-core/base/time.ts';
import { defineNode, definePart, type NodeSpec } from '../../../../sim-core/kernel/parts/part.ts';
import { raftLibrary, type LibraryOptions } from '../index.ts';
import { masterMachine, type MasterProgram } from './master.machine.ts';
import { workerMachine, type WorkerProgram } from './worker.machine.ts';

type ConnectionOptions = Pick<LibraryOptions, 'servers' | 'patience'>;

export interface WorkerOptions extends WorkerProgram, ConnectionOptions {
  /** Duration of a step. */
  readonly step: Range;
  /** Interval of the worker's heartbeats. */
  readonly alive: Micros;
}

/** A worker node with the parts `work` and `client`. */
export function worker(name: NodeId, { step, alive, ...options }: WorkerOptions): NodeSpec {
  const machine = workerMachine(options);
  const timers = { step, alive: { low: alive, high: alive } };
  const work = definePart({ name: 'work', machine, timers, durable: [] });
  return defineNode(name, 'workers', [work, raftLibrary({ ...options, key: 'jobs' })]);
}

export interface MasterOptions extends MasterProgram, ConnectionOptions {
  /** Time at which the Master submits its job. */
  readonly begins: Range;
  /** Time without a heartbeat after which a worker is suspected. */
  readonly silence: Micros;
}

/** A Master node with the parts `master` and `client`. */
export function master(name: NodeId, { begins, silence, ...options }: MasterOptions): NodeSpec {
  const machine = masterMachine(options);
  const timers = { begin: begins, silence: { low: silence, high: silence } };
  const part = definePart({ name: 'master', machine, timers, durable: [] });
  return defineNode(name, 'clients', [part, raftLibrary({ ...options, key: 'jobs' })]);
}
