/**
 * `run_batch` in the client library. Operations run one at a time, each on its own node. "Each
 * operation is ACID, the batch is not". A malformed operation is `skipped`.
 */
import type { Json } from '../../base/json.ts';
import type { Begin, End, PartCall } from '../../kernel/effects.ts';
import { answered, result } from './client.machine.ts';
import type { Finder } from './hive-client.machine.ts';
import type { RunBatch } from './hive-messages.ts';
import { fieldsOf, type Answerable, type Reply, type StoreRequest } from './messages.ts';

export type Batch = {
  readonly rest: readonly StoreRequest[];
  readonly results: readonly Answered[];
};

type Answered = {
  readonly error: Reply['error'] | 'timeout';
  readonly content: string | null;
};

const SKIPPED: Answered = { error: 'skipped', content: null };
const NO_ANSWER: Answered = { error: 'timeout', content: null };

export function isAllSkipped(_finder: Finder, { operations }: RunBatch): boolean {
  return operations.every(isMalformed);
}

function isMalformed({ alias }: StoreRequest): boolean {
  return alias === '';
}

export function takeUp({ sent }: Finder, { operations }: RunBatch): Partial<Finder> {
  return { ...upToNext(operations, []), sent: sent + 1, failures: 0 };
}

/** True if the operation that just completed was not the last. */
export function hasMore({ batch }: Finder): boolean {
  return batch !== null && batch.rest.some((operation) => !isMalformed(operation));
}

export function goOn(finder: Finder, reply: Reply): Partial<Finder> {
  return next(finder, reply);
}

/** Records a timeout as the result and continues, since the next node may be reachable. */
export function goOnWithout(finder: Finder): Partial<Finder> {
  return next(finder, NO_ANSWER);
}

function next(finder: Finder, answer: Answered): Partial<Finder> {
  const { rest, results } = withResult(finder, answer);
  return { ...upToNext(rest, results), sent: finder.sent + 1, failures: 0 };
}

function upToNext(rest: readonly StoreRequest[], results: readonly Answered[]) {
  const place = rest.findIndex((operation) => !isMalformed(operation));
  const skipped = place < 0 ? rest : rest.slice(0, place);
  const batch = {
    rest: place < 0 ? [] : rest.slice(place + 1),
    results: [...results, ...skipped.map(() => SKIPPED)],
  };
  return { request: rest[place] ?? null, batch };
}

function withResult({ batch }: Finder, { error, content }: Answered): Batch {
  return { rest: batch?.rest ?? [], results: [...(batch?.results ?? []), { error, content }] };
}

export function operation(_finder: Finder, { operations }: RunBatch): Begin {
  const args = operations.map((one): Json => ({ operation: one.type, ...fieldsOf(one) }));
  return { operation: 'run_batch', key: '', args: { operations: args } };
}

/** The batch itself never fails. Its results give the outcome of each operation. */
export function answeredAll(finder: Finder, reply: Answerable<Reply>): End {
  if (finder.batch === null) return answered(finder, reply);
  return { outcome: 'ok', value: resultsOf(finder, reply) };
}

export function resultOfAll(finder: Finder, reply: Answerable<Reply>): PartCall {
  if (finder.batch === null) return result(finder, reply);
  return batchResult(resultsOf(finder, reply));
}

/** Ends a batch whose last operation timed out. */
export function endWithout(finder: Finder): End {
  return { outcome: 'ok', value: resultsOf(finder, NO_ANSWER) };
}

export function resultWithout(finder: Finder): PartCall {
  return batchResult(resultsOf(finder, NO_ANSWER));
}

function resultsOf(finder: Finder, answer: Answered): readonly Answered[] {
  const { rest, results } = withResult(finder, answer);
  return upToNext(rest, results).batch.results;
}

export function skipped(_finder: Finder, { operations }: RunBatch): End {
  return { outcome: 'ok', value: operations.map(() => SKIPPED) };
}

export function skippedResult(_finder: Finder, { operations }: RunBatch): PartCall {
  return batchResult(operations.map(() => SKIPPED));
}

function batchResult(results: readonly Answered[]): PartCall {
  const payload = { operation: 'run_batch', outcome: 'ok', error: null, content: null, results };
  return { part: 'program', type: 'result', payload };
}
