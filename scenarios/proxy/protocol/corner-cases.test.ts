/** Proxy calls with unusual input. The expected results follow the original's code. */
import { expect, it } from 'vitest';
import { runCase } from './testing/case.ts';

const reply = (id, session, from = 'worker_1') => ({ arrives: id, session, from, tag: 'result' });
const job = { arrives: 'q1', session: 'w1', from: 'worker_1', tag: 'job' };

it('receive_by_id(None) fails in v0.1 and returns immediately in later versions', () => {
  const steps = [{ ...job }, { call: 'receive_by_id', ids: null }];
  expect(runCase(steps, 'v0.1')).toEqual([{ error: 'TypeError', unread: ['q1'] }]);
  expect(runCase(steps, 'v0.3')).toEqual([{ returns: null, unread: ['q1'] }]);
});

it('v0.1 loses replies taken from the cache before it finds too many', () => {
  const steps = [
    ...['worker_1', 'worker_2', 'worker_3'].map((to) => ({ call: 'isend', to })),
    reply('a', 's1'),
    reply('b', 's2'),
    reply('c', 's2'),
    reply('d', 's3'),
    { call: 'receive_by_id', ids: ['s3'] },
    { call: 'receive_by_id', ids: ['s1', 's2'] },
  ];
  expect(runCase(steps, 'v0.1').slice(3)).toEqual([
    { returns: ['d'], cache: { s1: ['a'], s2: ['b', 'c'] } },
    { error: 'ValueError', cache: { s2: ['b', 'c'] } },
  ]);
});
