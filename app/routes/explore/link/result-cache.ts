/**
 * Cache of Explore's results, so that they survive Back. It holds only what this tab has computed.
 * When it exceeds a limit, it drops the results that were stored first.
 */
import { useEffect, useState, type Dispatch, type SetStateAction } from 'react';
import { onReset } from '../../../ui/page/state.ts';

export interface ResultCache {
  get(key: string): unknown;
  /** Stores nothing if the value alone exceeds the limit. Undefined removes the entry. */
  set(key: string, value: unknown): void;
}

/** @internal */
export function createResultCache(maxBytes: number): ResultCache {
  const entries = new Map<string, { readonly value: unknown; readonly bytes: number }>();
  let total = 0;
  const remove = (key: string): void => {
    total -= entries.get(key)?.bytes ?? 0;
    entries.delete(key);
  };
  onReset(() => entries.forEach((_, key) => remove(key)));
  return {
    get: (key) => entries.get(key)?.value,
    set(key, value) {
      remove(key);
      const bytes = estimateBytes(key) + estimateBytes(value);
      if (value === undefined || bytes > maxBytes) return;
      entries.set(key, { value, bytes });
      total += bytes;
      for (const oldest of entries.keys()) {
        if (total <= maxBytes) break;
        remove(oldest);
      }
    },
  };
}

const MAX_BYTES = 32 * 1024 * 1024;

export const results: ResultCache = createResultCache(MAX_BYTES);

/**
 * Like `useState`, but starts with the last state that had this key.
 * @param key names the kind of result and all of its inputs; it must not change while mounted
 */
export function useCachedState<State>(
  key: string,
  initial: State,
): readonly [State, Dispatch<SetStateAction<State>>] {
  // The cast is safe because the key names the kind of result.
  const [state, setState] = useState(() => (results.get(key) as State | undefined) ?? initial);
  useEffect(() => results.set(key, state), [key, state]);
  return [state, setState];
}

const BYTES_PER_VALUE = 16;

/** Estimates the memory of plain data. An object that occurs twice counts twice. */
function estimateBytes(value: unknown): number {
  if (typeof value === 'string') return BYTES_PER_VALUE + 2 * value.length;
  if (typeof value !== 'object' || value === null) return BYTES_PER_VALUE;
  if (ArrayBuffer.isView(value)) return BYTES_PER_VALUE + value.byteLength;
  let bytes = BYTES_PER_VALUE;
  const items = value instanceof Map || value instanceof Set ? value : Object.values(value);
  for (const item of items) bytes += estimateBytes(item);
  return bytes;
}
