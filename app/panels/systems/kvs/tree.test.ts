/** A rank's tree: its keys, the changes in each version, and the commit of each value. */
import { expect, it } from 'vitest';
import type { Op } from '../../../../scenarios/kvs/protocol/nodes/transaction.ts';
import { kvs } from '../../../../scenarios/kvs/protocol/index.ts';
import { kvsRun } from './testing/instance.ts';
import { computeTree, type KvsTreeRow } from './tree.ts';
import { computeStoreStep } from '../shared/store-step.ts';
import { at } from '../../../../sim-core/kernel/schedule/script.ts';
import { ms } from '../../../../sim-core/base/time.ts';

const REPLACED: Op = {
  key: 'job',
  flags: [],
  dirent: {
    type: 'dir',
    data: { state: { type: 'val', data: 'new' }, old: { type: 'dir', data: {} } },
  },
};

const run = kvsRun({
  size: 2,
  options: { contents: { 'job.state': 'idle', 'job.log': 'a', 'shop.car': 'sedan' } },
  clients: {
    A: [
      0,
      {
        10: kvs.commit([kvs.put('job.state', 'running')]),
        20: kvs.commit([kvs.append('job.log', 'b')]),
        30: kvs.commit([kvs.unlink('job.log')]),
        40: kvs.commit([REPLACED]),
      },
    ],
    B: [1, { 15: kvs.lookup('shop.car') }],
    C: [1, { 32: kvs.lookup('job.state') }],
  },
  script: [at(ms(39), { type: 'clog', from: 'rank0', to: 'rank1' })],
});

it.each([
  [0, '.  job  job.log=a  job.state=idle  shop  shop.car=sedan'],
  [12, '.*  job*  job.log=a  job.state=running*  shop  shop.car=sedan'],
  [22, '.*  job*  job.log=a+b*  job.state=running  shop  shop.car=sedan'],
  [32, '.*  job*  job.log removed*  job.state=running  shop  shop.car=sedan'],
  // Writing a directory replaces its contents.
  [42, '.*  job*  job.old*  job.state=new*  shop  shop.car=sedan'],
])('shows the tree of rank 0 at %i ms', (time, tree) => {
  expect(rowsAt(time, 0).map(formatRow).join('  ')).toBe(tree);
});

it('shares unchanged objects, and creates new ones above a change', () => {
  const refs = (time: number) => new Map(rowsAt(time, 0).map(({ key, ref }) => [key, ref]));
  const before = refs(0);
  const after = refs(12);
  expect(after.get('.')).toMatch(/^[0-9a-f]{4}$/);
  expect(after.get('.')).not.toBe(before.get('.'));
  expect(after.get('job')).not.toBe(before.get('job'));
  expect(after.get('shop')).toBe(before.get('shop'));
});

it('shows only the root on a follower until a client reads from it', () => {
  expect(rowsAt(14, 1).map(({ key, isHere }) => [key, isHere])).toEqual([['.', false]]);
  expect(rowsAt(19, 1).map(({ key, isHere }) => [key, isHere])).toEqual([
    ['.', true],
    ['job', false],
    ['shop', true],
    ['shop.car', true],
  ]);
});

it('links each value to its commit, except for initial values', () => {
  const written = new Map(rowsAt(42, 0).map(({ key, written: event }) => [key, event]));
  expect(run.trace.event(written.get('job.state') ?? -1)).toMatchObject({
    type: 'committed',
    data: { key: 'job', version: 4 },
  });
  expect(written.get('shop.car')).toBeNull();
});

it('shows no later commits on a lagging follower', () => {
  const state = (rank: number) => rowsAt(42, rank).find(({ key }) => key === 'job.state')!;
  expect([state(0), state(1)].map(formatRow)).toEqual(['job.state=new*', 'job.state=running']);
  const { data } = run.trace.event(state(1).written!);
  expect(data).toMatchObject({ key: 'job.state', version: 1 });
});

function rowsAt(time: number, rank: number): readonly KvsTreeRow[] {
  const { stores, last } = computeStoreStep(run, run.by(time), 'kvs');
  return computeTree(run.trace, stores[rank]!, last);
}

function formatRow({ key, value, became }: KvsTreeRow): string {
  const mark = became === 'same' ? '' : '*';
  if (became === 'removed') return `${key} removed*`;
  return value === null ? `${key}${mark}` : `${key}=${value.join('+')}${mark}`;
}
