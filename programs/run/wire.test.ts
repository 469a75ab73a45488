import { expect, it } from 'vitest';
import { addId, readMessage, rereadMessage, writeMessage } from './wire.ts';

const wrap = (body: string) => `{"src":"n0","dest":"n1","body":${body}}`;

it('passes a program’s own text on, with an id', () => {
  const line = wrap('{"share":1.0, "id":9007199254740993}');
  const read = readMessage(`${line}\r`);
  expect(read.ok && addId(read.value.text, 7)).toBe(`{"id":7,${line.slice(1)}`);
});

it('drops other fields of the envelope, and keeps long integers', () => {
  const read = readMessage(' {"id":1,"src":"n0","dest":"n1","body":{"at":-9007199254740993}}');
  expect(read.ok && read.value.text).toBe(wrap('{"at":-9007199254740993}'));
});

it('lets a service return a long integer as a number, and a long string as a string', () => {
  const body = '{"a":[18446744073709551615],"b":"\\"18446744073709551615","c":0.12345678901234568}';
  expect(writeMessage('n0', 'n1', rereadMessage(wrap(body), true).body).text).toBe(wrap(body));
  expect(rereadMessage(wrap(body)).body['a']).toEqual(['18446744073709551615']);
});

it('keeps a number that overflows', () => {
  const { body } = rereadMessage(wrap('{"a":-1e999}'), true);
  expect(writeMessage('n0', 'n1', body).text).toBe(wrap('{"a":-1e999}'));
});

it('accepts any body between nodes', () => {
  expect(readMessage(wrap('[1]'))).toMatchObject({ ok: true, value: { body: {} } });
});

it.each([
  ['starting', 'not JSON', 'syntax-error'],
  ['12', 'not a message'],
  ['{"dest":"n1","body":{}}', 'without "src"'],
  ['{"src":"n0","dest":1,"body":{}}', 'without "dest"'],
  ['{"src":"n0","dest":"n1"}', 'without "body"'],
  [wrap(`${'['.repeat(2000)}${']'.repeat(2000)}`), 'levels deep'],
])('rejects line %#', (line, problem, code = undefined) => {
  expect(readMessage(line)).toEqual({ ok: false, error: expect.stringContaining(problem), code });
});
