/**
 * Message display. Applies a protocol's display names (`guide.ts`) to a raw payload, which may
 * contain routes, nested objects and hashes.
 *
 *     kvs.commit           { msg, namespace, ops: [{ key: 'car', dirent: { val 'sedan' } }] }
 *     displayed as         { key: 'car', value: 'sedan' }
 */
import { errorName } from '../base/errno.ts';
import { getOwn, isObject, type Fields } from '../base/text/fields.ts';
import { formatTime } from '../base/time.ts';
import { formatTimer } from '../conventions/timer-names.ts';
import type { Json } from '../base/json.ts';
import { isOwnKey } from '../conventions/packed.ts';
import type { TraceEvent } from './event.ts';
import type { Names, DisplayNames } from './guide.ts';

export interface DisplayMessage {
  /** Display name of the message. */
  readonly type: string;
  readonly data: Json;
  /** Summary, if the guide has a template for it: `vote: no`. `data` holds the remaining fields. */
  readonly short?: string;
  /** True for an event of a user's protocol. */
  readonly isLiteral?: boolean;
}

export function toDisplayMessage(
  { type, data }: DisplayMessage,
  words: DisplayNames,
): DisplayMessage {
  const { messages = {}, phase = '' } = words;
  if (isObject(data) && Object.hasOwn(data, phase)) {
    const { [phase]: step, ...others } = data;
    return toDisplayMessage({ type: `${type} ${String(step)}`, data: others }, words);
  }
  const name = getOwn(messages, type) ?? type;
  const template = getOwn(words.says ?? {}, type);
  if (template === undefined || !isObject(data))
    return { type: name, data: toDisplayData(data, words) };
  const used = new Set<string>();
  const short = template.replace(/\{([\w.]+)\}/g, (_, path: string) => {
    const [field = '', ...rest] = path.split('.');
    used.add(field);
    return formatBriefly(rest.reduce(getField, data[field]));
  });
  const others = Object.entries(data).filter(([field]) => !used.has(field));
  return {
    type: name,
    short: short.trim(),
    data: toDisplayData(Object.fromEntries(others), words),
  };
}

function getField(value: Json | undefined, field: string): Json | undefined {
  return isObject(value) ? value[field] : undefined;
}

/** Formats a value briefly: `write 3` for a command, the keys of an object, `yes` or `no`. */
export function formatBriefly(value: Json | undefined): string {
  if (value === undefined || value === null) return '';
  if (typeof value === 'boolean') return value ? 'yes' : 'no';
  if (Array.isArray(value)) return value.map((one) => formatBriefly(one as Json)).join(' ');
  if (!isObject(value)) return String(value);
  const { op, ...others } = value;
  return op === undefined
    ? Object.keys(value).join(', ')
    : formatBriefly([op, ...Object.values(others)]);
}

/**
 * Renames and formats a payload's fields as the guide specifies. Flag fields are moved to the end.
 */
function toDisplayData(data: Json, words: DisplayNames): Json {
  const { of, fields = {}, reads = {}, moments = [], nothing } = words;
  if (!isObject(data)) return data;
  if (of && !of.some((field) => Object.hasOwn(data, field))) return data;
  const read = Object.entries(reads).map(([name, path]) => {
    return [name, valueAt(data, path.split('.'))] as const;
  });
  const others = Object.entries(data).map(([field, held]) => {
    const name = getOwn(fields, field);
    const isMoment = typeof held === 'number' && moments.includes(field);
    const isNullValue = field === 'value' && held === null && nothing !== undefined;
    const value = isNullValue ? nothing : isMoment ? formatTime(held) : held;
    return [name ?? field, name === undefined ? value : simplify(value)] as const;
  });
  const shown = [...read, ...others].filter(([name, held]) => name !== '' && held !== undefined);
  const inOrder = [
    ...shown.filter(([, held]) => !isFlags(held)),
    ...shown.filter(([, held]) => isFlags(held)),
  ];
  return Object.fromEntries(inOrder.filter(([, held]) => held !== '')) as Fields;
}

/**
 * Returns the value at a path. Returns undefined if the path does not exist, and for an `errnum` of
 * 0, which means no error.
 */
function valueAt(value: Json, [step = '', ...rest]: readonly string[]): Json | undefined {
  if (step === '') return simplify(value);
  const [, field = step, which, isOptional] = /^(\w+)(?:\[(\w*)\])?(\??)$/.exec(step) ?? [];
  if (!isObject(value) || !Object.hasOwn(value, field)) return undefined;
  const held = value[field] ?? null;
  if (isOptional && isEmpty(held)) return undefined;
  if (field === 'errnum')
    return typeof held === 'number' && held !== 0 ? errorName(held) : undefined;
  if (which === undefined) return valueAt(held, rest);
  const all = Array.isArray(held) ? held.map((one) => valueAt(one as Json, rest)) : [];
  if (which === 'only') return all.length === 1 ? all[0] : undefined;
  return all.length === 0 ? undefined : all.join(', ');
}

function isEmpty(value: Json): boolean {
  return value === null || (isObject(value) && Object.keys(value).length === 0);
}

/**
 * Simplifies a value for display. A Flux tree object becomes its text or keys, a list becomes one
 * line, and a hash becomes its prefix.
 */
function simplify(value: Json): Json {
  if (value === null) return 'gone';
  if (Array.isArray(value)) {
    const words = value.map((one) => String(simplify(one as Json)));
    return words.join(words.every(isConstant) ? ' ' : ', ');
  }
  if (typeof value === 'string') return shortHash(value);
  if (!isObject(value)) return value;
  const { type, data = null } = value;
  if (type === 'val') return data;
  if (type === 'dir') return Object.keys(isObject(data) ? data : {}).join(', ');
  return type === 'valref' || type === 'dirref' ? simplify(data) : value;
}

/** True for a flag such as `WATCH_FULL`. */
function isConstant(word: string): boolean {
  return /^[A-Z][A-Z_]{2,}$/.test(word);
}

function isFlags(held: Json | undefined): boolean {
  return typeof held === 'string' && held !== '' && held.split(' ').every(isConstant);
}

/** Shortens "hash64-a934f17679047467" to a934, which is enough to compare by eye. */
export function shortHash(text: string): string {
  return /^\w+-([0-9a-f]{4})[0-9a-f]{12,}$/.exec(text)?.[1] ?? text;
}

const DEFAULT_TIMERS: Names = { patience: 'timeout' };

/** Returns the display name of a timer. `name` does not include the part. */
export function displayTimer(name: string, { timers = {} }: DisplayNames = {}): string {
  return getOwn(timers, name) || (getOwn(DEFAULT_TIMERS, name) ?? formatTimer(name));
}

/** Replaces every string in `data` that has a display name. Field names stay unchanged. */
export function displayValues(data: Json, words: DisplayNames = {}): Json {
  if (!words.values) return data;
  if (typeof data === 'string') return getOwn(words.values, data) ?? data;
  if (Array.isArray(data)) return data.map((item) => displayValues(item as Json, words));
  if (!isObject(data)) return data;
  return Object.fromEntries(
    Object.entries(data).map(([field, value]) => [field, displayValues(value, words)]),
  );
}

/** Returns a payload or a context of a user's protocol without the runtime's fields. */
export function toOwnData(data: Json, { fields = {} }: DisplayNames = {}): Json {
  if (!isObject(data)) return data;
  const named = Object.entries(data).map(
    ([key, one]) => [getOwn(fields, key) ?? key, one] as const,
  );
  return Object.fromEntries(named.filter(([key]) => isOwnKey(key)));
}

/** Returns an event's type and data with the guide's display names applied. */
export function displayEvent(
  { kind, type, data }: TraceEvent,
  words: DisplayNames,
): DisplayMessage {
  const isTimer = kind.startsWith('timer');
  if (words.isLiteral)
    return {
      type: isTimer ? formatTimer(type) : type,
      data: toOwnData(data, words),
      isLiteral: true,
    };
  if (isTimer) return { type: displayTimer(type, words), data };
  const shown = { type, data: displayValues(data, words) };
  return kind === 'begin' || kind === 'end' ? shown : toDisplayMessage(shown, words);
}
