/**
 * Conditional events of MARO's register table. A condition specifies the messages that a handler
 * waits for.
 *
 *     worker:update:60%                                      a unit: source, tag, amount
 *     ("worker:update:2", "master:stop:1", "AND")            all of these
 *     (("a:x:2", "b:x:1", "AND"), "c:x:1", "OR")             the first that is ready
 *
 * The table checks an event when it is registered, but an accepted event may still fail on every
 * message (`register-table.ts`). Rejections and their errors match the original
 * (`maro/communication/registry_table.py`, v0.3).
 */
import type { Json } from '../../../sim-core/base/json.ts';
import { ok, type Result } from '../../../sim-core/base/result.ts';
import { parseAmount, type Amount } from './amount.ts';

/**
 * An event as written in Python. A JSON array stands for a tuple, and `{ list: [...] }` for a list.
 * Typed text that Python could not parse is `{ unreadable: '(a:x:1' }`.
 */
export type EventExpression = Json;

export type Condition = Unit | Group;

export type Unit = Amount & {
  /** The unit's source text, which is also the key of its message queue. */
  readonly unit: string;
  readonly source: string;
  readonly tag: string;
};

type Group = {
  readonly operation: 'AND' | 'OR';
  readonly parts: readonly Condition[];
};

/** A Python exception, by name. An error without a code is a crash, not a deliberate rejection. */
export type TableError = {
  readonly error: string;
  readonly code?: number;
  /** The offending part of the event. */
  readonly about: string;
  readonly why: string;
};

const OPERATIONS: Readonly<Record<string, Group['operation']>> = {
  AND: 'AND',
  '&&': 'AND',
  OR: 'OR',
  '||': 'OR',
};

/** Parses an event as the original does at registration, with the same errors. */
export function parseCondition(event: EventExpression): Result<Condition, TableError> {
  if (typeof event === 'string') return parseUnit(event);
  const { unreadable } = (event ?? {}) as { readonly unreadable?: string };
  if (unreadable !== undefined) return crash('SyntaxError', unreadable, 'cannot be parsed');
  return Array.isArray(event) ? parseGroup(event as readonly Json[]) : reject(event, NOT_AN_EVENT);
}

export function listUnits(condition: Condition): readonly Unit[] {
  return 'unit' in condition ? [condition] : condition.parts.flatMap(listUnits);
}

const NOT_AN_EVENT = 'is neither a string nor a tuple';

function parseGroup(tuple: readonly Json[]): Result<Condition, TableError> {
  const last = tuple.at(-1);
  if (last === undefined) {
    return crash('IndexError', tuple, 'is empty: it must end with an operator');
  }
  const name = typeof last === 'string' && Object.hasOwn(OPERATIONS, last) ? last : '';
  const operation = OPERATIONS[name];
  if (!operation)
    return reject(last, 'is not an operator: a tuple must end with AND, &&, OR or ||');
  const parts: Condition[] = [];
  for (const part of tuple.slice(0, -1)) {
    const parsed = parsePart(part);
    if (!parsed.ok) return parsed;
    parts.push(parsed.value);
  }
  return ok({ operation, parts });
}

/** The original treats every non-tuple element of a tuple as a string and splits it at colons. */
function parsePart(part: Json): Result<Condition, TableError> {
  if (typeof part === 'string' || Array.isArray(part)) return parseCondition(part);
  return crash('AttributeError', part, 'is not a string');
}

function parseUnit(unit: string): Result<Unit, TableError> {
  const [source = '', tag = '', amount = '', ...more] = unit.split(':');
  if (unit.split(':').length < 3 || more.length > 0) {
    return reject(unit, 'does not have three parts, as in source:tag:amount');
  }
  if (amount === '') return crash('IndexError', unit, 'has no amount');
  const parsed = parseAmount(amount);
  if (!parsed) return reject(amount, 'is neither a whole number nor a percentage');
  return ok({ unit, source, tag, ...parsed });
}

function reject(about: Json, why: string): Result<never, TableError> {
  const error = 'ConditionalEventSyntaxError';
  return { ok: false, error: { error, code: 1008, about: formatPython(about), why } };
}

function crash(error: string, about: Json, why: string): Result<never, TableError> {
  return { ok: false, error: { error, about: formatPython(about), why } };
}

/** Formats a value as Python would print it. */
function formatPython(value: Json): string {
  if (typeof value === 'string') return value;
  if (value === null) return 'None';
  if (Array.isArray(value)) {
    return `(${value.map((one: Json) => quote(one)).join(', ')}${value.length === 1 ? ',' : ''})`;
  }
  if (typeof value === 'boolean') return value ? 'True' : 'False';
  if (typeof value !== 'object') return String(value);
  const { list } = value as { readonly list?: readonly Json[] };
  return list ? `[${list.map(quote).join(', ')}]` : JSON.stringify(value);
}

function quote(value: Json): string {
  return typeof value === 'string' ? `"${value}"` : formatPython(value);
}
