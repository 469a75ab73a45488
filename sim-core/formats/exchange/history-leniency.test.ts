/**
 * Lenient parsing of handwritten histories. Harmless variations are accepted, and ignored fields
 * are reported.
 */
import { describe, expect, it } from 'vitest';
import type { Json } from '../../base/json.ts';
import { parseHistory } from './history-file.ts';

const A = { process: 'A' };
const write = (value: Json) => ({ type: 'invoke', operation: 'write', args: { value } });
const read = { type: 'invoke', operation: 'read' };
const done = { type: 'ok' };
const returned = (value: Json) => ({ type: 'ok', value });

describe('a history is accepted', () => {
  const events = [
    { ...A, ...write(1), time: 3 },
    { ...A, ...done, time: 4 },
    { ...A, ...read, time: 5 },
    { ...A, ...returned(1), time: 6 },
  ];
  const expected = parseOperations(events);

  it.each([
    ['types in upper case and with spaces', (text: string) => text.replaceAll('"ok"', '" OK "')],
    ['capitalised operations', (text: string) => text.replaceAll('"read"', '"Read"')],
    ['quoted times', (text: string) => text.replace(/"time":(\d)/g, '"time":"$1"')],
    ['a quoted version', (text: string) => text.replace('"version":1', '"version":"1"')],
    ['a trailing comma', (text: string) => text.replace(/\]\s*\}\s*$/, ',]}')],
  ])('with %s', (_, change) => {
    const changed = change(historyText({ events }));
    expect(changed).not.toBe(historyText({ events }));
    const result = parseHistory(changed);
    expect(result).toMatchObject({ ok: true, value: { notices: [] } });
    expect(result.ok && result.value.operations).toEqual(expected);
  });

  it('with a capitalised error name', () => {
    const swap = { type: 'invoke', operation: 'cas', args: { from: 2, to: 3 } };
    const failure = { ...A, type: 'fail', error: 'Mismatch' };
    const result = parseHistory(
      historyText({ model: 'cas-register', events: [{ ...A, ...swap }, failure] }),
    );
    expect(result.ok && result.value.operations[0]?.error).toBe('mismatch');
  });

  it('with quoted numbers, converted only where a number is required', () => {
    const add = { ...A, type: 'invoke', operation: 'add', args: { by: '2' } };
    const result = parseHistory(
      historyText({ model: 'counter', events: [add, { ...A, ...returned('2') }] }),
    );
    expect(result.ok && result.value.operations).toMatchObject([{ args: { by: 2 }, value: 2 }]);
    expect(parseOperations([{ ...A, ...write('1') }])).toMatchObject([{ args: { value: '1' } }]);
  });

  it('with custom fields, which are ignored and reported once', () => {
    const noted = events.map((event) => ({ ...event, note: 'late' }));
    const result = parseHistory(historyText({ events: noted, author: 'me' }));
    expect(result.ok && result.value.operations).toEqual(expected);
    expect(result.ok && result.value.notices).toEqual([
      'The history: a history has no field “author”. It is ignored.',
      expect.stringMatching(
        /^Event 0, on line \d+: an event has no field “note”\. It is ignored, here and in 3/,
      ),
    ]);
  });
});

function historyText(more: { readonly [field: string]: unknown }): string {
  return JSON.stringify({ format: 'lightcone-history', version: 1, model: 'register', ...more });
}

function parseOperations(events: readonly Json[]) {
  const result = parseHistory(historyText({ events }));
  if (!result.ok) throw new Error(result.error);
  return result.value.operations;
}
