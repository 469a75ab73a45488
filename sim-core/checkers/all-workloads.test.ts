import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { Json } from '../base/json.ts';
import { WORKLOADS } from './all-workloads.ts';
import { echo } from './workloads/echo.ts';
import {
  anyCall,
  buildHistory,
  check,
  compareVerdicts,
  select,
  UNKNOWN,
  type Call,
} from './workloads/testing/histories.ts';
import { uniqueIds } from './workloads/unique-ids.ts';
import type { Finding } from './workloads/workload.ts';

const call = (name: string, input: Json, value: Json = input): Call => ({ name, input, value });
const read = (value: Json): Call => call('read', null, value);

it.each<[string | undefined, Call[]]>([
  ['bank', [call('transfer', { from: 0, to: 1, amount: 2 }), read([1, 2])]],
  [undefined, [read({ 0: 1, 1: 2 })]],
  ['g-set', [call('add', 1), read(null), read([1])]],
  ['g-set', [call('add', 'a')]],
  ['g-set', Array.from({ length: 20 }, (_, value) => call('add', value))],
  ['broadcast', [call('broadcast', 1), read(null)]],
  ['pn-counter', [call('add', -1), read(0)]],
  ['pn-counter', Array.from({ length: 20 }, () => call('add', 1))],
  ['unique-ids', [call('generate', null, [1])]],
  ['echo', [call('echo', 'a')]],
  ['kafka', [call('assign', [1]), call('txn', [['poll']], [['poll', {}]]), call('crash', null)]],
  [undefined, []],
  [undefined, [read(1), read(null)]],
  [undefined, [read([1])]],
  [undefined, [call('add', 1), read(1), read([1])]],
  [undefined, [call('write', 1), read(1)]],
  [undefined, [call('txn', [['append', 1, 2]])]],
  [undefined, [call('txn', [])]],
  [undefined, [call('send', 'a'), call('poll', null, 'a')]],
])('recognises %s in %j', (name, calls) => {
  const history = buildHistory(calls);
  const found = WORKLOADS.find((one) => history.every(one.fits) && one.isRecognised(history));
  expect(found?.name).toBe(name);
});

it('lets an operation without an invocation begin after the previous one of its process', () => {
  const set = WORKLOADS.find(({ name }) => name === 'g-set');
  const judge = (lane: string): readonly Finding[] | undefined => {
    const calls = [read([1]), { ...call('add', 1), lane }];
    const history = buildHistory(calls.map((one) => ({ ...one, isBeginGuessed: true })));
    return set?.check(history, {}).findings;
  };
  expect(judge('p1')).toEqual([]);
  expect(judge('p0')).toMatchObject([{ type: 'unexpected-value', culprit: { begun: 0 } }]);
});

it('names both clients that received an id', () => {
  const id = call('generate', null, { node: 1, count: 2 });
  const result = check(uniqueIds, [id, { ...id, lane: 'p1', value: { count: 2, node: 1 } }]);
  expect(result.sentence).toBe(
    '2 successful calls returned 1 distinct id. ' +
      'p0 and p1 both received the id {"count":2,"node":1}.',
  );
});

const anyValue = fc.constantFrom<Json>(1, '1', [1], '[1]', null, { a: 1 });
const isSame = (a: Json, b: Json): boolean => JSON.stringify(a) === JSON.stringify(b);

it('finds the duplicate ids that comparing all pairs finds', async () => {
  const calls = fc.array(anyCall(anyValue.map((id) => call('generate', null, id))));
  await compareVerdicts(uniqueIds, calls, (history) => {
    const ids = select(history, 'generate', 'ok');
    return ids.every((a) => ids.every((b) => a === b || !isSame(a.value, b.value)));
  });
});

it('reads the payload of an echo from the body of the reply', () => {
  const reply = (payload: Json): Call => call('echo', '5', { type: 'echo_ok', echo: payload });
  expect(check(echo, [reply('5'), call('echo', { echo: 1 })]).outcome).toBe('holds');
  expect(check(echo, [reply(5)]).findings[0]?.sentence).toBe('p0 sent "5" and received 5.');
  expect(check(echo, [{ ...reply('5'), ...UNKNOWN }])).toMatchObject({
    outcome: 'holds',
    premises: 0,
    warnings: [{ sentence: expect.stringContaining('1 request failed or got no reply') }],
  });
});

it('finds the wrong echoes that comparing texts finds', async () => {
  const pairs = fc.oneof(
    anyValue.map((one) => [one, one] as const),
    fc.tuple(anyValue, anyValue),
  );
  const calls = pairs.map(([sent, payload]) => call('echo', sent, { echo: payload }));
  await compareVerdicts(echo, fc.array(anyCall(calls), { maxLength: 5 }), (history) =>
    select(history, 'echo', 'ok').every(({ input, value }) => isSame({ echo: input }, value)),
  );
});
