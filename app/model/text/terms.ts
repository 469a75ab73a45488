/** Glossary terms and their occurrences in a text. */
import type { Names } from '../../../sim-core/trace/guide.ts';

/** A term and its definition. */
export type Term = readonly [name: string, about: string];

/**
 * Returns the terms in a text, in guide order. The term `rank` matches "rank0", and `lwj` matches
 * "lwj.7.state".
 */
export function findTerms(text: string, terms: Names = {}): readonly Term[] {
  return Object.entries(terms).filter(([name]) => createPattern(name).test(text));
}

/** Returns, for each text, the terms that no earlier text contains. */
export function findNewTerms(texts: readonly string[], terms: Names = {}): readonly Names[] {
  return texts.map((text, index) => {
    const before = texts.slice(0, index).join('\n');
    const fresh = findTerms(text, terms).filter(([name]) => !createPattern(name).test(before));
    return Object.fromEntries(fresh);
  });
}

/** Splits a text into the part before a term, the term and the rest. Null if the term is absent. */
export function splitAtTerm(text: string, name: string): readonly [string, string, string] | null {
  const { index, 0: found = '' } = createPattern(name).exec(text) ?? {};
  if (index === undefined) return null;
  return [text.slice(0, index), found, text.slice(index + found.length)];
}

function createPattern(name: string): RegExp {
  return new RegExp(`(?<![\\w-])${name}\\d*(?![\\w-])`);
}
