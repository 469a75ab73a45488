/**
 * `run_batch` in the client library. Operations run one at a time, each on its own node. "Each
 * operation is ACID, the batch is not". A malformed operation is `skipped`.
 */
import type { Json } from '../../../../sim-core/base/json.ts';
import type { Begin, End, PartCall } from '../../../../sim-core/kernel/parts/effects.ts';
import { endWithReply, result } from './client.machine.ts';
import type { HiveClientContext } from './hive-client.machine.ts';
import type { RunBatch } from './hive-messages.ts';
import { getFields, type Received, type Reply, type StoreRequest } from './messages.ts';

export type Batch = {
  readonly rest: readonly StoreRequest[];
  readonly results: readonly OperationResult[];
};

type OperationResult = {
  readonly error: Reply['error'] | 'timeout';
  readonly content: string | null;
};

const SKIPPED: OperationResult = { error: 'skipped', content: null };
const TIMED_OUT: OperationResult = { error: 'timeout', content: null };

export function isAllSkipped(_client: HiveClientContext, { operations }: RunBatch): boolean {
  return operations.every(isMalformed);
}

function isMalformed({ alias }: StoreRequest): boolean {
  return alias === '';
}

export function startBatch(
  { sent }: HiveClientContext,
  { operations }: RunBatch,
): Partial<HiveClientContext> {
  return { ...skipMalformed(operations, []), sent: sent + 1, failures: 0 };
}

/** True if the operation that just completed was not the last. */
export function hasMore({ batch }: HiveClientContext): boolean {
  return batch !== null && batch.rest.some((operation) => !isMalformed(operation));
}

export function continueBatch(client: HiveClientContext, reply: Reply): Partial<HiveClientContext> {
  return next(client, reply);
}

/** Records a timeout as the result and continues, since the next node may be reachable. */
export function continueAfterTimeout(client: HiveClientContext): Partial<HiveClientContext> {
  return next(client, TIMED_OUT);
}

function next(client: HiveClientContext, outcome: OperationResult): Partial<HiveClientContext> {
  const { rest, results } = withResult(client, outcome);
  return { ...skipMalformed(rest, results), sent: client.sent + 1, failures: 0 };
}

function skipMalformed(rest: readonly StoreRequest[], results: readonly OperationResult[]) {
  const index = rest.findIndex((operation) => !isMalformed(operation));
  const skipped = index < 0 ? rest : rest.slice(0, index);
  const batch = {
    rest: index < 0 ? [] : rest.slice(index + 1),
    results: [...results, ...skipped.map(() => SKIPPED)],
  };
  return { request: rest[index] ?? null, batch };
}

function withResult({ batch }: HiveClientContext, { error, content }: OperationResult): Batch {
  return { rest: batch?.rest ?? [], results: [...(batch?.results ?? []), { error, content }] };
}

export function operation(_client: HiveClientContext, { operations }: RunBatch): Begin {
  const args = operations.map((request): Json => ({
    operation: request.type,
    ...getFields(request),
  }));
  return { operation: 'run_batch', key: '', args: { operations: args } };
}

/** The batch itself never fails. Its results give the outcome of each operation. */
export function endOnReply(client: HiveClientContext, reply: Received<Reply>): End {
  if (client.batch === null) return endWithReply(client, reply);
  return { outcome: 'ok', value: collectResults(client, reply) };
}

export function resultOnReply(client: HiveClientContext, reply: Received<Reply>): PartCall {
  if (client.batch === null) return result(client, reply);
  return batchResult(collectResults(client, reply));
}

/** Ends a batch whose last operation timed out. */
export function endOnTimeout(client: HiveClientContext): End {
  return { outcome: 'ok', value: collectResults(client, TIMED_OUT) };
}

export function resultOnTimeout(client: HiveClientContext): PartCall {
  return batchResult(collectResults(client, TIMED_OUT));
}

function collectResults(
  client: HiveClientContext,
  outcome: OperationResult,
): readonly OperationResult[] {
  const { rest, results } = withResult(client, outcome);
  return skipMalformed(rest, results).batch.results;
}

export function skipped(_client: HiveClientContext, { operations }: RunBatch): End {
  return { outcome: 'ok', value: operations.map(() => SKIPPED) };
}

export function skippedResult(_client: HiveClientContext, { operations }: RunBatch): PartCall {
  return batchResult(operations.map(() => SKIPPED));
}

function batchResult(results: readonly OperationResult[]): PartCall {
  const payload = { operation: 'run_batch', outcome: 'ok', error: null, content: null, results };
  return { part: 'program', type: 'result', payload };
}
