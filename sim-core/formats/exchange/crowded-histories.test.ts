/**
 * Hard histories, for which brute force would try millions of orders: high concurrency, equal
 * values and calls without a response. Each must be decided within a quarter of the default budget.
 */
import { describe, expect, test } from 'vitest';
import type { Json } from '../../base/json.ts';
import { checkLinearizability } from '../../checkers/linearizability/linearizability.ts';
import { DEFAULT_BUDGET } from '../../checkers/search/problem.ts';
import { parseHistory } from './history-file.ts';

type Event = { readonly [field: string]: Json };
type Values = readonly Json[];

const YES = 'linearizable';
const NO = 'not linearizable';

describe('a string', () => {
  const letters = [...'abcdefghijklmn'];
  const append = callFactory('append', 'value');
  const got = readerCall('get');
  test.each([
    ['a possible order', ['nmlkjihgfedcba'], YES],
    ['a letter that was never appended', ['abcdzefghijklmn'], NO],
    ['a missing letter', ['abcdefghijklm'], NO],
    ['two different orders', ['abcdefghijklmn', 'bacdefghijklmn'], NO],
  ])('with concurrent appends: %s', (_, texts, answer) => {
    expect(
      checkEvents('key-value', [...concurrently(append, letters), ...texts.flatMap(got)]),
    ).toBe(answer);
  });

  test.each([
    ['each letter as often as it was appended', 'aabbaabb', YES],
    ['one letter too often', 'aabbaaab', NO],
  ])('with repeated appends: %s', (_, text, answer) => {
    expect(checkEvents('key-value', [...concurrently(append, [...'abababab']), ...got(text)])).toBe(
      answer,
    );
  });

  test('with some appends that never completed', () => {
    const appends = letters.flatMap((one, index) =>
      index % 3 ? concurrently(append, [one]) : [append(one, index)],
    );
    // g may take effect late, but not before it was invoked. k was acknowledged.
    expect(checkEvents('key-value', [...appends, ...got('bcdefhiklgn')])).toBe(YES);
    expect(checkEvents('key-value', [...appends, ...got('bcgdefhikln')])).toBe(NO);
    expect(checkEvents('key-value', [...appends, ...got('bcdefhiln')])).toBe(NO);
  });

  test('with a put that is concurrent with appends', () => {
    const put = { process: 'p', type: 'invoke', operation: 'put', args: { value: 'z' } };
    const callEvents = [
      put,
      ...concurrently(append, letters.slice(0, 10)),
      { process: 'p', type: 'ok' },
    ];
    expect(checkEvents('key-value', [...callEvents, ...got('zgfedcba')])).toBe(YES);
    expect(checkEvents('key-value', [...callEvents, ...got('zgfed'), ...got('zgfedc')])).toBe(NO);
  });
});

describe('a queue', () => {
  const enqueue = callFactory('enqueue', 'value');
  const taken = readerCall('dequeue');
  const twice = [0, 1, 2, 3, 4, 5, 6, 0, 1, 2, 3, 4, 5, 6];
  test.each([
    ['in a possible order', [6, 0, 3, 0, 1, 2, 6, 5, 4, 1, 2, 3, 4, 5], YES],
    ['with one value three times', [6, 0, 3, 0, 1, 2, 6, 5, 4, 1, 2, 3, 4, 0], NO],
    ['with a value that was never enqueued', [6, 0, 3, 0, 1, 2, 6, 5, 4, 1, 2, 3, 4, 7], NO],
  ])('with equal values enqueued concurrently, dequeued %s', (_, order, answer) => {
    expect(checkEvents('queue', [...concurrently(enqueue, twice), ...order.flatMap(taken)])).toBe(
      answer,
    );
  });

  test('with dequeues that never completed', () => {
    const lost = twice.slice(0, 9).map((_, index) => call(`lost ${index}`, 'dequeue'));
    const one = twice.flatMap((_, index) => concurrently(enqueue, [index]));
    expect(checkEvents('queue', [...one, ...lost, ...[3, 7, 8].flatMap(taken)])).toBe(YES);
    expect(checkEvents('queue', [...one, ...lost, ...[3, 7, 2].flatMap(taken)])).toBe(NO);
  });
});

describe('a set', () => {
  const add = callFactory('add', 'element');
  const remove = callFactory('remove', 'element');
  const read = readerCall('read');
  const elements = [0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13];

  test('with many adds that never completed', () => {
    const lost = elements.map((one) => add(one + 50, one));
    const known = elements.flatMap((one) => concurrently(add, [one]));
    expect(checkEvents('set', [...lost, ...known, ...read([...elements, 50])])).toBe(YES);
    expect(checkEvents('set', [...lost, ...known, ...read(elements.slice(1))])).toBe(NO);
  });

  test('with removals that may take effect but cannot be undone', () => {
    const callEvents = [
      ...concurrently(add, elements),
      ...elements.map((one) => remove(one, one + 20)),
    ];
    const fewer = elements.slice(2);
    const fewest = elements.slice(5);
    expect(checkEvents('set', [...callEvents, ...read(fewer), ...read(fewest)])).toBe(YES);
    expect(checkEvents('set', [...callEvents, ...read(fewest), ...read(fewer)])).toBe(NO);
  });
});

describe('a single value', () => {
  const read = readerCall('read');
  const pairs = Array.from({ length: 30 }, (_, index) => [index % 6, (5 * index + 1) % 6] as const);

  test('in a register with many unfinished compare-and-swaps', () => {
    const [first, second] = [1, 2].map((value) =>
      concurrently(callFactory('write', 'value'), [value]),
    );
    const swaps = pairs.map(([from, to], index) => {
      return { ...call(`lost ${index}`, 'cas'), args: { from: from + 2, to: to + 2 } };
    });
    const callEvents = [...first!, ...second!, ...swaps];
    expect(checkEvents('cas-register', [...callEvents, ...read(3)])).toBe(YES);
    expect(checkEvents('cas-register', [...callEvents, ...read(1)])).toBe(NO);
  });

  test('in a mutex with many possible owners', () => {
    const lost = pairs.flatMap((_, owner) => [
      { ...call(`a ${owner}`, 'acquire'), args: { owner } },
      { ...call(`r ${owner}`, 'release'), args: { owner } },
    ]);
    const mine = (owner: Json) => concurrently(callFactory('acquire', 'owner'), [owner]);
    expect(checkEvents('mutex', [...lost, ...mine('A')])).toBe(YES);
    expect(checkEvents('mutex', [...lost, ...mine('A'), ...mine('B')])).toBe(NO);
  });

  test('in a counter with many unfinished adds', () => {
    const lost = pairs.map((_, index) => callFactory('add', 'by')(4 + 6 * (index % 5), index));
    const callEvents = [...lost, ...concurrently(callFactory('add', 'by'), [2])];
    expect(checkEvents('counter', [...callEvents, ...read(26)])).toBe(YES);
    expect(checkEvents('counter', [...callEvents, ...read(27)])).toBe(NO);
  });
});

test('budget that one key does not need goes to the other keys', () => {
  const letters = [...'abcdefghi'];
  const others = Array.from({ length: 400 }, (_, key) => [
    { ...call('other', 'get'), key: `other ${key}` },
    { process: 'other', type: 'ok', value: '' },
  ]).flat();
  const callEvents = [
    ...concurrently(callFactory('append', 'value'), letters),
    ...readerCall('get')('ihgfedcba'),
  ];
  expect(checkEvents('key-value', [...callEvents, ...others])).toBe(YES);
});

test('a key that exhausts the budget does not starve the other keys', () => {
  const pieces = Array.from({ length: 40 }, (_, n) => 'ab'.repeat(1 + (n % 9)) + 'a'.repeat(n % 2));
  const hard = [...concurrently(callFactory('append', 'value'), pieces)];
  const callEvents = [...hard, ...readerCall('get')(`${pieces.join('')}abababa`)];
  expect(checkEvents('key-value', callEvents)).toBe('unknown');
  const letters = concurrently(callFactory('append', 'value'), [...'abcdefghijklmn']);
  const wrong = [...letters, ...readerCall('get')('abcdefghijklm')].map((one) => {
    return { ...one, process: `other ${String(one['process'])}`, key: 'other' };
  });
  expect(checkEvents('key-value', [...callEvents, ...wrong])).toBe(NO);
});

function checkEvents(model: string, events: readonly Event[]): string {
  const text = JSON.stringify({ format: 'lightcone-history', version: 1, model, events });
  const history = parseHistory(text);
  if (!history.ok) return history.error;
  const { operations } = history.value;
  return checkLinearizability(history.value.model, operations, { budget: DEFAULT_BUDGET / 4 })
    .answer;
}

function call(process: string, operation: string): Event {
  return { process, type: 'invoke', operation };
}

type CallFactory = (value: Json, index: number) => Event;

function callFactory(operation: string, field: string): CallFactory {
  return (value, index) => ({
    ...call(`${operation} ${value} ${index}`, operation),
    args: { [field]: value },
  });
}

/** Returns concurrent calls: all begin before the first one ends. */
function concurrently(createCall: CallFactory, values: Values): Event[] {
  const begun = values.map((value, index) => createCall(value, index));
  return [...begun, ...begun.map(({ process = '' }) => ({ process, type: 'ok' }))];
}

function readerCall(operation: string): (value: Json) => Event[] {
  return (value) => [call('reader', operation), { process: 'reader', type: 'ok', value }];
}
