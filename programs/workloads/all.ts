/** Maelstrom's workloads, by the value of `--workload`. */
import { ok } from '../../sim-core/base/result.ts';
import { createCounter } from './counters.ts';
import { ECHO } from './echo.ts';
import { createKafka } from './kafka.ts';
import { createKeyValue } from './key-value.ts';
import { createBroadcast, G_SET } from './sets.ts';
import { createTransactions } from './transactions.ts';
import { UNIQUE_IDS } from './unique-ids.ts';
import type { WorkloadFactory } from './workload.ts';

export const WORKLOADS: ReadonlyMap<string, WorkloadFactory> = new Map<string, WorkloadFactory>([
  ['echo', () => ok(ECHO)],
  ['unique-ids', () => ok(UNIQUE_IDS)],
  ['broadcast', (settings) => ok(createBroadcast(settings))],
  ['g-set', () => ok(G_SET)],
  ['g-counter', () => ok(createCounter(0))],
  ['pn-counter', () => ok(createCounter(-5))],
  ['lin-kv', (settings) => ok(createKeyValue(settings))],
  ['kafka', (settings) => ok(createKafka(settings))],
  ['txn-list-append', (settings) => createTransactions('append', settings)],
  ['txn-rw-register', (settings) => createTransactions('w', settings)],
]);
