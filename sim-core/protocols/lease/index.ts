/**
 * Leases: locks for processes that share no memory. A lease is an expiring Redis key, and the
 * storage that it guards may check fencing tokens. FlowKit has none of this. Its decision record
 * says only that “Redis will mediate”.
 */
import { assert } from '../../base/assert.ts';
import type { NodeId } from '../../base/names.ts';
import { defineNode, definePart, type NodeSpec } from '../../kernel/part.ts';
import { redisClient } from '../redis/index.ts';
import { holder, type Holding, type HoldingPace } from './programs/holder.ts';
import { storageClientChart } from './storage-client.machine.ts';
import { storageChart, type Checks } from './storage.machine.ts';

export type { Holding, HoldingPace } from './programs/holder.ts';
export type { Checks } from './storage.machine.ts';

export interface HolderOptions extends Holding {
  readonly redis: NodeId;
  readonly storage: NodeId;
}

/** A process that acquires the lock and updates the file. */
export function leaseHolder(
  name: NodeId,
  { redis, storage, ...holding }: HolderOptions,
  pace: HoldingPace,
): NodeSpec {
  const { lease } = holding;
  assert(lease === null || lease > 0, `the lease of ${name} has a positive duration`);
  const machine = storageClientChart;
  return defineNode(name, 'clients', [
    holder(name, holding, pace),
    redisClient(redis),
    definePart({ name: 'storage', machine, timers: {}, durable: [], options: { storage } }),
  ]);
}

/** @param checks the operations for which the storage checks the fencing token */
export function storageServer(name: NodeId, checks: Checks): NodeSpec {
  return defineNode(name, 'storage', [
    definePart({
      name: 'storage',
      machine: storageChart,
      timers: {},
      durable: [],
      options: { checks },
    }),
  ]);
}
