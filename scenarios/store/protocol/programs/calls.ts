/** Helpers for programs to call the client library and test its results. */
import type { PartCall } from '../../../../sim-core/kernel/parts/effects.ts';
import type { StoreRequest, StoreResult } from '../nodes/messages.ts';

export function invoke(request: StoreRequest): PartCall {
  return { part: 'store', type: 'invoke', payload: { request } };
}

export function isOk(_context: unknown, { outcome }: StoreResult): boolean {
  return outcome === 'ok';
}

/** True if the call timed out, so it may or may not have been executed. */
export function isUnknown(_context: unknown, { outcome }: StoreResult): boolean {
  return outcome === 'info';
}
