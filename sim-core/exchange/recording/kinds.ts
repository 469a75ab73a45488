/**
 * What a value in a recording may be: in words for a refusal, as a test for the reader, and as JSON
 * Schema for other programs. `docs/recording.schema.json` is made of these.
 */
import type { Json } from '../../base/json.ts';
import { isObject } from '../../base/fields.ts';

export interface Kind {
  /** "a whole number", as in “n” should be a whole number. */
  readonly words: string;
  readonly schema: { readonly [keyword: string]: Json };
  is(value: Json): boolean;
}

const LONGEST_NAME = 200;
/** As in links, where nodes are named too. */
const LONGEST_NODE = 64;
const GREATEST = 0xffffffff;

export const ANYTHING: Kind = { words: 'anything', schema: {}, is: () => true };

export const MOMENT = wholeUpTo(Number.MAX_SAFE_INTEGER, 'a whole number of microseconds');
export const COUNT = wholeUpTo(GREATEST, `a whole number from 0 to ${GREATEST}`);

export const TEXT: Kind = { words: 'a text', schema: { type: 'string' }, is: isText };

export const NAME: Kind = {
  words: `a text of at most ${LONGEST_NAME} characters`,
  schema: { type: 'string', maxLength: LONGEST_NAME },
  is: (value) => isText(value) && value.length <= LONGEST_NAME,
};

export const NODE = matching(
  /^[^/]+$/,
  LONGEST_NODE,
  `a name without “/”, of at most ${LONGEST_NODE} characters`,
);

export const PART = matching(
  /^[^\n\r]*$/,
  LONGEST_NAME,
  `a name on one line, of at most ${LONGEST_NAME} characters`,
);

/** A whole number is the same as its digits: 7 is "7". */
export const ID: Kind = {
  words: `a whole number, or a text of at most ${LONGEST_NAME} characters`,
  schema: { anyOf: [{ type: 'integer' }, { type: 'string', maxLength: LONGEST_NAME }] },
  is: (value) => Number.isSafeInteger(value) || NAME.is(value),
};

export const SWITCH: Kind = {
  words: 'true or false',
  schema: { type: 'boolean' },
  is: (value) => typeof value === 'boolean',
};

export const OBJECT: Kind = { words: 'an object', schema: { type: 'object' }, is: isObject };

export const OBJECT_OR_NOTHING: Kind = {
  words: 'an object or null',
  schema: { type: ['object', 'null'] },
  is: (value) => value === null || isObject(value),
};

export const NUMBER_OR_NOTHING: Kind = {
  words: 'a number or null',
  schema: { type: ['number', 'null'] },
  is: (value) => value === null || typeof value === 'number',
};

/** What a part is: a word, or of a chart within which others run an object of words. */
export const STATE: Kind = {
  words: 'a word',
  schema: { type: ['string', 'object', 'null'] },
  is: (value) => value === null || isText(value) || isObject(value),
};

export function oneOf(words: readonly string[]): Kind {
  return {
    words: listed(words.map((word) => `“${word}”`)),
    schema: { enum: words },
    is: (value) => isText(value) && words.includes(value),
  };
}

function listed(words: readonly string[]): string {
  return [words.slice(0, -1).join(', '), ...words.slice(-1)].filter(Boolean).join(' or ');
}

export function listOf(kind: Kind, words: string, most: number | null = null): Kind {
  return {
    words: most === null ? words : `${words}, at most ${most}`,
    schema: { type: 'array', items: kind.schema, ...(most === null ? {} : { maxItems: most }) },
    is: (value) => isList(value) && (most === null || value.length <= most) && value.every(kind.is),
  };
}

function isList(value: Json | undefined): value is readonly Json[] {
  return Array.isArray(value);
}

function isText(value: Json): value is string {
  return typeof value === 'string';
}

function wholeUpTo(most: number, words: string): Kind {
  return {
    words,
    schema: { type: 'integer', minimum: 0, maximum: most },
    is: (value) => Number.isSafeInteger(value) && Number(value) >= 0 && Number(value) <= most,
  };
}

function matching(pattern: RegExp, most: number, words: string): Kind {
  return {
    words,
    schema: { type: 'string', pattern: pattern.source, maxLength: most },
    is: (value) => isText(value) && value.length <= most && pattern.test(value),
  };
}
