/**
 * What a message says to a reader, by the words of its protocol (`guide.ts`). A payload is made for
 * machines: with the way that it took, objects inside objects, hashes.
 *
 *     kvs.commit           { msg, namespace, ops: [{ key: 'car', dirent: { val 'sedan' } }] }
 *     what it says         { key: 'car', value: 'sedan' }
 */
import { errorName } from '../base/errno.ts';
import { isObject, type Fields } from '../base/fields.ts';
import { timeWords } from '../base/time.ts';
import type { Json } from '../base/json.ts';
import type { Names, PlainWords } from './guide.ts';

export interface Said {
  /** What the message is called. */
  readonly type: string;
  readonly data: Json;
  /** What matters of it, where its protocol says that: `vote: no`. `data` has the rest. */
  readonly short?: string;
}

export function saidOf({ type, data }: Said, words: PlainWords): Said {
  const { messages = {}, phase = '' } = words;
  if (isObject(data) && Object.hasOwn(data, phase)) {
    const { [phase]: step, ...others } = data;
    return saidOf({ type: `${type} ${String(step)}`, data: others }, words);
  }
  const name = nameIn(messages, type) ?? type;
  const template = nameIn(words.says ?? {}, type);
  if (template === undefined || !isObject(data)) return { type: name, data: saidIn(data, words) };
  const told = new Set<string>();
  const short = template.replace(/\{([\w.]+)\}/g, (_, path: string) => {
    const [field = '', ...rest] = path.split('.');
    told.add(field);
    return inShort(rest.reduce(fieldOf, data[field]));
  });
  const others = Object.entries(data).filter(([field]) => !told.has(field));
  return { type: name, short: short.trim(), data: saidIn(Object.fromEntries(others), words) };
}

function nameIn(names: Names, name: string): string | undefined {
  return Object.hasOwn(names, name) ? names[name] : undefined;
}

function fieldOf(value: Json | undefined, field: string): Json | undefined {
  return isObject(value) ? value[field] : undefined;
}

/** `write 3` for a command, the names of what a record holds, `yes` or `no`. */
export function inShort(value: Json | undefined): string {
  if (value === undefined || value === null) return '';
  if (typeof value === 'boolean') return value ? 'yes' : 'no';
  if (Array.isArray(value)) return value.map((one) => inShort(one as Json)).join(' ');
  if (!isObject(value)) return String(value);
  const { op, ...others } = value;
  return op === undefined ? Object.keys(value).join(', ') : inShort([op, ...Object.values(others)]);
}

/** The same data, where there is nothing to say otherwise. What it is about stands first. */
function saidIn(data: Json, words: PlainWords): Json {
  const { of, fields = {}, reads = {}, moments = [], nothing } = words;
  if (!isObject(data)) return data;
  if (of && !of.some((field) => Object.hasOwn(data, field))) return data;
  const read = Object.entries(reads).map(([name, path]) => {
    return [name, valueAt(data, path.split('.'))] as const;
  });
  const others = Object.entries(data).map(([field, held]) => {
    const name = nameIn(fields, field);
    const isMoment = typeof held === 'number' && moments.includes(field);
    const isNothing = field === 'value' && held === null && nothing !== undefined;
    const value = isNothing ? nothing : isMoment ? timeWords(held) : held;
    return [name ?? field, name === undefined ? value : plain(value)] as const;
  });
  const said = [...read, ...others].filter(([name, held]) => name !== '' && held !== undefined);
  const inOrder = [
    ...said.filter(([, held]) => !isHow(held)),
    ...said.filter(([, held]) => isHow(held)),
  ];
  return Object.fromEntries(inOrder.filter(([, held]) => held !== '')) as Fields;
}

/** Undefined where the path leads nowhere, and for an `errnum` of 0: no error. */
function valueAt(value: Json, [step = '', ...rest]: readonly string[]): Json | undefined {
  if (step === '') return plain(value);
  const [, field = step, which, isOptional] = /^(\w+)(?:\[(\w*)\])?(\??)$/.exec(step) ?? [];
  if (!isObject(value) || !Object.hasOwn(value, field)) return undefined;
  const held = value[field] ?? null;
  if (isOptional && isNothing(held)) return undefined;
  if (field === 'errnum')
    return typeof held === 'number' && held !== 0 ? errorName(held) : undefined;
  if (which === undefined) return valueAt(held, rest);
  const all = Array.isArray(held) ? held.map((one) => valueAt(one as Json, rest)) : [];
  if (which === 'only') return all.length === 1 ? all[0] : undefined;
  return all.length === 0 ? undefined : all.join(', ');
}

function isNothing(value: Json): boolean {
  return value === null || (isObject(value) && Object.keys(value).length === 0);
}

/** An object of a tree by its text or its names, a list in a line, a hash by its beginning. */
function plain(value: Json): Json {
  if (value === null) return 'gone';
  if (Array.isArray(value)) {
    const words = value.map((one) => String(plain(one as Json)));
    return words.join(words.every(isConstant) ? ' ' : ', ');
  }
  if (typeof value === 'string') return shortHash(value);
  if (!isObject(value)) return value;
  const { type, data = null } = value;
  if (type === 'val') return data;
  if (type === 'dir') return Object.keys(isObject(data) ? data : {}).join(', ');
  return type === 'valref' || type === 'dirref' ? plain(data) : value;
}

/** `WATCH_FULL`: not what a message is about, but how. */
function isConstant(word: string): boolean {
  return /^[A-Z][A-Z_]{2,}$/.test(word);
}

function isHow(held: Json | undefined): boolean {
  return typeof held === 'string' && held !== '' && held.split(' ').every(isConstant);
}

/** "hash64-a934f17679047467" is a934: more than that is not compared by eye. */
export function shortHash(text: string): string {
  return /^\w+-([0-9a-f]{4})[0-9a-f]{12,}$/.exec(text)?.[1] ?? text;
}
