/**
 * Link fields of Explore's sections, such as `check.crashes=1`. They say which computation to make
 * and how far, and never hold its result. Changing one replaces the current history entry.
 */
import { useStore } from 'zustand';
import { getOwn } from '../../../../sim-core/base/text/fields.ts';
import { suggest } from '../../../../sim-core/base/text/nearest.ts';
import { quoted } from '../../../../sim-core/base/text/quoted.ts';
import type { ExploreSection } from '../../../../sim-core/spec/link-fields.ts';
import { current } from '../../../session/current.ts';

export interface Field<Value> {
  /** Completes "should be …". */
  readonly expected: string;
  /** Returns undefined for an invalid text. */
  read(text: string): Value | undefined;
}

export type Fields = { readonly [name: string]: Field<number | string> };

/** The value of each field that the link sets validly. */
export type FieldValues<Known extends Fields> = {
  readonly [Name in keyof Known]?: Known[Name] extends Field<infer Value> ? Value : never;
};

export interface ParsedFields<Known extends Fields> {
  readonly values: FieldValues<Known>;
  /** One message for each unknown field or invalid value. */
  readonly errors: readonly string[];
}

/** Null or undefined removes a field. */
export type FieldChanges<Known extends Fields = Fields> = {
  readonly [Name in keyof Known]?: number | string | null | undefined;
};

export interface LinkFields<Known extends Fields> extends ParsedFields<Known> {
  /** Changes the named fields, keeps the other valid ones, and drops the invalid ones. */
  readonly update: (changes: FieldChanges<Known>) => void;
}

export function useLinkFields<Known extends Fields>(
  section: ExploreSection,
  known: Known,
): LinkFields<Known> {
  const texts = useStore(current, (state) => state.exploreFields);
  return {
    ...parseFields(texts, section, known),
    update(changes) {
      const { values } = parseFields(current.getState().exploreFields, section, known);
      replaceFields(section, { ...values, ...changes });
    },
  };
}

/** Replaces all fields of a section. */
export function replaceFields(section: ExploreSection, values: FieldChanges): void {
  const others = Object.entries(current.getState().exploreFields).filter(([name]) => {
    return !name.startsWith(`${section}.`);
  });
  const own = Object.entries(values).flatMap(([name, value]) => {
    if (value === null || value === undefined) return [];
    return [[`${section}.${name}`, value === Infinity ? ANY : String(value)]];
  });
  current.setState({ exploreFields: Object.fromEntries([...others, ...own]) });
}

export function parseFields<Known extends Fields>(
  texts: { readonly [name: string]: string },
  section: ExploreSection,
  known: Known,
): ParsedFields<Known> {
  const prefix = `${section}.`;
  const values: Record<string, number | string> = {};
  const errors: string[] = [];
  for (const [written, text] of Object.entries(texts)) {
    if (!written.startsWith(prefix)) continue;
    const name = written.slice(prefix.length);
    const field = getOwn(known, name);
    const value = field?.read(text);
    if (value !== undefined) values[name] = value;
    else if (field) {
      errors.push(
        `The link’s ${quoted(written)} should be ${field.expected}, not ${quoted(text)}.`,
      );
    } else {
      const names = Object.keys(known).map((one) => prefix + one);
      errors.push(`The link has the unknown field ${quoted(written)}. ${suggest(written, names)}`);
    }
  }
  // The cast is safe because each value comes from the reader of its own field.
  return { values: values as FieldValues<Known>, errors };
}

const ANY = 'any';

/** @param allowsAny true if the value may be `any`, which is read as Infinity */
export function wholeNumber(min: number, max: number, allowsAny = false): Field<number> {
  return {
    expected: `a whole number from ${min} to ${max}${allowsAny ? ` or “${ANY}”` : ''}`,
    read(text) {
      if (allowsAny && text === ANY) return Infinity;
      const number = /^\d+$/.test(text) ? Number(text) : NaN;
      return min <= number && number <= max ? number : undefined;
    },
  };
}

export function oneOf<Word extends string>(...words: readonly Word[]): Field<Word> {
  return {
    expected: words.map((word) => `“${word}”`).join(' or '),
    read: (text) => words.find((word) => word === text),
  };
}

/** The largest amount of work that a link can name. */
export const MAX_WORK = 1_000_000_000_000;

/** The step of a counterexample whose frame is shown, or 0 for the overview. */
export const STEP_FIELD = wholeNumber(0, MAX_WORK);
