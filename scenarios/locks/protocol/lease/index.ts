/**
 * Leases: locks for processes that share no memory. A lease is an expiring Redis key, and the
 * storage that it guards may check fencing tokens. FlowKit, the query server that the lessons cite,
 * has neither. Its decision record says only that “Redis will mediate”.
 */
import { assert } from '../../../../sim-core/base/assert.ts';
import type { NodeId } from '../../../../sim-core/base/names.ts';
import { defineNode, definePart, type NodeSpec } from '../../../../sim-core/kernel/parts/part.ts';
import { redisClient } from '../../../shared/redis/index.ts';
import { holder, type HolderConfig, type HolderTimings } from './programs/holder.ts';
import { storageClientMachine } from './nodes/storage-client.machine.ts';
import { storageMachine, type TokenChecks } from './nodes/storage.machine.ts';

export type { HolderConfig } from './programs/holder.ts';
export type { TokenChecks } from './nodes/storage.machine.ts';

export interface HolderOptions extends HolderConfig {
  readonly redis: NodeId;
  readonly storage: NodeId;
}

/** A process that acquires the lock and updates the file. */
export function leaseHolder(
  name: NodeId,
  { redis, storage, ...holding }: HolderOptions,
  timings: HolderTimings,
): NodeSpec {
  const { lease } = holding;
  assert(lease === null || lease > 0, `the lease of ${name} has a positive duration`);
  const machine = storageClientMachine;
  return defineNode(name, 'clients', [
    holder(name, holding, timings),
    redisClient(redis),
    definePart({ name: 'storage', machine, timers: {}, durable: [], options: { storage } }),
  ]);
}

/** @param checks the operations for which the storage checks the fencing token */
export function storageServer(name: NodeId, checks: TokenChecks): NodeSpec {
  return defineNode(name, 'storage', [
    definePart({
      name: 'storage',
      machine: storageMachine,
      timers: {},
      durable: [],
      // A `persist` would add an event to every released run.
      ghost: 'disk',
      options: { checks },
    }),
  ]);
}
