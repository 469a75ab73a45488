import { expect, it } from 'vitest';
import type { HistoryOperation } from '../histories/history.ts';
import { checkLinearizability } from './linearizability.ts';
import { toAnyModel } from '../models/all.ts';
import { keyValue } from '../models/key-value.ts';
import { register } from '../models/register.ts';
import { computeDefaultBudget } from '../search/problem.ts';

/** A name, the value that is written or read, and true if the outcome is unknown. */
type Call = readonly [name: string, value: string, isUnknown?: boolean];

/** The calls of a round overlap, and end in the order in which they began. */
function buildHistory(rounds: number, getRound: (round: number) => Call[][]): HistoryOperation[] {
  const groups = Array.from({ length: rounds }, (_, round) => getRound(round)).flat();
  return groups.flatMap((calls, group) =>
    calls.map(([name, value, isUnknown], process) => ({
      node: `p${process}`,
      process,
      name,
      key: 'x',
      request: '',
      error: '',
      point: -1,
      ...(['read', 'get'].includes(name) ? { args: {}, value } : { args: { value }, value: null }),
      begun: 100 * group + process,
      ended: isUnknown ? Infinity : 100 * group + 50 + process,
      outcome: isUnknown ? 'info' : 'ok',
    })),
  );
}

const ROUNDS = 1100;
/** A chain for each unknown outcome would need more than ten times as many steps. */
const LINEAR = { budget: 1000 * ROUNDS };

it('the default budget grows above 10,000 operations', () => {
  expect([0, 10_000, 30_000].map(computeDefaultBudget)).toEqual([2e7, 2e7, 6e7]);
});

it('unknown writes of repeated values cost a constant number of steps each', () => {
  const history = buildHistory(ROUNDS, (round) => [
    [['write', `${round % 3}`, true]],
    [['write', `${round % 2}`]],
    [['read', `${round % 2}`]],
  ]);
  expect(checkLinearizability(toAnyModel(register), history, LINEAR).answer).toBe('linearizable');
});

it('unknown appends cost a constant number of steps each, whether or not they are seen', () => {
  const history = buildHistory(ROUNDS, (round) => [
    [['put', `p${round}.`]],
    [['append', `a${round}.`, true]],
    [['get', round % 2 ? `p${round}.a${round}.` : `p${round}.`]],
  ]);
  expect(checkLinearizability(toAnyModel(keyValue), history, LINEAR).answer).toBe('linearizable');
});

it('a late stale read is the culprit, and is found without trying every earlier order', () => {
  const getLetter = (number: number): string => 'abcdefg'.charAt(number % 7);
  const history = buildHistory(400, (round) => [
    Array.from({ length: 7 }, (_, put): Call => ['put', getLetter(round + put + 1)]),
    [
      ['append', 'z'],
      ['get', round === 399 ? 'azzz' : getLetter(round)],
    ],
  ]);
  const found = checkLinearizability(toAnyModel(keyValue), history, { budget: 2_000_000 });
  expect(found).toMatchObject({ answer: 'not linearizable', culprit: history.at(-1) });
});
