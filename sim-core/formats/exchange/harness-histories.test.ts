/** Histories in the forms that test harnesses write. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { toAnyModel } from '../../checkers/models/all.ts';
import { register } from '../../checkers/models/register.ts';
import { parseHistory, type HistoryFile } from './history-file.ts';

const HEADER = '{"format":"lightcone-history","version":1,"model":"register"}';
const LINES = [
  '{"process":0,"type":"invoke","operation":"write","key":"3","args":{"value":1}}',
  '{"process":0,"type":"ok"}',
  '{"process":1,"type":"invoke","operation":"read","key":"3"}',
  '{"process":1,"type":"ok","value":null}',
];
const EXPECTED = read(asObject(LINES)).operations;

it('a completion may repeat the arguments, or leave them empty', () => {
  const lines = LINES.with(1, addFields(LINES[1], '"args":{"value":1}'));
  expect(read(asObject(lines.with(3, addFields(LINES[3], '"args":{}')))).operations).toEqual(
    EXPECTED,
  );
});

it('a header line alone is an empty history', () => {
  expect(read('{"model":"register"}\n').operations).toEqual([]);
});

describe('times', () => {
  const withTimes = (times: string): string =>
    asObject(times.split(' ').map((time, index) => addFields(LINES[index], `"time":${time}`)));

  it.each([
    '1714644000123456789 1714644000123456790 1714644000123456790 1714644000123456800',
    '"1714644000123456789" "1714644000123456790" 1714644000123456791 1.8e18',
    '-2 -1.5 "1e-7" 0.25',
    '"2024-05-02T12:00:00+02:00" "2024-05-02T10:00:00.1Z" null "2024-05-02T10:00:01Z"',
  ])('are accepted: %s', (times) => {
    expect(read(withTimes(times)).operations).toEqual(EXPECTED);
  });

  it.each([
    ['1714644000123456790', '1714644000123456789'],
    ['1714644000.123456790', '1714644000.123456789'],
  ])('are compared exactly: %s is after %s', (first, second) => {
    expect(findError(withTimes(`${first} ${second}`))).toBe(
      `Event 1, on line 1: time runs backwards, from ${first} to ${second}.`,
    );
  });
});

describe('fields', () => {
  it('an integer key is read as a string', () => {
    expect(read(asObject(LINES).replaceAll('"3"', '3')).operations).toEqual(EXPECTED);
  });

  it('64-bit keys and process ids stay distinct', () => {
    const ids = ['9007199254740992', '9007199254740993'];
    const lines = ids.map(
      (id) => `{"process":${id},"type":"invoke","operation":"read","key":${id}}`,
    );
    expect(read(asObject(lines)).operations).toMatchObject(
      ids.map((id) => ({ node: id, key: id })),
    );
  });

  it('a 64-bit value is neither rounded nor converted to a string', () => {
    const text = asObject(LINES).replace('"value":1', '"value":9007199254740993');
    expect(findError(text)).toMatch(/put it in quotes\.$/);
  });

  it('null counts as absent', () => {
    const nulls = { operation: null, key: null, args: null, value: null, error: null, time: null };
    const lines = LINES.map((line) => JSON.stringify({ ...nulls, ...JSON.parse(line) }));
    const text = asObject(lines).replace(
      '"args":null,"value":null,"error":null,"time":null,"process":1',
      '"args":{"value":null},"process":1',
    );
    expect(text).toContain('"args":{"value":null}');
    expect(read(text).operations).toEqual(EXPECTED);
  });

  it('an integer error code is read as a string', () => {
    const lines = [LINES[0] ?? '', '{"process":0,"type":"fail","error":11}'];
    expect(read(asObject(lines)).operations).toMatchObject([{ error: '11' }]);
  });

  it('a quoted initial number is converted only if the model has no strings', () => {
    const initial = (model: string) => read(`[{"model":"${model}","initial":{"x":"5"}}]`).initial;
    expect([initial('counter')['x'], initial('register')['x']]).toEqual([5, '5']);
  });
});

describe('the nemesis', () => {
  it('is skipped with a notice, and its events keep their numbers', () => {
    const faults = [
      '{"process":"nemesis","type":"invoke","operation":"kill","value":["n1"],"time":9}',
      '{"process":":nemesis","type":"info","f":"kill","value":{"n1":"killed"},"time":1}',
    ];
    const { operations, notices } = read(asObject([...faults, ...LINES]));
    expect(operations).toMatchObject([{ begun: 2 }, { begun: 4 }]);
    expect(notices).toEqual(['Skipped 2 nemesis events: faults are not calls.']);
  });

  it('is a client if it calls operations of the model', () => {
    const text = asObject(LINES).replaceAll('"process":1', '"process":"nemesis"');
    expect(read(text).operations[1]).toMatchObject({ node: 'nemesis', outcome: 'ok' });
  });
});

describe('JSON Lines', () => {
  it.each([
    ['with a header', [HEADER, ...LINES].join('\n')],
    ['with a header that has only the model', ['{"model":"register"}', ...LINES].join('\n')],
    ['with a BOM, CRLF and blank lines', `\ufeff\r\n${[HEADER, ...LINES].join('\r\n\r\n')}\r\n`],
    ['with commas and a comment', `${[HEADER, ...LINES].join(',\n')},\n// end`],
    ['spread over lines', [HEADER, ...LINES].join('\n').replaceAll(',', ',\n  ')],
    ['as a list', `[${[HEADER, ...LINES].join(',')}]`],
  ])('are read %s', (_, text) => {
    expect(read(text)).toMatchObject({ operations: EXPECTED, notices: [] });
  });

  it.each([1, 4])('are read without a header, given a model: %i lines', (length) => {
    const text = LINES.slice(0, length).join('\n');
    const result = parseHistory(text, { model: toAnyModel(register) });
    expect(result.ok && result.value.operations.length).toBe(Math.ceil(length / 2));
    expect(findError(text)).toMatch(/names no model.*--model/);
  });

  it('name the last line, wherever it is truncated', () => {
    const [last = ''] = LINES;
    for (let length = 1; length < last.length; length++) {
      for (const end of ['', '\r\n']) {
        const text = `${[HEADER, ...LINES, last.slice(0, length)].join('\n')}${end}`;
        expect(findError(text), text).toMatch(/^Line 6 is incomplete: /);
      }
    }
  });

  it.each([
    ['{"process":0,"type":"ok"}', /^Event 0, on line 3: “0” has no operation in flight/],
    ['{"process":0,"type":}', /^Line 3, column 21: a value was expected\.$/],
    [HEADER, /^Line 3: only the first line may be a header\.$/],
  ])('name the line of an error: %s', (line, error) => {
    expect(findError(`${HEADER}\n\n${line}`)).toMatch(error);
  });

  it('do not drop the second of two concatenated histories', () => {
    expect(findError(`${asObject(LINES)}\n${asObject(LINES)}`)).toMatch(/has its own “events”/);
  });

  it('are read as the manual shows them', () => {
    const page = readFileSync(
      new URL('../../../docs/reference/history-format.md', import.meta.url),
      'utf8',
    );
    expect(read(/```jsonl \S+\n([^`]*)/.exec(page)?.[1] ?? '').operations).toHaveLength(2);
  });
});

function asObject(lines: readonly string[]): string {
  return addFields(HEADER, `"events":[${lines.join(',')}]`);
}

function addFields(object: string | undefined, fields: string): string {
  return `${object?.slice(0, -1)},${fields}}`;
}

function read(text: string): HistoryFile {
  const result = parseHistory(text);
  if (!result.ok) throw new Error(result.error);
  return result.value;
}

function findError(text: string): string {
  const result = parseHistory(text);
  return result.ok ? '' : result.error;
}
