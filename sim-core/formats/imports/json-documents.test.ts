import { describe, expect, it } from 'vitest';
import { readJsonDocuments, type JsonDocuments } from './json-documents.ts';

function read(text: string, field?: string): JsonDocuments {
  const result = readJsonDocuments({ name: 'a.json', text }, field);
  if (!result.ok) throw new Error(result.error);
  return result.value;
}

describe('readJsonDocuments', () => {
  it.each([
    ['a list', '[{"a":1},\n{"a":"}\\\\"}]'],
    ['a list of lists', '[[{"a":1}],\n[{"a":"}\\\\"}]]'],
    ['JSON Lines', '{"a":1}\r\n{"a":"}\\\\"}\r\n'],
    ['concatenated values', '{"a":\n1}{"a":"}\\\\"}'],
  ])('reads the entries of %s with their lines', (_, text) => {
    const { entries, cut } = read(text);
    expect(entries).toEqual([
      { value: { a: 1 }, line: 1 },
      { value: { a: '}\\' }, line: 2 },
    ]);
    expect(cut).toBeUndefined();
  });

  it('takes the entries from the lists with a given name', () => {
    const { entries, outlines } = read('{"x":[{"a":1}],"spans":[\n{"spans":[{}]}]}', 'spans');
    expect(entries).toEqual([{ value: { spans: [{}] }, line: 2 }]);
    expect(outlines).toEqual([{ x: [{ a: 1 }], spans: [{ entry: 0 }] }]);
  });

  it('keeps every digit of a long integer', () => {
    const { entries } = read(
      '{"a":1700000000000000001,"b":1700000000000001,"c":0.12345678901234567}',
    );
    const value = { a: '1700000000000000001', b: 1700000000000001, c: 0.12345678901234566 };
    expect(entries[0]?.value).toEqual(value);
  });

  it('keeps exactly the whole entries, wherever the file is cut', () => {
    const spans = ['{"a":[true,{"b":-1.5e3}]}', '{"c":"x\\"]\\u00e9"}', '{"d":null}'];
    const [a, b, c] = spans;
    const text = `{"r":{"s":1},"spans":[${a},\n${b}]}\n{"spans":[${c}],"e":{}}`;
    for (let length = 1; length < text.length; length++) {
      const start = text.slice(0, length);
      const { entries, outlines, cut } = read(start, 'spans');
      const whole = spans.filter((span) => start.includes(span));
      expect(entries.map(({ value }) => value)).toEqual(whole.map((span) => JSON.parse(span)));
      expect(JSON.stringify(outlines).split('entry').length - 1).toBe(whole.length);
      expect(cut === undefined).toBe(/"\}\]\}\n?$/.test(start));
    }
  });

  it.each([
    ['{"a":1}\n{"a":1 "b":2}', 'line 2, column 8'],
    ['{"a":1}\n{"a":"cut\n{"a":3}', 'line 2, column 6: this string has no closing quote'],
    ['{"a":1,\n{"a":2}\n{"a":3}', 'line 2, column 1'],
    ['[{"a":1}\n{"a":2}]', 'line 2, column 1'],
    ['{"a":1}\nINFO done', 'line 2, column 1: “INFO done” is not valid JSON'],
    ['[{"a":[1}]]', 'line 1, column 9'],
    [`\n${'['.repeat(100_000)}`, 'line 2, column 65: JSON can be nested at most 64 deep'],
  ])('names the place of error %#', (text, message) => {
    expect(() => read(text)).toThrow(message);
  });
});
