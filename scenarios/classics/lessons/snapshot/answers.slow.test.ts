/** Known answers about Chandy–Lamport snapshots. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { listPossible } from '../../../../sim-core/testing/authoring/possibilities.ts';
import { loadSource } from '../../../../sim-core/testing/authoring/user-protocol.ts';

const source = readFileSync(new URL('./protocol.ts', import.meta.url), 'utf8');

it('records at most $300 in the balances, and the rest in the channels', () => {
  const balances = 'banks.states.reduce((sum, bank) => sum + bank.recorded, 0)';
  const possible = listPossible(source, {
    'balances below $300': `isComplete(marks) && ${balances} < 300`,
    'balances above $300': `isComplete(marks) && ${balances} > 300`,
    'a total of $300': 'isComplete(marks) && total(marks) === 300',
    'another total': 'isComplete(marks) && total(marks) !== 300',
  });
  expect(possible).toEqual(['balances below $300', 'a total of $300']);
});

it('can record balances that the banks never had at the same time', () => {
  const balanceAt = `(node, time) =>
    marks.findLast((m) => m.label === 'balance' && m.node === node && m.time <= time)?.data ?? 100`;
  const occurred = `[0, ...marks.map(({ time }) => time)].some((time) =>
    banks.nodes.every(({ name, state }) => (${balanceAt})(name, time) === state.recorded))`;
  const possible = listPossible(source, {
    occurred: `isComplete(marks) && ${occurred}`,
    'never occurred': `isComplete(marks) && !${occurred}`,
  });
  expect(possible).toEqual(['occurred', 'never occurred']);
});

it.each([
  ['markers-and-channel-state', 'holds'],
  ['no-channel-state', 'violated'],
  ['markers-without-fifo-links', 'violated'],
])('%s: the search finds that the total %s', (variant, outcome) => {
  expect(loadSource(source, variant).find('the-snapshot-has-all-the-money').outcome).toBe(outcome);
});
