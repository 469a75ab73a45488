import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { getFields } from '../../base/text/fields.ts';
import type { Json } from '../../base/json.ts';
import { sum } from '../../base/lists.ts';
import { bank } from './bank.ts';
import {
  anyCall,
  check,
  compareVerdicts,
  FAILED,
  listSubsets,
  listTypes,
  select,
  UNKNOWN,
  type Call,
} from './testing/histories.ts';
import type { WorkloadOperation } from './workload.ts';

const read = (value: Json): Call => ({ name: 'read', lane: 'p1', value });
const transfer = (from: Json, to: Json, amount: number, more = {}): Call => ({
  name: 'transfer',
  input: { from, to, amount },
  ...more,
});
const START = read({ a: 9, b: 1 });
const MOVE = transfer('a', 'b', 3);

it.each<[string, Call[], string[]]>([
  ['a stale read', [START, MOVE, read({ a: 6, b: 4 }), START], []],
  ['an unknown transfer', [START, { ...MOVE, ...UNKNOWN }, read({ a: 6, b: 4 })], []],
  ['an empty account that is deleted', [START, transfer('b', 'a', 1), read({ a: 10 })], []],
  ['lists of decimal balances', [read([0.3, 0]), transfer(0, 1, 0.2), read([0.1, 0.2])], []],
  ['a negative amount', [START, transfer('b', 'a', -3), read({ a: 6, b: 4 })], []],
  ['half of a transfer', [START, MOVE, read({ a: 6, b: 1 })], ['wrong-total']],
  ['an empty read', [read(null), read({}), START], ['wrong-total']],
  ['a balance of nil', [START, read({ a: 10, b: null })], ['missing-balance']],
  ['a new account', [START, START, read({ a: 9, b: 1, c: 0 })], ['unknown-account']],
  [
    'a failed transfer',
    [START, { ...MOVE, ...FAILED }, read({ a: 6, b: 4 })],
    ['unexplained-balance'],
  ],
])('judges %s', (_, calls, types) => {
  const result = check(bank, calls);
  expect([listTypes(result), result.warnings]).toEqual([types, []]);
});

it('takes the total from the first reads, even if most reads are wrong', () => {
  const calls = [
    read({ a: 9 }),
    ...Array(6).fill(START),
    MOVE,
    ...Array(20).fill(read({ a: 6, b: 1 })),
  ];
  expect(check(bank, calls).sentence).toBe(
    'The total is wrong in 21 of 27 reads. p1 read a total of 9 without account b, but p1 read 10.',
  );
});

it('has nothing to reject if no read has a balance', () => {
  expect(check(bank, [MOVE, read({}), read(null)]).premises).toBe(0);
});

it('uses a stated total or stated balances', () => {
  expect(check(bank, [START], 12).sentence).toContain('but the bank started with 12.');
  expect(listTypes(check(bank, [START], { a: 10 }))).toEqual(['unexplained-balance']);
  expect(check(bank, [MOVE, START], 10)).toMatchObject({ premises: 1, warnings: [] });
});

it.each<[Call[], RegExp]>([
  [[MOVE, START, START], /total of 10 is taken from the reads/],
  [[START, transfer('b', 'a', 2), read({ a: 11, b: -1 })], /negative in 1 read/],
])('warns about %j', (calls, warning) => {
  const warnings = [{ sentence: expect.stringMatching(warning) }];
  expect(check(bank, calls)).toMatchObject({ outcome: 'holds', warnings });
});

const ACCOUNTS = [0, 1, 2];

function getChange(transfers: readonly WorkloadOperation[], account: number): number {
  const moves = transfers.map(({ input }) => getFields(input));
  return sum(moves.map(({ from, to }) => Number(to === account) - Number(from === account)));
}

// With amounts of 1, every balance between an account's bounds is possible.
const anyCalls = fc.array(
  anyCall(
    fc.oneof(
      fc.tuple(fc.nat(2), fc.nat(2)).map(([from, to]) => transfer(from, to, 1)),
      fc.constantFrom([2, 2, 2], [2, 2, 2], [1, 3, 2], [3, 2, 1], [0, 3, 3], [2, 2, 3]).map(read),
    ),
  ),
  { maxLength: 8 },
);

it.each([undefined, [2, 2, 2]])(
  'agrees with trying every subset of transfers from %j',
  async (initial) => {
    const isCorrect = (history: readonly WorkloadOperation[]): boolean => {
      const reads = select(history, 'read', 'ok').map(({ value, ended }) => ({
        balances: Object.values(value ?? {}).map(Number),
        subsets: listSubsets(
          select(history, 'transfer', 'ok', 'info').filter(({ begun }) => begun < ended),
        ),
      }));
      const totals = [...reads.map(({ balances }) => balances), ...(initial ? [initial] : [])].map(
        sum,
      );
      const canStartWith = (account: number, start: number): boolean =>
        reads.every(({ balances, subsets }) =>
          subsets.some((applied) => start + getChange(applied, account) === balances[account]),
        );
      const starts = initial ? [2] : Array.from({ length: 20 }, (_, index) => index - 8);
      return (
        new Set(totals).size < 2 &&
        ACCOUNTS.every((account) => starts.some((start) => canStartWith(account, start)))
      );
    };
    await compareVerdicts(bank, anyCalls, isCorrect, initial);
  },
);
