/**
 * Value types in a recording. Each has a description for error messages, a predicate for the reader
 * and a JSON Schema for other programs. `docs/recording.schema.json` is generated from them.
 */
import type { Json } from '../../../base/json.ts';
import { isObject } from '../../../base/text/fields.ts';
import { integerToText } from '../event-file.ts';
import { parseTimestamp, TIMESTAMP_DESCRIPTION } from '../timestamp.ts';

export interface Kind {
  /** Description for error messages: "an integer", as in “n” must be an integer. */
  readonly words: string;
  readonly schema: { readonly [keyword: string]: Json };
  readonly alternative?: Alternative;
  /** See `lenient`. */
  readonly isLenient?: true;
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
    isText(value) && parseTimestamp(value)?.isDate === false ? parseIfFinite(value) : value,
};

export const MAX_NAME_LENGTH = 200;
const MAX_COUNT = 0xffffffff;

export const ANYTHING: Kind = { words: 'anything', schema: {}, is: () => true };

export const TIMESTAMP: Kind = {
  words: TIMESTAMP_DESCRIPTION,
  schema: { type: ['number', 'string'] },
  is: (value) => typeof value === 'number' || parseTimestamp(value) !== null,
};

export const COUNT = integerUpTo(MAX_COUNT, `an integer from 0 to ${MAX_COUNT}`);

export const TEXT: Kind = {
  words: 'a string',
  schema: { type: 'string' },
  alternative: INTEGER_AS_NAME,
  is: isText,
};

export const NAME: Kind = {
  words: `a string of at most ${MAX_NAME_LENGTH} characters`,
  schema: { type: 'string', maxLength: MAX_NAME_LENGTH },
  alternative: INTEGER_AS_NAME,
  is: (value) => isText(value) && value.length <= MAX_NAME_LENGTH,
};

export const NODE: Kind = {
  words: `a name of 1 to ${MAX_NAME_LENGTH} characters`,
  schema: { type: 'string', minLength: 1, maxLength: MAX_NAME_LENGTH },
  alternative: INTEGER_AS_NAME,
  is: (value) => value !== '' && NAME.is(value),
};

export const PART = matching(
  /^[^\n\r]*$/,
  MAX_NAME_LENGTH,
  `a single-line name of at most ${MAX_NAME_LENGTH} characters`,
);

/** An integer id equals its decimal string: 7 is "7". */
export const ID: Kind = {
  words: `an integer, or a string of at most ${MAX_NAME_LENGTH} characters`,
  schema: { anyOf: [{ type: 'integer' }, { type: 'string', maxLength: MAX_NAME_LENGTH }] },
  is: (value) => Number.isInteger(value) || NAME.is(value),
};

export const BOOLEAN: Kind = {
  words: 'true or false',
  schema: { type: 'boolean' },
  alternative: {
    schema: { enum: ['true', 'false'] },
    read: (value) => (value === 'true' || value === 'false' ? value === 'true' : value),
  },
  is: (value) => typeof value === 'boolean',
};

export const OBJECT: Kind = { words: 'an object', schema: { type: 'object' }, is: isObject };

export const OBJECT_OR_NULL: Kind = {
  words: 'an object or null',
  schema: { type: ['object', 'null'] },
  is: (value) => value === null || isObject(value),
};

export const NUMBER_OR_NULL: Kind = {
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

export const NUMBER: Kind = {
  words: 'a number',
  schema: { type: 'number' },
  is: (value) => typeof value === 'number',
};

/**
 * A field that was added after version 1 was released. An older file may use its name for something
 * else, so an invalid value is reported and ignored, like an unknown field.
 */
export function lenient(kind: Kind): Kind {
  return { ...kind, isLenient: true };
}

export function oneOf(words: readonly string[]): Kind {
  return {
    words: joinWithOr(words.map((word) => `“${word}”`)),
    schema: { enum: words },
    is: (value) => isText(value) && words.includes(value),
  };
}

function joinWithOr(words: readonly string[]): string {
  return [words.slice(0, -1).join(', '), ...words.slice(-1)].filter(Boolean).join(' or ');
}

export function listOf(kind: Kind, words: string, max: number | null = null): Kind {
  return {
    ...(kind.alternative ? { alternative: listAlternative(kind, kind.alternative) } : {}),
    words: max === null ? words : `${words} (at most ${max})`,
    schema: { type: 'array', items: kind.schema, ...(max === null ? {} : { maxItems: max }) },
    is: (value) => isList(value) && (max === null || value.length <= max) && value.every(kind.is),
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

function parseIfFinite(text: string): Json {
  return Number.isFinite(Number(text)) ? Number(text) : text;
}

function isText(value: Json): value is string {
  return typeof value === 'string';
}

function integerUpTo(max: number, words: string): Kind {
  return {
    words,
    schema: { type: 'integer', minimum: 0, maximum: max },
    alternative: QUOTED_NUMBER,
    is: (value) => Number.isSafeInteger(value) && Number(value) >= 0 && Number(value) <= max,
  };
}

function matching(pattern: RegExp, max: number, words: string): Kind {
  return {
    words,
    schema: { type: 'string', pattern: pattern.source, maxLength: max },
    alternative: INTEGER_AS_NAME,
    is: (value) => isText(value) && value.length <= max && pattern.test(value),
  };
}
