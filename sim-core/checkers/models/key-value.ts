/**
 * Key-value model with string values. `put` replaces the value, `append` extends it and `get`
 * returns it. A key that was never written holds the empty string.
 */
import { bisect } from '../../base/lists.ts';
import { compareNames } from '../../base/names.ts';
import { getArgument, becomes, hasKind, expectResult } from './model.ts';
import type { Model, ModelCall, OperationModel } from './model.ts';
import { escapeInvisible } from './format-value.ts';
import type { Supply } from './supply.ts';

const MAX_LENGTH = 24;

export const keyValue: Model<string> = {
  name: 'key-value',
  noun: 'key',
  source: 'MIT 6.5840 (6.824), lab 4: Put, Append and Get',
  operations: {
    put: writeOperation('put'),
    append: writeOperation('appended'),
    get: {
      takes: {},
      returns: 'text',
      reads: true,
      past: 'got',
      object: ({ value }) => quoteTail(String(value)),
    },
  },
  initial: '',
  apply(text, call) {
    if (call.name === 'get') return expectResult(call, text, text);
    const value = String(getArgument(call, 'value'));
    return becomes(call.name === 'put' ? value : text + value);
  },
  words: (text) => `holds ${quoteTail(text)}`,
  plain(call) {
    if (call.name === 'put') return { is: 'write', value: getArgument(call, 'value') };
    return call.name === 'get' ? { is: 'read', value: call.value } : null;
  },
  supply: createSupply,
  mergeStates: mergeUnobserved,
  holds: (value): value is string => hasKind('text', value),
};

/**
 * After this many comparisons, the supply allows every result. This bounds long histories' cost.
 */
const MAX_COMPARISONS = 1_000_000;

/** A result must be the initial value or a put value, followed by appended pieces. */
function createSupply(text: string): Supply {
  const prefixes = new StringSet();
  const pieces = new StringSet();
  prefixes.add(text);
  let tried = 0;
  return {
    add(call) {
      if (call.name === 'put') prefixes.add(String(getArgument(call, 'value')));
      if (call.name === 'append') pieces.add(String(getArgument(call, 'value')));
    },
    allows({ name, outcome, value }) {
      if (name !== 'get' || outcome !== 'ok') return true;
      const got = String(value);
      const reached = new Set(prefixes.matchEnds(got, 0));
      // The loop also visits the positions that it adds to the set.
      for (const position of reached) {
        if (position === got.length) return true;
        tried += pieces.lengths.size;
        if (tried > MAX_COMPARISONS) return true;
        for (const end of pieces.matchEnds(got, position)) reached.add(end);
      }
      return false;
    },
  };
}

/** A set of strings to match inside another string. */
class StringSet {
  readonly lengths = new Set<number>();
  private readonly texts = new Set<string>();

  add(text: string): void {
    this.texts.add(text);
    this.lengths.add(text.length);
  }

  /** Returns the end position of each string that occurs at this position. */
  matchEnds(whole: string, position: number): number[] {
    const ends = [...this.lengths].map((length) => position + length);
    return ends.filter((end) => end <= whole.length && this.texts.has(whole.slice(position, end)));
  }
}

/** Merges all states that are not a prefix of any result, because no `get` can observe them. */
function mergeUnobserved(calls: readonly ModelCall[]): (text: string) => string {
  const got = calls.filter(({ name, outcome }) => name === 'get' && outcome === 'ok');
  const seen = [...new Set(got.map(({ value }) => String(value)))].sort(compareNames);
  let other: string | null = null;
  return (text) => (isPrefixOfAny(text, seen) ? text : (other ??= text));
}

/** True if any string has this prefix. Only the first string not smaller than it needs checking. */
function isPrefixOfAny(text: string, sorted: readonly string[]): boolean {
  const first = bisect(sorted.length, (index) => compareNames(sorted[index]!, text) < 0);
  return sorted[first]?.startsWith(text) ?? false;
}

function writeOperation(past: string): OperationModel {
  const object = (call: ModelCall): string => quoteTail(String(getArgument(call, 'value')));
  return { takes: { value: 'text' }, past, object };
}

/** Shows only the end of a long string, because appends change the end. */
function quoteTail(text: string): string {
  const end = escapeInvisible(text.slice(-MAX_LENGTH));
  return text.length > MAX_LENGTH ? `“…${end}”` : `“${end}”`;
}
