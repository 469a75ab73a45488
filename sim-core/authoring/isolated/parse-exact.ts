/**
 * Validates the exact values in a sandbox's reply. Other code reads them in place of the packed
 * values, so one that differed could carry data past the diagram and an assignment's rules.
 */
import { getFields, isObject, type Fields } from '../../base/fields.ts';
import { canonical, type Json } from '../../base/json.ts';
import { compareNames } from '../../base/names.ts';
import { CLASS, dropSubclasses, escapeKey, isOwnKey } from '../../base/packed.ts';
import { ITEMS, LITERAL, MAP, SET } from '../../base/packed.ts';
import type { Effect } from '../../kernel/effects.ts';
import type { RoleDeclaration } from '../program/declaration.ts';
import { EXACT_FIELD, isExactObject, type ExactObject } from '../program/fidelity.ts';
import { toBody } from '../program/payload.ts';
import { GHOST_FIELD, type StepReply } from '../program/program.ts';

export function findExactProblem(
  role: RoleDeclaration,
  { changes, effects }: StepReply,
  { context }: { readonly context: Fields },
): string | null {
  const state = { ...(role.machine ? {} : role.state), ...context, ...changes };
  const ghost = getFields(changes?.[GHOST_FIELD] ?? null);
  const isValid =
    (changes === null || hasTrueFields(state, state, null)) &&
    hasTrueFields(ghost, state, role.durable) &&
    effects.every((effect) => isTrueEffect(effect, role));
  return isValid ? null : 'an exact value differs from its packed value';
}

/** @param durable the only fields that may have a value, or null for a context */
function hasTrueFields(owner: Fields, state: Fields, durable: readonly string[] | null): boolean {
  const given = owner[EXACT_FIELD];
  if (given === undefined) return true;
  if (!isObject(given)) return false;
  const reader = new ExactReader(durable === null);
  return Object.entries(given).every(([field, exact]) => {
    if (durable && !durable.includes(field)) return false;
    const packed = state[field];
    return !isOwnKey(field) || packed === undefined || isSame(reader.read(exact), packed);
  });
}

function isTrueEffect({ type, params }: Effect, { durable }: RoleDeclaration): boolean {
  switch (type) {
    case 'send':
    case 'reply':
      return [params].flat().every(({ payload = {} }) => isCopy(payload, toBody(payload)));
    case 'persist':
      return !params || hasTrueFields(params, params, durable);
    case 'begin':
      return isCopy(params, { ...params.args, key: params.key }, toOperand);
    case 'end':
      return isCopy(params, params.value ?? null, dropSubclasses);
    case 'fact':
      return params.every((fact) => fact.fact !== 'marked' || isCopy(fact, fact.data));
    default:
      return true;
  }
}

/** Arguments without a key have an empty one. */
function toOperand(args: Json): Json {
  return dropSubclasses({ key: '', ...getFields(args) });
}

function isCopy(
  owner: { readonly $exact?: Json },
  packed: Json,
  map = (one: Json) => one,
): boolean {
  if (owner.$exact === undefined) return true;
  const read = new ExactReader(false).read(owner.$exact);
  return read !== undefined && isSame(map(read), map(packed));
}

function isSame(read: Json | undefined, packed: Json): boolean {
  return read !== undefined && canonical(normalize(read)) === canonical(normalize(packed));
}

/** Sorts the members of collections, and omits what an instance's exact value does not list. */
function normalize(value: Json): Json {
  if (typeof value !== 'object' || value === null) return value;
  if (!isObject(value)) return value.map(normalize);
  if (value[LITERAL] === 'empty') return UNDEFINED;
  const entries = Object.entries(value).flatMap(([key, part]): [string, Json][] => {
    if (!Array.isArray(part) || ![SET, MAP, ITEMS].includes(key)) return [[key, normalize(part)]];
    const items = part.map((item) => canonical(normalize(item)));
    if (items.length === 0 && CLASS in value) return [];
    return [[key, key === ITEMS ? part.map(normalize) : items.sort(compareNames)]];
  });
  return Object.fromEntries(entries);
}

const UNDEFINED = { [LITERAL]: 'undefined' };
const MAX_LENGTH = 100_000;

/** Turns exact values that share their ids into packed ones, apart from the order. */
class ExactReader {
  private readonly texts = new Map<number, string>();
  private readonly isState: boolean;
  private isValid = true;

  constructor(isState: boolean) {
    this.isState = isState;
  }

  /** Returns undefined if the value is malformed. */
  read(exact: Json): Json | undefined {
    const packed = this.toPacked(exact);
    return this.isValid ? packed : undefined;
  }

  private toPacked(exact: Json): Json {
    if (isObject(exact)) return 'negativeZero' in exact ? 0 : (exact['value'] ?? UNDEFINED);
    if (!isExactObject(exact)) return exact;
    const [, status, id] = exact;
    const text = id === 0 ? '' : JSON.stringify(exact);
    this.isValid &&= exact.length % 2 === 1 && Number.isInteger(id);
    this.isValid &&= (this.isState || status === 0) && (this.texts.get(id) ?? text) === text;
    this.texts.set(id, text);
    return this.toObject(exact);
  }

  private toObject([empty, , , ...items]: ExactObject): Json {
    const parts = items.map((item) => this.toPacked(item));
    const entries = parts.flatMap((key, at): [Json, Json][] =>
      at % 2 === 0 ? [[key, parts[at + 1] ?? null]] : [],
    );
    if (Array.isArray(empty)) return this.toList(entries);
    const kind = getFields(empty);
    const id = kind[CLASS];
    if (id !== undefined) return toInstance(id, entries);
    if (SET in kind) return { [SET]: entries.map(([member]) => member) };
    if (MAP in kind) return { [MAP]: entries };
    const fields = entries.filter(([, item]) => item !== UNDEFINED);
    return Object.fromEntries(fields.map(([key, item]) => [escapeKey(String(key)), item]));
  }

  private toList(entries: readonly [Json, Json][]): Json {
    const list: Json[] = [];
    for (const [key, item] of entries) {
      const length = key === 'length' ? item : typeof key === 'number' && key + 1;
      if (
        typeof length === 'number' &&
        Number.isInteger(length) &&
        length >= list.length &&
        length <= MAX_LENGTH
      ) {
        while (list.length < length) list.push(UNDEFINED);
        if (key !== 'length') list[length - 1] = item;
      } else this.isValid = false;
    }
    return list;
  }
}

function toInstance(id: Json, entries: readonly [Json, Json][]): Json {
  const list = (tag: string): Json[] =>
    entries.filter(([key]) => key === tag).map(([, one]) => one);
  const flat = list(MAP);
  return {
    ...Object.fromEntries(entries),
    [CLASS]: id,
    [SET]: list(SET),
    [MAP]: flat.flatMap((key, at) => (at % 2 === 0 ? [[key, flat[at + 1] ?? null]] : [])),
    [ITEMS]: list(ITEMS),
  };
}
