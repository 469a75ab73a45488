/**
 * Value types in a recording. Each has a description for error messages, a predicate for the reader
 * and a JSON Schema for other programs. `docs/recording.schema.json` is generated from them.
 */
import type { Json } from '../../base/json.ts';
import { isObject } from '../../base/fields.ts';
import { integerToText } from '../event-file.ts';
import { parseTimestamp, TIMESTAMP_WORDS } from '../timestamp.ts';

export interface Kind {
  /** Description for error messages: "an integer", as in “n” must be an integer. */
  readonly words: string;
  readonly schema: { readonly [keyword: string]: Json };
  readonly alternative?: Alternative;
  is(value: Json): boolean;
}

/** An alternative spelling of a value, such as "7" for 7. */
interface Alternative {
  readonly schema: Kind['schema'];
  /** Converts a value that is written this way. Other values stay unchanged. */
  read(value: Json): Json;
}

const INTEGER_AS_NAME: Alternative = { schema: { type: 'integer' }, read: integerToText };

const QUOTED_NUMBER: Alternative = {
  schema: { type: 'string' },
  read: (value) =>
    isText(value) && parseTimestamp(value)?.isDate === false ? finiteOr(value) : value,
};

const LONGEST_NAME = 200;
const GREATEST = 0xffffffff;

export const ANYTHING: Kind = { words: 'anything', schema: {}, is: () => true };

export const MOMENT: Kind = {
  words: TIMESTAMP_WORDS,
  schema: { type: ['number', 'string'] },
  is: (value) => typeof value === 'number' || parseTimestamp(value) !== null,
};

export const COUNT = wholeUpTo(GREATEST, `an integer from 0 to ${GREATEST}`);

export const TEXT: Kind = {
  words: 'a string',
  schema: { type: 'string' },
  alternative: INTEGER_AS_NAME,
  is: isText,
};

export const NAME: Kind = {
  words: `a string of at most ${LONGEST_NAME} characters`,
  schema: { type: 'string', maxLength: LONGEST_NAME },
  alternative: INTEGER_AS_NAME,
  is: (value) => isText(value) && value.length <= LONGEST_NAME,
};

export const NODE: Kind = {
  words: `a name of 1 to ${LONGEST_NAME} characters`,
  schema: { type: 'string', minLength: 1, maxLength: LONGEST_NAME },
  alternative: INTEGER_AS_NAME,
  is: (value) => value !== '' && NAME.is(value),
};

export const PART = matching(
  /^[^\n\r]*$/,
  LONGEST_NAME,
  `a single-line name of at most ${LONGEST_NAME} characters`,
);

/** An integer id equals its decimal string: 7 is "7". */
export const ID: Kind = {
  words: `an integer, or a string of at most ${LONGEST_NAME} characters`,
  schema: { anyOf: [{ type: 'integer' }, { type: 'string', maxLength: LONGEST_NAME }] },
  is: (value) => Number.isInteger(value) || NAME.is(value),
};

export const SWITCH: Kind = {
  words: 'true or false',
  schema: { type: 'boolean' },
  alternative: {
    schema: { enum: ['true', 'false'] },
    read: (value) => (value === 'true' || value === 'false' ? value === 'true' : value),
  },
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
  alternative: QUOTED_NUMBER,
  is: (value) => value === null || typeof value === 'number',
};

/** A part's state: a string, or an object of strings for nested state machines. */
export const STATE: Kind = {
  words: 'a state name',
  schema: { type: ['string', 'object', 'null'] },
  alternative: INTEGER_AS_NAME,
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
    ...(kind.alternative ? { alternative: listAlternative(kind, kind.alternative) } : {}),
    words: most === null ? words : `${words} (at most ${most})`,
    schema: { type: 'array', items: kind.schema, ...(most === null ? {} : { maxItems: most }) },
    is: (value) => isList(value) && (most === null || value.length <= most) && value.every(kind.is),
  };
}

function listAlternative(kind: Kind, { schema, read }: Alternative): Alternative {
  return {
    schema: { type: 'array', items: { anyOf: [kind.schema, schema] } },
    read: (value) => (isList(value) ? value.map(read) : value),
  };
}

function isList(value: Json | undefined): value is readonly Json[] {
  return Array.isArray(value);
}

function finiteOr(text: string): Json {
  return Number.isFinite(Number(text)) ? Number(text) : text;
}

function isText(value: Json): value is string {
  return typeof value === 'string';
}

function wholeUpTo(most: number, words: string): Kind {
  return {
    words,
    schema: { type: 'integer', minimum: 0, maximum: most },
    alternative: QUOTED_NUMBER,
    is: (value) => Number.isSafeInteger(value) && Number(value) >= 0 && Number(value) <= most,
  };
}

function matching(pattern: RegExp, most: number, words: string): Kind {
  return {
    words,
    schema: { type: 'string', pattern: pattern.source, maxLength: most },
    alternative: INTEGER_AS_NAME,
    is: (value) => isText(value) && value.length <= most && pattern.test(value),
  };
}
