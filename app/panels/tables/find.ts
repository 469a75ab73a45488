/**
 * What the events table is searched for, in one line:
 *
 *     node=S1 kind!=send at>12ms "in quotes" -word concurrent past=42
 *
 * Every term has to be true of an event. A line that is wrong somewhere still searches for the
 * rest of it, and says in sentences what it did not understand.
 */
import { nearest } from '../../../sim-core/base/nearest.ts';
import { quoted } from '../../../sim-core/base/quoted.ts';
import type { Micros } from '../../../sim-core/base/time.ts';
import { EVENT_KINDS } from '../../../sim-core/trace/event.ts';

/** What is compared as a name: whole, in small letters or capitals. */
export const NAMED = ['node', 'kind', 'type', 'peer', 'part', 'why', 'request'] as const;
export type NameField = (typeof NAMED)[number];

/** What is compared as a number; `at` is a time, in microseconds. */
export const COUNTED = ['at', 'event', 'n', 'copy'] as const;
type NumberField = (typeof COUNTED)[number];

/** What an event can be asked for by a comparison. */
export const FIELDS: readonly string[] = [...NAMED, ...COUNTED];

export const SIDES = ['past', 'future', 'concurrent'] as const;
type Side = (typeof SIDES)[number];

export type Comparator = '=' | '!=' | '<' | '<=' | '>' | '>=';

export type Term =
  | { readonly by: 'text'; readonly words: string; readonly not: boolean }
  | {
      readonly by: 'name';
      readonly field: NameField;
      readonly value: string;
      readonly not: boolean;
    }
  | {
      readonly by: 'number';
      readonly field: NumberField;
      readonly is: Comparator;
      readonly value: number;
    }
  /** Of an event, or of the one that is selected. */
  | {
      readonly by: 'cone';
      readonly side: Side;
      readonly of: number | null;
      readonly not: boolean;
    };

export interface Find {
  readonly terms: readonly Term[];
  /** What was not understood, and is not searched for. */
  readonly errors: readonly string[];
}

/** Never throws: every text is searched for as far as it can be understood. */
export function parseFind(text: string): Find {
  const terms: Term[] = [];
  const errors: string[] = [];
  for (const word of wordsOf(text)) {
    const term = termOf(word);
    if (typeof term === 'string') errors.push(term);
    else terms.push(term);
  }
  return { terms, errors };
}

/** A name as it stands behind a `=`: in quotes where it would otherwise fall apart. */
export function written(value: string): string {
  return /^[^\s"]+$/.test(value) ? value : `"${value.replaceAll('"', '')}"`;
}

/** A word of the line, and where it stands. Quotes hold together what has spaces in it. */
export interface Word {
  readonly text: string;
  readonly from: number;
  readonly until: number;
}

export function wordsOf(line: string): readonly Word[] {
  return [...line.matchAll(/(?:[^\s"]|"[^"]*(?:"|$))+/g)].map((match) => {
    return { text: match[0], from: match.index, until: match.index + match[0].length };
  });
}

const WORD = /^(?<minus>-?)(?<name>[a-z]*)(?<is>!=|<=|>=|=|<|>|:)(?<value>.*)$/is;

/** A term, or a sentence about what is wrong with it. */
function termOf({ text }: Word): Term | string {
  const { minus = '', name = '', is = '', value = '' } = WORD.exec(text)?.groups ?? {};
  if (is === '') return textOrSide(text);
  const field = name.toLowerCase();
  const comparison = is === ':' ? '=' : (is as Comparator);
  const given = { is: comparison, value: unquoted(value), not: minus !== '' };
  const [named, counted, side] = [oneOf(NAMED, field), oneOf(COUNTED, field), oneOf(SIDES, field)];
  if (named) return nameTerm(named, given);
  if (counted) return numberTerm(counted, given);
  return side ? sideTerm(side, given) : noField(name);
}

interface Given {
  readonly is: Comparator;
  readonly value: string;
  readonly not: boolean;
}

function textOrSide(text: string): Term | string {
  const not = text.length > 1 && text.startsWith('-');
  const bare = not ? text.slice(1) : text;
  const side = oneOf(SIDES, bare.toLowerCase());
  if (side) return { by: 'cone', side, of: null, not };
  const words = unquoted(bare).toLowerCase();
  return words === '' ? 'There is nothing between these quotes.' : { by: 'text', words, not };
}

function nameTerm(field: NameField, { is, value, not }: Given): Term | string {
  if (is !== '=' && is !== '!=') return `“${field}” is a name: compare it by = or by !=.`;
  if (value === '') return `Which ${field}? Write it behind the ${is}.`;
  const known: readonly string[] = EVENT_KINDS;
  if (field === 'kind' && !known.some((kind) => sameName(kind, value))) {
    return `There is no kind ${quoted(value)}${meant(nearest(value, known))}`;
  }
  return { by: 'name', field, value, not: not !== (is === '!=') };
}

function numberTerm(field: NumberField, { is, value, not }: Given): Term | string {
  const number = field === 'at' ? microsIn(value) : wholeIn(value);
  if (number !== null) return { by: 'number', field, is: not ? OPPOSITE[is] : is, value: number };
  const like = field === 'at' ? 'a time, such as 12ms or 1.5s' : 'compared with a whole number';
  return `“${field}” is ${like}${value === '' ? '.' : `, not ${quoted(value)}.`}`;
}

function sideTerm(side: Side, { is, value, not }: Given): Term | string {
  const of = wholeIn(value);
  const compared = is === '=' || is === '!=';
  if (of === null || !compared) return `Write ${side} alone, or with an event: ${side}=42.`;
  return { by: 'cone', side, of, not: not !== (is === '!=') };
}

const OPPOSITE: Readonly<Record<Comparator, Comparator>> = {
  '=': '!=',
  '!=': '=',
  '<': '>=',
  '>=': '<',
  '>': '<=',
  '<=': '>',
};

function noField(name: string): string {
  if (name === '') return 'A comparison begins with a field, as in node=S1.';
  const close = nearest(name.toLowerCase(), FIELDS);
  const others = `; there are ${FIELDS.join(', ')}.`;
  return `There is no field ${quoted(name)}${close === null ? others : meant(close)}`;
}

function meant(name: string | null): string {
  return name === null ? '.' : `; did you mean ${name}?`;
}

/** Names are told apart by their letters, not by their size. */
export function sameName(a: string, b: string): boolean {
  return a.toLowerCase() === b.toLowerCase();
}

function unquoted(value: string): string {
  return value.replaceAll('"', '');
}

const UNITS: Readonly<Record<string, number>> = { s: 1_000_000, ms: 1000, us: 1, µs: 1, μs: 1 };

/** Without a unit it is milliseconds, as most axes have them. */
function microsIn(value: string): Micros | null {
  const [, figure = '', unit = ''] = /^(\d{1,9}(?:\.\d{1,6})?)\s?([a-zµμ]*)$/i.exec(value) ?? [];
  const scale = UNITS[unit.toLowerCase() || 'ms'];
  return figure === '' || scale === undefined ? null : Math.round(Number(figure) * scale);
}

function wholeIn(value: string): number | null {
  return /^\d{1,9}$/.test(value) ? Number(value) : null;
}

function oneOf<T extends string>(known: readonly T[], name: string): T | undefined {
  return known.find((one) => one === name);
}
