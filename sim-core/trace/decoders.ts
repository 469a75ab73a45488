/**
 * Cached readers of a trace's texts, values and details. A growing run only appends to these
 * tables, so its traces can share one set of readers, and decode only what is new.
 */
import type { Json } from '../base/json.ts';
import type { TraceData } from './columns.ts';
import { openDetails, type DetailReader } from './details.ts';
import { openValues } from './open-values.ts';
import { openTexts } from './texts.ts';

export type Tables = Pick<TraceData, 'texts' | 'values' | 'details'>;

export interface Decoders {
  readonly details: DetailReader;
  readonly valueOf: (ref: number) => Json;
}

/** By the table of values. `run/live/growing-tables.ts` fills it. */
export const sharedDecoders = new WeakMap<Tables['values'], Decoders>();

export function openDecoders(tables: Tables): Decoders {
  const shared = sharedDecoders.get(tables.values);
  if (shared) return shared;
  const text = openTexts(tables.texts);
  return { details: openDetails(tables, text), valueOf: openValues(tables, text) };
}
