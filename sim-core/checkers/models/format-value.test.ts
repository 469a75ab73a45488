import { expect, it } from 'vitest';
import type { Json } from '../../base/json.ts';
import { MODELS } from './all.ts';
import type { ModelCall } from './model.ts';
import { formatValues, formatValue, withQuotedStrings } from './format-value.ts';

const register = MODELS.find(({ name }) => name === 'register')!;
const write = (value: Json): ModelCall => {
  return { name: 'write', args: { value }, outcome: 'ok', value: null, error: '' };
};

it.each<readonly [Json, string]>([
  ['sedan', 'sedan'],
  ['sold to A', '"sold to A"'],
  ['from D,from B', '"from D,from B"'],
  ['D,B', '"D,B"'],
  ['D\nB', '"D\\nB"'],
  [4, '4'],
  [null, 'nothing'],
  ['nothing', '"nothing"'],
  ['', '""'],
  [' ', '" "'],
  ['\n', '"\\n"'],
  ['a\u202eb', '"a\\u202eb"'],
  ['\u001b[2J', '"\\u001b[2J"'],
  [['4', 4], '["4",4]'],
])('formats %j as %s', (value, text) => {
  expect(formatValue(value)).toBe(text);
});

it('distinguishes one string with a comma from two strings', () => {
  expect(formatValues(['a, b', 'c'])).toBe('"a, b", c');
});

it.each<readonly [Json, string]>([
  ['4', 'holds "4"'],
  [4, 'holds 4'],
  ['true', 'holds "true"'],
  ['[4]', 'holds "[4]"'],
  [[4], 'holds [4]'],
  ['[4, 5]', 'holds "[4, 5]"'],
  [' 4', 'holds " 4"'],
  ['"4"', 'holds "\\"4\\""'],
  ['sedan', 'holds sedan'],
  ['\n', 'holds "\\n"'],
])('in a history with numbers, describes %j as “%s”', (value, expected) => {
  const model = withQuotedStrings(register, [write(7), write(value)]);
  expect(model.words(value)).toBe(expected);
  expect(`holds ${model.operations['write']!.object(write(value))}`).toBe(expected);
});

it('quotes nothing in a history of strings, unless an initial value is not one', () => {
  expect(withQuotedStrings(register, [write('4')]).words('4')).toBe('holds 4');
  expect(withQuotedStrings(register, [write('4')], { x: 4 }).words('4')).toBe('holds "4"');
});
