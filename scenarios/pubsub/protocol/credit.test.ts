/**
 * Tests of credit-based flow control. A publisher sends exactly as many messages as a subscriber
 * has requested.
 */
import { expect, it } from 'vitest';
import { ms } from '../../../sim-core/base/time.ts';
import { definePart } from '../../../sim-core/kernel/parts/part.ts';
import { recvFrom, sendTo, socket } from '../../shared/zeromq/index.ts';
import { play, puppet } from '../../shared/zeromq/testing/puppet.ts';
import { openSubscriber, receive } from './nodes/calls.ts';
import { publisher } from './index.ts';
import { subscriberMachine } from './nodes/subscriber.machine.ts';

const more = (when, body) => [when, sendTo('it', { as: 'more', body })];

it.each([
  ['at once', [more(5, 4)]],
  ['two by two', [more(5, 2), more(80, 2)]],
  ['partly before the earlier credit is used up', [more(5, 2), more(6, 2)]],
])('four numbers arrive if they are requested %s', (_how, requests) => {
  const handshake = { by: 'sleep', sleep: 0 };
  const reads = Array.from({ length: 6 }, () => [100, recvFrom('it', { timeout: 0 })]);
  const { told } = play(
    [
      publisher('P', { handshake, subscribers: 1, start: 0, news: 6, gap: ms(10), onCredit: true }),
      puppet('A', [socket('it', 'DEALER', { connects: ['P/news'] })], [...requests, ...reads]),
    ],
    [],
    200,
  );
  const got = told.filter(({ type, error }) => type === 'received' && error === '');
  expect(got.map(({ body }) => body)).toEqual([1, 2, 3, 4]);
});

it('a subscriber grants no extra credit after a receive times out', () => {
  const handshake = { by: 'sleep', sleep: ms(50) };
  const options = { sockets: ['news'], topic: 'news', credit: 2 };
  const parts = [
    definePart({
      name: 'subscriber',
      machine: subscriberMachine,
      options,
      timers: {},
      durable: [],
    }),
    socket('news', 'DEALER', { connects: ['P/news'], opens: false }),
  ];
  const waits = [10, 20, 30].map((when) => [when, receive(ms(1))]);
  const { events } = play(
    [
      publisher('P', { handshake, subscribers: 1, start: 0, news: 6, gap: 0, onCredit: true }),
      puppet('A', parts, [[5, openSubscriber()], ...waits]),
    ],
    [],
    100,
  );
  const sent = events.filter(({ kind, node, type }) => `${kind} ${node} ${type}` === 'send P news');
  expect(sent).toHaveLength(2);
});
