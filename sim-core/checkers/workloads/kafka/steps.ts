/**
 * The operations of a Kafka-style log, as Jepsen and Maelstrom record them. A `send`, `poll` or
 * `txn` is a list of steps:
 *
 *     invoked                   completed
 *     ["send", key, value]      ["send", key, [offset, value]]
 *     ["poll"]                  ["poll", {key: [[offset, value], …]}]
 */
import { isList, toIdentity } from '../../models/model.ts';
import { getFields, isObject } from '../../../base/text/fields.ts';
import type { Json } from '../../../base/json.ts';
import { isOk } from '../results.ts';
import type { WorkloadOperation } from '../workload.ts';

type OperationKind = 'steps' | 'assign' | 'subscribe' | 'crash' | 'commit' | 'list' | 'debug';

const KINDS = new Map<string, OperationKind>([
  ['send', 'steps'],
  ['poll', 'steps'],
  ['txn', 'steps'],
  ['assign', 'assign'],
  ['subscribe', 'subscribe'],
  ['crash', 'crash'],
  ['commit_offsets', 'commit'],
  ['commit-offsets', 'commit'],
  ['list_committed_offsets', 'list'],
  ['list-committed-offsets', 'list'],
  ['debug-topic-partitions', 'debug'],
]);

export interface Send {
  readonly operation: WorkloadOperation;
  readonly key: string;
  readonly value: Json;
  /** Null unless the send succeeded and reported its offset. */
  readonly offset: number | null;
}

export type Message = readonly [offset: number, value: Json];

/** The messages that one poll returned for one key. There is at least one. */
export interface Batch {
  readonly operation: WorkloadOperation;
  readonly key: string;
  readonly messages: readonly Message[];
}

export function getKind({ name }: WorkloadOperation): OperationKind | undefined {
  return KINDS.get(name);
}

export function isLogOperation(operation: WorkloadOperation): boolean {
  const { input, value } = operation;
  switch (getKind(operation)) {
    case undefined:
      return false;
    case 'steps':
      return (
        isList(input) &&
        input.every(isInvokedStep) &&
        (!isOk(operation) || (isList(value) && value.every(isCompletedStep)))
      );
    case 'assign':
    case 'subscribe':
      return input === null || (isList(input) && input.every(isKey));
    case 'commit':
      return isOffsets(input);
    case 'list':
      return value === null || isOffsets(value);
    case 'crash':
    case 'debug':
      return true;
  }
}

function isKey(key: Json | undefined): boolean {
  return typeof key === 'string' || typeof key === 'number';
}

function isOffsets(value: Json): boolean {
  return isObject(value) && Object.values(value).every((offset) => typeof offset === 'number');
}

function isInvokedStep(step: Json): boolean {
  if (!isList(step)) return false;
  return step[0] === 'send' ? step.length === 3 && isKey(step[1]) : step[0] === 'poll';
}

function isCompletedStep(step: Json): boolean {
  if (!isList(step) || !isInvokedStep(step)) return false;
  const polled = step[1] ?? null;
  if (step[0] === 'send' || polled === null) return true;
  const isBatch = (batch: Json): boolean =>
    batch === null || (isList(batch) && batch.every(isMessage));
  return isObject(polled) && Object.values(polled).every(isBatch);
}

function isMessage(message: Json | undefined): message is Message {
  return isList(message) && message.length === 2 && typeof message[0] === 'number';
}

/** Returns the steps of an operation's input or value that have the given function. */
function selectSteps(steps: Json, name: 'send' | 'poll'): (readonly Json[])[] {
  return isList(steps) ? steps.filter(isList).filter((step) => step[0] === name) : [];
}

export function listSends(operation: WorkloadOperation): Send[] {
  const completed = selectSteps(operation.value, 'send');
  return selectSteps(operation.input, 'send').map(([, key, value = null], index) => {
    const result = completed[index]?.[2];
    return { operation, key: String(key), value, offset: isMessage(result) ? result[0] : null };
  });
}

/** True if the sends of a completion are not those of its invocation. */
export function hasAlteredSend(operation: WorkloadOperation): boolean {
  if (getKind(operation) !== 'steps' || !isOk(operation)) return false;
  const invoked = selectSteps(operation.input, 'send');
  const completed = selectSteps(operation.value, 'send');
  const isSame = ([, key, value = null]: readonly Json[], index: number): boolean => {
    const [, other, result = null] = completed[index] ?? [];
    const isPlaced =
      isList(result) && result.length === 2 && toIdentity(result[1] ?? null) === toIdentity(value);
    return String(key) === String(other) && (isPlaced || toIdentity(result) === toIdentity(value));
  };
  return invoked.length !== completed.length || !invoked.every(isSame);
}

export function listBatches(operation: WorkloadOperation): Batch[] {
  const batches: Batch[] = [];
  for (const [, polled = null] of selectSteps(operation.value, 'poll'))
    for (const [key, batch] of Object.entries(getFields(polled)))
      if (isList(batch) && batch.length > 0)
        batches.push({ operation, key, messages: batch.filter(isMessage) });
  return batches;
}

export function hasPoll({ input }: WorkloadOperation): boolean {
  return selectSteps(input, 'poll').length > 0;
}

/** True if a poll succeeded but its result is absent, as in some of Maelstrom's final polls. */
export function hasUnrecordedPoll({ value }: WorkloadOperation): boolean {
  return selectSteps(value, 'poll').some((step) => step.length === 1);
}

/** Jepsen's tests of Kafka itself send to numbers. Maelstrom sends to strings. */
export function hasNumberedKey({ input }: WorkloadOperation): boolean {
  return selectSteps(input, 'send').some(([, key]) => typeof key === 'number');
}

/** Returns the keys that an `assign` or a `list_committed_offsets` names. */
export function listKeys({ input }: WorkloadOperation): string[] {
  return isList(input) ? input.map(String) : Object.keys(getFields(input));
}
