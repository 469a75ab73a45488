import { expect, it } from 'vitest';
import { createWorkload, drive } from '../workloads/testing/drive.ts';
import { checkHistory } from './check-history.ts';

function check(name: string, requests, cluster) {
  const workload = createWorkload(name);
  // The driver takes every code but 0 for a definite one.
  const history = drive(workload, cluster, requests).map((one) =>
    one.code === 13 || one.code === 1001 ? { ...one, outcome: 'info' } : one,
  );
  return checkHistory(workload, history, 0).verdicts[0];
}

it.each([
  [1001, 2, 'unknown'],
  [1001, 0, 'holds'],
  [13, 2, 'holds'],
  [14, 2, 'violated'],
])('judges an add of 2 with error %i, and reads of %i: %s', (code, value, outcome) => {
  const cluster = ({ type }) => (type === 'add' ? code : { value });
  expect(check('g-counter', [{ type: 'add', delta: 2 }], cluster).outcome).toBe(outcome);
});

it.each([
  [0, 'unknown'],
  [null, 'holds'],
])('judges a transaction that reads %j from an absent key: %s', (value, outcome) => {
  const requests = [{ type: 'txn', txn: [['r', 1, null]] }];
  const cluster = () => ({ txn: [['r', 1, value]] });
  expect(check('txn-rw-register', requests, cluster).outcome).toBe(outcome);
});

it('counts no premise in a store whose reads see no write', () => {
  const requests = [
    { type: 'write', key: 0, value: 1 },
    { type: 'read', key: 1 },
    { type: 'read', key: 0 },
  ];
  const run = (reply) =>
    check('lin-kv', requests, ({ type, key }) => (type === 'write' ? {} : key === 1 ? 20 : reply));
  expect(run(11)).toMatchObject({ outcome: 'holds', premises: 0 });
  expect(run({ value: 1 }).premises).toBeGreaterThan(0);
});
