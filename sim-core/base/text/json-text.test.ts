import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Json } from '../json.ts';
import { MAX_DEPTH, readJson, readJsonLog } from './json-text.ts';

describe('valid JSON', () => {
  it('parses like JSON.parse', async () => {
    await fc.assert(
      fc.property(anyJson, fc.constantFrom(undefined, 1, '\t'), (value, space) => {
        const text = JSON.stringify(value, null, space);
        expect(read(text)).toEqual(JSON.parse(text));
      }),
      { numRuns: 300 },
    );
  });

  it('agrees with JSON.parse after one character is changed or removed', async () => {
    await fc.assert(
      fc.property(anyJson, fc.nat(), fc.constantFrom(...CHARACTERS), (value, index, character) => {
        const text = JSON.stringify(value);
        const at = index % text.length;
        const changed = text.slice(0, at) + character + text.slice(at + 1);
        const result = readJson(changed);
        if (result.ok && LENIENT_SYNTAX.test(changed)) return;
        if (result.ok) expect(result.value.value).toEqual(tryParse(changed));
        else if (!STRICT_ERRORS.test(result.error)) expect(tryParse(changed)).toBe(undefined);
      }),
      { numRuns: 600 },
    );
  });

  it('may have a field named __proto__', () => {
    const value = read('{"__proto__": {"x": 1}, "constructor": 2}');
    expect(Object.keys(value as object)).toEqual(['__proto__', 'constructor']);
    expect(Object.getPrototypeOf(value)).toBe(Object.prototype);
  });

  it('may contain a lone surrogate', () => {
    expect(read('["\\ud800"]')).toEqual(['\ud800']);
  });

  it.each([MAX_DEPTH, MAX_DEPTH - 1])('may be nested %i deep', (depth) => {
    expect(readJson(nested(depth)).ok).toBe(true);
  });

  it('may have more sibling containers than the depth limit', () => {
    const wide = Array.from({ length: MAX_DEPTH }, () => [[], { a: {} }]);
    expect(read(JSON.stringify(wide))).toEqual(wide);
  });
});

it.each([
  ['a trailing comma', '{"a": [1, 2, ], }', { a: [1, 2] }],
  ['an extra comma between objects', '[{"a": 1},, {"b": 2},,]', [{ a: 1 }, { b: 2 }]],
  ['an extra comma between fields', '{"a": 1,, "b": [2]}', { a: 1, b: [2] }],
  ['comments', '// one, two\n[1, /* , */ 2] // three', [1, 2]],
  [
    'comment syntax inside a string',
    '["// one", "/* two */", "a,]"]',
    ['// one', '/* two */', 'a,]'],
  ],
  ['a byte order mark', '\ufeff[1]', [1]],
  ['CR and CRLF line endings', '[1,\r2,\r\n3]', [1, 2, 3]],
])('accepts %s', (_, text, value) => {
  expect(read(text)).toEqual(value);
});

describe('invalid JSON is rejected with its position', () => {
  it.each([
    ['', 'Line 1, column 1: a value was expected, but the input ends here.'],
    ['{"a": 1,\n "b": }', 'Line 2, column 7: a value was expected.'],
    ['[1, 2', 'Line 1, column 6: “,” or “]” was expected, but the input ends here.'],
    ['[, 1]', 'Line 1, column 2: a value was expected.'],
    ['[1,, 2]', 'Line 1, column 4: a value was expected.'],
    ['{"a" 1}', 'Line 1, column 6: “:” was expected after the field name.'],
    ['{"a": 1 "b": 2}', 'Line 1, column 9: “,” or the end of the list or object was expected.'],
    ['{"a": 1', 'Line 1, column 8: “,” or “}” was expected, but the input ends here.'],
    ['{, "a": 1}', 'Line 1, column 2: a value was expected.'],
    ['{a: 1}', 'Line 1, column 2: “a” should be in double quotes.'],
    ['[1, tru]', 'Line 1, column 5: “tru” should be in double quotes.'],
    ['[constructor]', 'Line 1, column 2: “constructor” should be in double quotes.'],
    ['[@]', 'Line 1, column 2: invalid JSON: names and strings need double quotes.'],
    ["{'a': 1}", /^Line 1, column 2: names and strings need double quotes, not single/],
    ['# one\n[1]', 'Line 1, column 1: comments must start with “//”, not “#”.'],
    ['[NaN]', 'Line 1, column 2: JSON does not support this number: omit it or use null.'],
    ['[1, -Infinity]', /^Line 1, column 5: JSON does not support this number/],
    ['[None]', 'Line 1, column 2: use null instead of None.'],
    ['[True]', 'Line 1, column 2: use true instead of True.'],
    ['[\0]', 'Line 1, column 2: unexpected NUL character: the file may be corrupt.'],
    ['[1] /* one', 'Line 1, column 5: unterminated comment: “*/” is missing.'],
    ['{"a": 1, "a": 2}', 'Line 1, column 10: duplicate field “a”.'],
    ['{}\n{}', `Line 2, column 1: ${TRAILING_CONTENT}`],
    ['01', `Line 1, column 2: ${TRAILING_CONTENT}`],
    ['[1.]', 'Line 1, column 2: a number must end with a digit.'],
    ['["a', 'Line 1, column 2: unterminated string: the closing quote must be on the same line.'],
    [
      '["a\n"]',
      'Line 1, column 2: unterminated string: the closing quote must be on the same line.',
    ],
    ['["a\t"]', 'Line 1, column 2: a string must not contain control characters.'],
    ['["\\x"]', /^Line 1, column 2: invalid escape sequence/],
    ['["\\u12"]', /^Line 1, column 2: invalid escape sequence/],
    ['[1e999]', 'Line 1, column 2: “1e999” is too large for a number: put it in quotes.'],
    ['9007199254740993', /^Line 1, column 1: “9007199254740993” is too large for a number/],
    ['\u00a0[]', /^Line 1, column 1: unexpected no-break space/],
  ])('%j', (text, message) => {
    expect(readJson(text)).toEqual({
      code: 'syntax-error',
      line: expect.any(Number),
      ok: false,
      error: typeof message === 'string' ? message : expect.stringMatching(message),
    });
  });
});

it.each([MAX_DEPTH + 1, 100_000])('rejects nesting %i deep', (depth) => {
  expect(readJson(nested(depth))).toEqual({
    code: 'syntax-error',
    line: 1,
    ok: false,
    error: 'Line 1, column 65: lists and objects can be nested at most 64 deep.',
  });
});

it('reports the first error, however deeply the rest is nested', () => {
  const error = 'Line 1, column 2: a value was expected.';
  expect(readJson('[},'.repeat(100_000))).toEqual({
    code: 'syntax-error',
    line: 1,
    ok: false,
    error,
  });
});

it('reports the line of each event in a log', () => {
  const result = readJsonLog('{\n"other": [\n0],\n"events": [\n{"events": [1]},\n\n 2, 3]}', {
    times: [],
    values: [],
  });
  expect(result.ok && [0, 1, 2].map(result.value.lineOf)).toEqual([5, 7, 7]);
});

const TRAILING_CONTENT =
  'unexpected content after the end: a file must contain one list or object.';

/** Syntax that `readJson` accepts and `JSON.parse` rejects. */
const LENIENT_SYNTAX = /\/[/*]|,\s*[\]},]|^\ufeff/;

/** Errors for texts that `JSON.parse` accepts. */
const STRICT_ERRORS = /duplicate field|too large for a number|nested at most/;

const CHARACTERS = [...'{}[]",:-+.eE019tfn\\u/*\' \t\n\r', '', '//', '/**/', '\ufeff'];

const anyJson = fc.jsonValue({ maxDepth: 4 }) as fc.Arbitrary<Json>;

function read(text: string): Json {
  const result = readJson(text);
  expect(result).toMatchObject({ ok: true });
  return result.ok ? result.value.value : null;
}

function tryParse(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

function nested(depth: number): string {
  return '['.repeat(depth) + ']'.repeat(depth);
}
