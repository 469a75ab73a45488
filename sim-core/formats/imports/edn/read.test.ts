import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { MAX_DEPTH } from '../../../base/text/json-text.ts';
import type { Json } from '../../../base/json.ts';
import { readEdn, readEdnPrefix, type EdnEntries } from './read.ts';

describe('values', () => {
  it.each<[string, Json]>([
    ['[nil true false :valid? :a/b sym]', [null, true, false, 'valid?', 'a/b', 'sym']],
    ['[+1 -2 3N 1.5 1.5M 2e3 -0]', [1, -2, 3, 1.5, 1.5, 2000, 0]],
    ['[9007199254740992 9007199254740993N]', ['9007199254740992', '9007199254740993']],
    ['[1/3 1e999 0.12345678901234567890M]', ['1/3', '1e999', '0.12345678901234567890']],
    ['{:a ##Inf :b ##NaN}', { a: '##Inf', b: '##NaN' }],
    [String.raw`[\a \newline \] \u00e9\b]`, ['a', '\n', ']', 'é', 'b']],
    [String.raw`["a\"\\" "\u0041\t" #"\d\"+"]`, ['a"\\', 'A\t', String.raw`\d\"+`]],
    ['[1 #_ 2 #_ #_ [3] {:a 4} 5 ^:meta x]', [1, 5, 'x']],
    ['#a.b.Op{:at #inst "2020" :o #object[T 0x1f "t"]}', { at: '2020', o: ['T', '0x1f', 't'] }],
    ['[#<Timeout read: (no reply)> 1]', ['#<Timeout read: (no reply)>', 1]],
    ['{1 :a [1 2] :b nil :c "d" (4)}', { 1: 'a', '[1,2]': 'b', null: 'c', d: [4] }],
    ['#{10 :b 9 :a}', [9, 10, 'a', 'b']],
  ])('reads %s', (text, value) => {
    expect(readEdnPrefix(`${text} rest`)).toEqual({ value, rest: ' rest' });
  });

  it('tells thousands of similar keywords and strings apart, whatever their length', () => {
    const words = Array.from({ length: 3000 }, (_, n) => `${'key-name'.slice(0, n % 9)}${n >> 3}`);
    const text = words.map((word) => `:${word} "${word}"`).join(' ');
    expect(readEdnPrefix(`[${text}]`)?.value).toEqual(words.flatMap((word) => [word, word]));
  });

  it('keeps __proto__ as an ordinary key', () => {
    const [map] = read('{:__proto__ {:type :ok}}').values;
    expect(JSON.stringify(map)).toBe('{"__proto__":{"type":"ok"}}');
  });

  it('does not inflate maps that are keys of maps', () => {
    const text = `${'{'.repeat(20)}"\\n"${' 1}'.repeat(20)}`;
    expect(JSON.stringify(read(text).values).length).toBeLessThan(2 * text.length);
  });

  it('gives the line of each entry', () => {
    const { lines } = read('; one\r\n({:a "x\ny"}\n ; {:b\n {:b\n 2} #_\n{} {:c 3})\n{}');
    expect(lines).toEqual([2, 5, 7, 8]);
  });
});

describe('errors', () => {
  it.each([
    ['[{:a\n1]}', 'Line 2: the “{” of line 1 needs “}” before “]”.'],
    ['{}\n}', 'Line 2: “}” has no opening bracket.'],
    ['[1 #_]', 'Line 1: the “#_” of line 1 needs a value'],
    ['{}\n{:a 1\n:b}', 'Line 2: a map has a key without a value.'],
    ['{:a 1}\n{:a 2\n{:a 3}\n', 'Line 2: this entry does not end.'],
    ['[{:a 1}\n {:a "2}\n {:a 3}]', 'Line 2: this entry does not end.'],
    ['['.repeat(100_000), `Line 1: values are nested more than ${MAX_DEPTH} deep`],
  ])('names the line of error %#', (text, error) => {
    expect(readEdn(text)).toEqual({
      code: 'syntax-error',
      line: expect.any(Number),
      ok: false,
      error: expect.stringContaining(error),
    });
  });
});

describe('properties', () => {
  it('reads back what was printed', async () => {
    await fc.assert(
      fc.property(anyFile, ({ text, values }) => {
        expect(read(text)).toMatchObject({ values, isCut: false });
      }),
    );
  });

  it('keeps exactly the whole entries of every prefix', async () => {
    await fc.assert(
      fc.property(anyFile, ({ text, values, spans }) => {
        // In a cut entry, a map that starts a line looks like the next entry, which is an error.
        fc.pre(spans.every(({ start, end }) => !text.slice(start, end).includes('\n{:')));
        for (let length = 0; length < text.length; length++) {
          const entries = read(text.slice(0, length));
          const whole = values.filter((_, index) => spans[index]!.end <= length);
          expect(JSON.stringify(entries.values)).toBe(JSON.stringify(whole));
          const isInside = spans.some(({ start, end }) => start < length && length < end);
          if (isInside) expect(entries.isCut).toBe(true);
        }
      }),
      { numRuns: 25 },
    );
  });

  it('reads any text, or names one of its lines', async () => {
    const piece = fc.constantFrom(...'{}[]()#_^"\\;:,<>\n\u2028 a1', '#{', '##', '\ud800');
    await fc.assert(
      fc.property(fc.string({ unit: piece, maxLength: 30 }), (text) => {
        const result = readEdn(text);
        const lines = result.ok ? result.value.lines : [Number(/\d+/.exec(result.error))];
        expect(lines.filter((line) => !(line >= 1 && line <= text.split('\n').length))).toEqual([]);
      }),
      { numRuns: 500 },
    );
  });
});

function read(text: string): EdnEntries {
  const result = readEdn(text);
  if (!result.ok) throw new Error(result.error);
  return result.value;
}

/** A value and one way to print it. */
interface Printed {
  readonly value: Json;
  readonly text: string;
}

const anyGap = fc.constantFrom(' ', ', ', '\t', ' ; a "comment" ]\n', ' #_ [1 "}"] ');
const anyName = fc.stringMatching(/^[a-z][a-z?-]{0,5}$/);
const anyAtom = fc.oneof(
  fc.constantFrom<Printed>({ value: null, text: 'nil' }, { value: true, text: 'true' }),
  fc.maxSafeInteger().map((value) => ({ value, text: `${value}` })),
  fc.bigInt(1n << 53n, 1n << 70n).map((big) => ({ value: `${big}`, text: `${big}N` })),
  fc.string({ unit: 'binary', maxLength: 4 }).map(printString),
  fc.string({ unit: fc.constantFrom(...'"\\;]}\n') }).map(printString),
  anyName.map((value) => ({ value, text: `:${value}` })),
);

function printString(value: string): Printed {
  return { value, text: JSON.stringify(value) };
}

const { anyMap } = fc.letrec<{ anyValue: Printed; anyList: Printed; anyMap: Printed }>((tie) => ({
  anyValue: fc.oneof({ maxDepth: 2 }, anyAtom, tie('anyList'), tie('anyMap')),
  anyList: fc
    .tuple(fc.array(tie('anyValue'), { maxLength: 3 }), anyGap, fc.constantFrom('[]', '()'))
    .map(([items, gap, [open, close]]) => ({
      value: items.map(({ value }) => value),
      text: `${open}${items.map(({ text }) => text).join(gap)}${close}`,
    })),
  anyMap: fc
    .tuple(
      fc.array(fc.tuple(anyName, tie('anyValue')), { maxLength: 3 }),
      anyGap,
      fc.constantFrom('', '#a.Op'),
    )
    .map(([fields, gap, tag]) => ({
      value: Object.fromEntries(fields.map(([key, { value }]) => [key, value])),
      text: `${tag}{${fields.map(([key, one]) => `:${key} ${one.text}`).join(gap)}}`,
    })),
}));

const anyFile = fc
  .tuple(fc.array(anyMap, { maxLength: 4 }), fc.constantFrom('[]', '()', '  '))
  .map(([entries, [open = '', close]]) => {
    let text = open;
    const spans = entries.map((entry) => {
      const start = text.length;
      text += `${entry.text}\n`;
      return { start, end: text.length - 1 };
    });
    return { text: text + close, values: entries.map(({ value }) => value), spans };
  });
