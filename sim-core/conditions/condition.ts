/**
 * Conditional events, as MARO's register table has them: which messages a handler waits for.
 *
 *     worker:update:60%                                      a unit: source, tag, amount
 *     ("worker:update:2", "master:stop:1", "AND")            all of these
 *     (("a:x:2", "b:x:1", "AND"), "c:x:1", "OR")             the first that is ready
 *
 * An event is refused when it is registered, or accepted: then it may still fail at each message
 * (`register-table.ts`). What is refused, and by which error, is as in the original
 * (`maro/communication/registry_table.py`, v0.3).
 */
import type { Json } from '../base/json.ts';
import { ok, type Result } from '../base/result.ts';
import { amountIn, type Amount } from './amount.ts';

/**
 * A list of JSON is a tuple here; a list of Python is `{ list: [...] }`. What a person typed and
 * Python could not read is `{ unreadable: '(a:x:1' }`.
 */
export type EventWritten = Json;

export type Condition = Unit | Group;

export type Unit = Amount & {
  /** As it is written. Messages wait under this text. */
  readonly unit: string;
  readonly source: string;
  readonly tag: string;
};

type Group = {
  readonly operation: 'AND' | 'OR';
  readonly parts: readonly Condition[];
};

/** By its name in Python; one without a code is an accident and no refusal. */
export type TableError = {
  readonly error: string;
  readonly code?: number;
  /** What is wrong: a part of what was written. */
  readonly about: string;
  readonly why: string;
};

const OPERATIONS: Readonly<Record<string, Group['operation']>> = {
  AND: 'AND',
  '&&': 'AND',
  OR: 'OR',
  '||': 'OR',
};

/** Reads an event as the original does when it is registered, and fails as it does. */
export function conditionOf(event: EventWritten): Result<Condition, TableError> {
  if (typeof event === 'string') return unitOf(event);
  const { unreadable } = (event ?? {}) as { readonly unreadable?: string };
  if (unreadable !== undefined) return crashed('SyntaxError', unreadable, 'cannot be read');
  return Array.isArray(event) ? groupOf(event as readonly Json[]) : refused(event, NO_EVENT);
}

export function unitsOf(condition: Condition): readonly Unit[] {
  return 'unit' in condition ? [condition] : condition.parts.flatMap(unitsOf);
}

const NO_EVENT = 'is neither a text nor a tuple';

function groupOf(tuple: readonly Json[]): Result<Condition, TableError> {
  const last = tuple.at(-1);
  if (last === undefined) {
    return crashed('IndexError', tuple, 'is empty: it has no operation at its end');
  }
  const name = typeof last === 'string' && Object.hasOwn(OPERATIONS, last) ? last : '';
  const operation = OPERATIONS[name];
  if (!operation) return refused(last, 'is no operation: AND, &&, OR or || ends a tuple');
  const parts: Condition[] = [];
  for (const part of tuple.slice(0, -1)) {
    const made = partOf(part);
    if (!made.ok) return made;
    parts.push(made.value);
  }
  return ok({ operation, parts });
}

/** Within a tuple the original takes all that is no tuple for a text, and cuts it at its colons. */
function partOf(part: Json): Result<Condition, TableError> {
  if (typeof part === 'string' || Array.isArray(part)) return conditionOf(part);
  return crashed('AttributeError', part, 'is no text');
}

function unitOf(unit: string): Result<Unit, TableError> {
  const [source = '', tag = '', amount = '', ...more] = unit.split(':');
  if (unit.split(':').length < 3 || more.length > 0) {
    return refused(unit, 'does not have three parts, as in source:tag:amount');
  }
  if (amount === '') return crashed('IndexError', unit, 'has no amount');
  const read = amountIn(amount);
  if (!read) return refused(amount, 'is neither a whole number nor a percentage');
  return ok({ unit, source, tag, ...read });
}

function refused(about: Json, why: string): Result<never, TableError> {
  const error = 'ConditionalEventSyntaxError';
  return { ok: false, error: { error, code: 1008, about: said(about), why } };
}

function crashed(error: string, about: Json, why: string): Result<never, TableError> {
  return { ok: false, error: { error, about: said(about), why } };
}

/** As Python would print it. */
function said(value: Json): string {
  if (typeof value === 'string') return value;
  if (value === null) return 'None';
  if (Array.isArray(value)) {
    return `(${value.map((one: Json) => quoted(one)).join(', ')}${value.length === 1 ? ',' : ''})`;
  }
  if (typeof value === 'boolean') return value ? 'True' : 'False';
  if (typeof value !== 'object') return String(value);
  const { list } = value as { readonly list?: readonly Json[] };
  return list ? `[${list.map(quoted).join(', ')}]` : JSON.stringify(value);
}

function quoted(value: Json): string {
  return typeof value === 'string' ? `"${value}"` : said(value);
}
