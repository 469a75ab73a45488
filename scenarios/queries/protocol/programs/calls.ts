/** Calls from FlowMachine's threads to the query state machine, the pool and the database. */
import type { PartCall, Payload } from '../../../../sim-core/kernel/parts/effects.ts';
import type { Json } from '../../../../sim-core/base/json.ts';
import type { Path, ProgramState } from '../../../shared/program/index.ts';
import { redis } from '../../../shared/redis/index.ts';
import type { QueryEvent, QueryState } from '../nodes/query-state.ts';
import type { EventResult } from '../nodes/scripts.ts';

/** Result of a call to Redis, the database or the pool. */
export interface Result {
  readonly type: 'result';
  readonly value: Json;
  readonly error: string;
}

/**
 * @param number the caller's execution number, omitted if executions are not numbered
 * @param lease the lease that `execute` takes, in milliseconds, or null for no expiry
 */
export function sendEvent(
  event: QueryEvent,
  query: string,
  number = '',
  lease: number | null = null,
): PartCall {
  const args = lease === null ? (number ? [number] : []) : [number, String(lease)];
  return redis({ type: 'EVAL', script: event, keys: [query], args });
}

/**
 * Reads the query's state. Like creating a QueryStateMachine object in FlowKit, this registers an
 * unknown query.
 */
export function readState(query: string): PartCall {
  return redis({ type: 'EVAL', script: 'look', keys: [query], args: [] });
}

/** Submits a job. The pool replies at once, even if no thread is free. */
export function submit(query: string, given: Payload = {}): PartCall {
  return { part: 'pool', type: 'submit', payload: { query, given } };
}

export function wasAccepted(_memory: unknown, { value }: Result): boolean {
  return Array.isArray(value) && value[1] === 'accepted';
}

export function parseNumber({ value }: Result): string {
  return String((value as unknown as EventResult)[2] ?? '');
}

export function parseState({ value }: Result): QueryState {
  return (Array.isArray(value) ? value[0] : (value ?? 'known')) as QueryState;
}

export function hasFailed(_memory: unknown, { error }: Result): boolean {
  return error !== '';
}

/**
 * Like a `try` block: each of these states takes the failure paths before its own. Otherwise a
 * failed call would look like a missing key or table.
 */
export function catching<Memory>(
  failures: readonly Path<Memory, Result>[],
  states: Readonly<Record<string, ProgramState<Memory, Result>>>,
): Record<string, ProgramState<Memory, Result>> {
  const guarded = Object.entries(states).map(([name, state]) => {
    const paths = state.on?.result;
    return [name, paths ? { ...state, on: { result: [...failures, ...[paths].flat()] } } : state];
  });
  return Object.fromEntries(guarded);
}
