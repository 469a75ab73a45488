/**
 * Query language of the events table:
 *
 *     node=S1 kind!=send at>12ms "in quotes" -word concurrent past=42
 *
 * An event must match every term. Invalid terms produce error messages, and the valid terms still
 * apply.
 */
import { nearest } from '../../../sim-core/base/text/nearest.ts';
import { quoted } from '../../../sim-core/base/text/quoted.ts';
import type { Micros } from '../../../sim-core/base/time.ts';
import { EVENT_KINDS } from '../../../sim-core/trace/event.ts';
import { STEP } from '../../../sim-core/trace/annotations.ts';

/** Fields that are compared as whole names, ignoring case. */
export const NAME_FIELDS = ['node', 'kind', 'type', 'peer', 'part', 'why', 'request'] as const;
export type NameField = (typeof NAME_FIELDS)[number];

/** Fields that are compared as numbers. `at` is a time in microseconds. */
export const NUMBER_FIELDS = ['at', 'event', 'n', 'copy'] as const;
type NumberField = (typeof NUMBER_FIELDS)[number];

/** All fields that support comparison. */
export const FIELDS: readonly string[] = [...NAME_FIELDS, ...NUMBER_FIELDS];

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
  /** Light cone of the given event, or of the selected event if `of` is null. */
  | {
      readonly by: 'cone';
      readonly side: Side;
      readonly of: number | null;
      readonly not: boolean;
    };

export interface Query {
  readonly terms: readonly Term[];
  /** Error messages for the invalid terms, which are ignored. */
  readonly errors: readonly string[];
}

/**
 * Parses the valid terms of a query. Never throws.
 * @param isLogical true if a time is a step number
 */
export function parseQuery(text: string, isLogical = false): Query {
  const terms: Term[] = [];
  const errors: string[] = [];
  for (const word of tokenize(text)) {
    const term = parseTerm(word, isLogical);
    if (typeof term === 'string') errors.push(term);
    else terms.push(term);
  }
  return { terms, errors };
}

/** Formats a value for use after `=`, quoting it if necessary. */
export function quoteValue(value: string): string {
  return /^[^\s"]+$/.test(value) ? value : `"${value.replaceAll('"', '')}"`;
}

/** A token of the query and its position. Quoted text may contain spaces. */
export interface Token {
  readonly text: string;
  readonly from: number;
  readonly until: number;
}

export function tokenize(line: string): readonly Token[] {
  return [...line.matchAll(/(?:[^\s"]|"[^"]*(?:"|$))+/g)].map((match) => {
    return { text: match[0], from: match.index, until: match.index + match[0].length };
  });
}

const WORD = /^(?<minus>-?)(?<name>[a-z]*)(?<is>!=|<=|>=|=|<|>|:)(?<value>.*)$/is;

/** Returns a term, or an error message. */
function parseTerm({ text }: Token, isLogical: boolean): Term | string {
  const { minus = '', name = '', is = '', value = '' } = WORD.exec(text)?.groups ?? {};
  if (is === '') return parseTextOrSide(text);
  const field = name.toLowerCase();
  const comparison = is === ':' ? '=' : (is as Comparator);
  const given = { is: comparison, value: unquote(value), not: minus !== '' };
  const named = oneOf(NAME_FIELDS, field);
  const counted = oneOf(NUMBER_FIELDS, field);
  const side = oneOf(SIDES, field);
  if (named) return parseNameTerm(named, given);
  if (counted) return parseNumberTerm(counted, given, isLogical);
  return side ? parseSideTerm(side, given) : describeUnknownField(name);
}

interface Comparison {
  readonly is: Comparator;
  readonly value: string;
  readonly not: boolean;
}

function parseTextOrSide(text: string): Term | string {
  const not = text.length > 1 && text.startsWith('-');
  const bare = not ? text.slice(1) : text;
  const side = oneOf(SIDES, bare.toLowerCase());
  if (side) return { by: 'cone', side, of: null, not };
  const words = unquote(bare).toLowerCase();
  return words === '' ? 'These quotes are empty.' : { by: 'text', words, not };
}

function parseNameTerm(field: NameField, { is, value, not }: Comparison): Term | string {
  if (is !== '=' && is !== '!=') return `“${field}” is a name. Compare it with = or !=.`;
  if (value === '') return `“${field}” needs a value after ${is}.`;
  const known: readonly string[] = EVENT_KINDS;
  if (field === 'kind' && !known.some((kind) => isSameName(kind, value))) {
    return `Unknown kind ${quoted(value)}${formatSuggestion(nearest(value, known))}`;
  }
  return { by: 'name', field, value, not: not !== (is === '!=') };
}

function parseNumberTerm(
  field: NumberField,
  { is, value, not }: Comparison,
  isLogical: boolean,
): Term | string {
  const isTime = field === 'at' && !isLogical;
  const parsed = isTime ? parseTime(value) : parseInteger(value);
  const number = parsed !== null && field === 'at' && isLogical ? parsed * STEP : parsed;
  if (number !== null) return { by: 'number', field, is: not ? OPPOSITE[is] : is, value: number };
  const expected = isTime ? 'a time such as 12ms or 1.5s' : 'an integer';
  return `“${field}” must be ${expected}${value === '' ? '.' : `, not ${quoted(value)}.`}`;
}

function parseSideTerm(side: Side, { is, value, not }: Comparison): Term | string {
  const of = parseInteger(value);
  const compared = is === '=' || is === '!=';
  if (of === null || !compared)
    return `Use ${side} alone or with an event number, as in ${side}=42.`;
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

function describeUnknownField(name: string): string {
  if (name === '') return 'A comparison starts with a field, as in node=S1.';
  const close = nearest(name.toLowerCase(), FIELDS);
  const others = `. The fields are ${FIELDS.join(', ')}.`;
  return `Unknown field ${quoted(name)}${close === null ? others : formatSuggestion(close)}`;
}

function formatSuggestion(name: string | null): string {
  return name === null ? '.' : `. Did you mean ${name}?`;
}

/** Compares names, ignoring case. */
export function isSameName(a: string, b: string): boolean {
  return a.toLowerCase() === b.toLowerCase();
}

function unquote(value: string): string {
  return value.replaceAll('"', '');
}

const UNITS: Readonly<Record<string, number>> = { s: 1_000_000, ms: 1000, us: 1, µs: 1, μs: 1 };

/** Parses a time. The default unit is milliseconds, as on most axes. */
function parseTime(value: string): Micros | null {
  const [, digits = '', unit = ''] = /^(\d{1,9}(?:\.\d{1,6})?)\s?([a-zµμ]*)$/i.exec(value) ?? [];
  const scale = UNITS[unit.toLowerCase() || 'ms'];
  return digits === '' || scale === undefined ? null : Math.round(Number(digits) * scale);
}

function parseInteger(value: string): number | null {
  return /^\d{1,9}$/.test(value) ? Number(value) : null;
}

function oneOf<T extends string>(known: readonly T[], name: string): T | undefined {
  return known.find((one) => one === name);
}
