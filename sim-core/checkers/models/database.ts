/**
 * A database as a sequential object. Its one operation, `commit`, carries a transaction's reads and
 * writes as its argument, so they are known even if the outcome of the commit is not.
 */
import { getFields, type Fields } from '../../base/text/fields.ts';
import type { Json } from '../../base/json.ts';
import { formatTyped, formatValue } from './format-value.ts';
import { becomes, getArgument, isEqualJson, isList } from './model.ts';
import type { Model, ModelCall, NextState } from './model.ts';

export interface Access {
  readonly is: 'read' | 'write';
  readonly key: string;
  readonly value: Json;
}

export const database: Model = {
  name: 'database',
  source: 'Papadimitriou, The Serializability of Concurrent Database Updates (1979)',
  operations: {
    commit: {
      takes: { steps: 'list' },
      past: 'committed',
      object: (call) => listAccesses(call).map(describeAccess).join(', ') || 'nothing',
      validate: ({ steps = null }) =>
        isList(steps) && steps.every((step) => toAccess(step) !== null)
          ? null
          : 'Each step should be { read: key, value } or { write: key, value }. Keys are strings.',
    },
  },
  initial: {},
  apply: commit,
  words: (state) => `holds ${formatValue(state)}`,
  supply: () => ({ add: () => undefined, allows: () => true }),
  holds: (value): value is Json => typeof value === 'object' && value !== null && !isList(value),
};

/** A transaction with an unknown outcome may have aborted, so it is possible in every state. */
function commit(state: Json, call: ModelCall): NextState<Json> {
  let rows = getFields(state);
  for (const { is, key, value } of listAccesses(call)) {
    if (is === 'write') rows = { ...rows, [key]: value };
    else if (!isEqualJson(getRow(rows, key), value)) {
      return call.outcome === 'info' ? becomes(state) : null;
    }
  }
  return becomes(rows);
}

/** A key that was never written holds null. */
export function getRow(rows: Fields, key: string): Json {
  return Object.hasOwn(rows, key) ? (rows[key] ?? null) : null;
}

export function listAccesses(call: ModelCall): Access[] {
  const steps = getArgument(call, 'steps');
  return isList(steps) ? steps.flatMap((step) => toAccess(step) ?? []) : [];
}

function toAccess(step: Json): Access | null {
  if (!database.holds(step)) return null;
  const { value, ...rest } = getFields(step);
  const [[is, key] = [], ...others] = Object.entries(rest);
  if (value === undefined || typeof key !== 'string' || others.length > 0) return null;
  return is === 'read' || is === 'write' ? { is, key, value } : null;
}

export function describeAccess({ is, key, value }: Access): string {
  return `${is} ${key} = ${formatTyped(value)}`;
}
