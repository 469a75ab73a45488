/**
 * Texts that look alike and differ in their code points, such as the two spellings of `é`. An
 * editor may have changed one of them, or a test may look for that very difference. A history is
 * read as it looks, and the exact reading is weighed as the other side of a guess.
 */
import { mayHaveVariants, toVisible } from '../../../base/text/characters.ts';
import { isObject } from '../../../base/text/fields.ts';
import type { Json } from '../../../base/json.ts';
import { quoted } from '../../../base/text/quoted.ts';
import { groupBy } from '../../../checkers/linearizability/linearizability-parts.ts';
import { isList } from '../../../checkers/models/model.ts';
import type { Guess } from '../checkable.ts';
import type { ImportOptions } from '../source.ts';
import { guessBetween, type Reread } from './guesses.ts';

export interface Spellings {
  /** Shows the spellings of a text, and says where they are. */
  readonly example: string;
  /** Gives the texts in a value, and the names of its fields, their common spelling. */
  unify<Value extends Json>(value: Value): Value;
}

/** The parts of a history that a checker compares. */
export interface Compared {
  readonly values: readonly Json[];
  /** True if the history joins texts, so that one text may be a part of another. */
  readonly hasAppends: boolean;
  /** Names the position of a value, such as "on line 4". */
  locate(index: number): string;
}

/**
 * Returns null if the history is to be read exactly, or if its spellings cannot matter.
 * @param mayVary false if `mayHaveVariants` has ruled out the file's text
 */
export function findSpellings(
  mayVary: boolean,
  { assume = [], initial = null, initialByKey = {} }: ImportOptions,
  list: () => Compared,
): Spellings | null {
  const stated = [initial, initialByKey];
  if (assume.includes('exact-text')) return null;
  if (!mayVary && !mayHaveVariants(JSON.stringify(stated))) return null;
  const { values, hasAppends, locate } = list();
  const places = new Map<string, number>();
  [...values, stated].forEach((value, index) => {
    visitTexts(value, (text) => places.has(text) || places.set(text, index));
  });
  const texts = [...places.keys()];
  const found = (hasAppends ? matchParts(texts) : null) ?? matchWholes(texts);
  if (!found) return null;
  const examples = found.shown.map((text) => {
    const index = places.get(text) ?? 0;
    const place = index < values.length ? locate(index) : 'in the initial value';
    return `${quoted(escapeFrom(text, found.from))} ${place}`;
  });
  return {
    example: `The history has ${examples.join(', and ')}.`,
    // The cast is safe, because a value keeps its shape.
    unify: (value) => mapTexts(value, found.respell) as typeof value,
  };
}

export function guessSpellings(
  spellings: Spellings | null,
  options: ImportOptions,
  reread: Reread,
): Guess[] {
  if (!spellings) return [];
  const detail = `${spellings.example} Use one Unicode spelling throughout.`;
  const choice = { taken: 'visible-text', other: 'exact-text', undermines: 'both' } as const;
  return guessBetween({ ...choice, detail }, options, reread);
}

/** Gives the stated initial values the spelling of the history. */
export function unifyInitial(options: ImportOptions, spellings: Spellings | null): ImportOptions {
  if (!spellings) return options;
  const { initial, initialByKey } = options;
  return {
    ...options,
    ...(initial !== undefined && { initial: spellings.unify(initial) }),
    ...(initialByKey && { initialByKey: spellings.unify(initialByKey) }),
  };
}

interface Match {
  readonly shown: readonly string[];
  /** The offset at which those texts start to differ. */
  readonly from: number;
  respell(text: string): string;
}

/** Only a text with several spellings changes. It takes the one without invisible characters. */
function matchWholes(texts: readonly string[]): Match | null {
  const groups = groupBy(texts, (text) => (mayHaveVariants(text) ? toVisible(text) : text));
  const mixed = [...groups].filter(([, spellings]) => spellings.length > 1);
  const [first, second] = mixed[0]?.[1] ?? [];
  if (first === undefined || second === undefined) return null;
  const common = new Map(
    mixed.flatMap(([visible, spellings]) => spellings.map((text) => [text, visible] as const)),
  );
  const from = findDifference(first, second);
  return { shown: [first, second], from, respell: (text) => common.get(text) ?? text };
}

/** Joined texts are decomposed, because an appended accent does not compose with its letter. */
function matchParts(texts: readonly string[]): Match | null {
  const respell = (text: string): string => toVisible(text).normalize('NFD');
  const loose = texts.find((text) => toVisible(text) !== text || /^\p{M}/u.test(text));
  if (loose === undefined) return null;
  const whole = matchWholes(texts);
  if (whole) return { ...whole, respell };
  const changed = texts.find((text) => respell(text) !== text);
  if (changed === undefined) return null;
  return { shown: [...new Set([changed, loose])], from: 0, respell };
}

function findDifference(a: string, b: string): number {
  let offset = 0;
  while (offset < a.length && a[offset] === b[offset]) offset++;
  return offset;
}

const CONTEXT = 4;

/** Writes the characters outside ASCII as escapes, from a little before an offset. */
function escapeFrom(text: string, offset: number): string {
  const start = Math.max(0, offset - CONTEXT);
  const escaped = text.slice(start, start + 40).replace(/[^ -~]/g, (unit) => {
    return `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`;
  });
  return start > 0 ? `…${escaped}` : escaped;
}

function visitTexts(value: Json, visit: (text: string) => unknown): void {
  if (typeof value === 'string') visit(value);
  else if (isList(value)) for (const item of value) visitTexts(item, visit);
  else if (isObject(value)) visitTexts(Object.entries(value), visit);
}

function mapTexts(value: Json, respell: (text: string) => string): Json {
  if (typeof value === 'string') return respell(value);
  if (isList(value)) return value.map((item) => mapTexts(item, respell));
  if (!isObject(value)) return value;
  const fields = Object.entries(value).map(([name, one]) => [
    respell(name),
    mapTexts(one, respell),
  ]);
  return Object.fromEntries(fields);
}
