/** What the calls of a proxy do with odd input, as the original's code has it. */
import { expect, it } from 'vitest';
import { answersTo } from './testing/case.ts';

const reply = (id, session, from = 'worker_1') => ({ arrives: id, session, from, tag: 'result' });
const job = { arrives: 'q1', session: 'w1', from: 'worker_1', tag: 'job' };
const RECEIVE = { call: 'receive' };

it('asks for None: v0.1 fails, later versions return at once', () => {
  const steps = [{ ...job }, { call: 'receive_by_id', ids: null }];
  expect(answersTo(steps, 'v0.1')).toEqual([{ error: 'TypeError', unread: ['q1'] }]);
  expect(answersTo(steps, 'v0.3')).toEqual([{ returns: null, unread: ['q1'] }]);
});

it('loses what it took from its cache before it found too many, in v0.1', () => {
  const steps = [
    ...['worker_1', 'worker_2', 'worker_3'].map((to) => ({ call: 'isend', to })),
    reply('a', 's1'),
    reply('b', 's2'),
    reply('c', 's2'),
    reply('d', 's3'),
    { call: 'receive_by_id', ids: ['s3'] },
    { call: 'receive_by_id', ids: ['s1', 's2'] },
  ];
  expect(answersTo(steps, 'v0.1').slice(3)).toEqual([
    { returns: ['d'], cache: { s1: ['a'], s2: ['b', 'c'] } },
    { error: 'ValueError', cache: { s2: ['b', 'c'] } },
  ]);
});

it('forwards a payload of 0 as none, in v0.1', () => {
  const steps = [job, RECEIVE, { call: 'forward', message: 'q1', to: 'worker_2', payload: 0 }];
  const sentIn = (version) => answersTo(steps, version)[1].sends[0].payload;
  expect(sentIn('v0.1')).toEqual({});
  expect(sentIn('v0.3')).toBe(0);
});

it('answers itself after it has forwarded the message, and ends', () => {
  const steps = [
    job,
    RECEIVE,
    { call: 'forward', message: 'q1', to: 'worker_2' },
    { call: 'reply', message: 'q1' },
  ];
  expect(answersTo(steps, 'v0.3').at(-1)).toEqual({ exit: 64 });
  expect(answersTo(steps, 'v0.1').at(-1)).toMatchObject({ sends: [{ to: 'worker_1' }] });
});
