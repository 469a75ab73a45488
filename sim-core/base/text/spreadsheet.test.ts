import { expect, test } from 'vitest';
import { spreadsheetCell } from './spreadsheet.ts';

test.each(['=1+1', '+A1', '-2+3', '@put', ' =1', '\u00a0@a', '＝1', '-', '-3 ms'])(
  '%j stays text',
  (text) => {
    expect(spreadsheetCell(text, '\t', { keepsNumbers: true })).toBe(`'${text}`);
  },
);

test('a formula after a tab or a carriage return stays text', () => {
  expect(['\t=1', '\r=1'].map((text) => spreadsheetCell(text, ','))).toEqual([
    `"'\t=1"`,
    `"'\r=1"`,
  ]);
});

test('numbers stay numbers, and a name that looks like one stays text', () => {
  for (const text of ['-5', '+2', '-1.50', '-1e-3']) {
    expect(spreadsheetCell(text, '\t', { keepsNumbers: true })).toBe(text);
  }
  expect([spreadsheetCell(-5, ','), spreadsheetCell('-5', ',')]).toEqual(['-5', "'-5"]);
});

test('quotes and separators do not end a cell', () => {
  expect(spreadsheetCell('"=1+1"', '\t')).toBe('"""=1+1"""');
  expect(spreadsheetCell('a "b", c', '\t')).toBe('a "b", c');
  expect(spreadsheetCell('a "b", c', ',')).toBe('"a ""b"", c"');
});
