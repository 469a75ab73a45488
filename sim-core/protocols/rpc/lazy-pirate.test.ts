/** What the guide's `lpclient.py` did, against a server with one thread. Seconds, to 0.2 s. */
import { describe, expect, it } from 'vitest';
import { ms, seconds } from '../../base/time.ts';
import { at, when } from '../../kernel/script.ts';
import { crash, restart } from '../../network/faults.ts';
import { recvFrom, sendTo, socket } from '../zeromq/index.ts';
import { playNodes, puppet } from '../zeromq/testing/puppet.ts';
import { rpcClient, rpcServer } from './index.ts';

const takes = (...lengths) =>
  rpcServer('S', {
    work: { takes: lengths.map((length) => ({ low: ms(length), high: ms(length) })) },
  });

const onReceipt = (nth = 1) => when({ kind: 'step', node: 'S', enters: 'busy', nth }, crash('S'));
const back = (after, nth = 1) =>
  when({ kind: 'crash', nth }, restart('S'), { after: seconds(after) });

/** It answers the first request, after a second, with another one's answer. */
const wrongOnce = puppet(
  'S',
  [socket('rep', 'REP')],
  [
    [1, recvFrom('rep')],
    [1000, sendTo('rep', { as: 'reply', body: { number: 7 } })],
    [1001, recvFrom('rep')],
    [4500, sendTo('rep', { as: 'reply', body: { number: 1 } })],
  ],
);

/** How often it was asked, how often work began and ended, and what the client was told. */
function course(server, script = [], options = {}) {
  const client = rpcClient('C', { servers: ['S'], think: { low: ms(2), high: ms(2) }, ...options });
  const events = playNodes([client, server], script);
  const count = (isMeant) => events.filter(isMeant).length;
  const begun = events.find(({ kind }) => kind === 'begin');
  const ended = events.find(({ kind }) => kind === 'end');
  return {
    sends: count(({ kind, node, type }) => kind === 'call' && node === 'C' && type === 'send'),
    started: count(
      ({ kind, type, node }) => kind === 'call' && node === 'S' && type === 'received',
    ),
    finished: count(({ type }) => type === 'executed'),
    outcome: ended.why === 'ok' ? 'reply' : 'abandoned',
    at: (ended.at - begun.at) / 1e6,
  };
}

describe('the Lazy Pirate', () => {
  const away = crash('S');
  it.each([
    ['answers after 1 s', takes(1000), [], 1, 1, 1, 'reply', 1.1],
    ['always needs 3 s', takes(3000), [], 3, 3, 3, 'abandoned', 7.5],
    ['needs 3 s once, then 1 s', takes(3000, 1000), [], 2, 2, 2, 'reply', 4.1],
    ['always needs 2.6 s', takes(2600), [], 3, 3, 3, 'abandoned', 7.5],
    ['dies on receipt, stays away', takes(1000), [onReceipt()], 3, 1, 0, 'abandoned', 7.5],
    ['dies on receipt, back after 1 s', takes(1000), [onReceipt(), back(1)], 2, 2, 1, 'reply', 3.5],
    ['dies on receipt, back after 6 s', takes(1000), [onReceipt(), back(6)], 3, 2, 1, 'reply', 7.2],
    [
      'dies on receipt, back after 7 s',
      takes(1000),
      [onReceipt(), back(7)],
      3,
      2,
      1,
      'abandoned',
      7.5,
    ],
    ['never there', takes(1000), [at(500, away)], 3, 0, 0, 'abandoned', 7.5],
    [
      'there 4 s after the first send',
      takes(1000),
      [at(500, away), back(4)],
      3,
      2,
      2,
      'reply',
      6.2,
    ],
    [
      'dies on receipt three times',
      takes(1000),
      [1, 2, 3].flatMap((nth) => [onReceipt(nth), back(0.2, nth)]),
      3,
      3,
      0,
      'abandoned',
      7.5,
    ],
  ])('%s', (_server, server, script, sends, started, finished, outcome, when) => {
    const course_ = course(server, script);
    expect(course_).toMatchObject({ sends, started, finished, outcome });
    expect(Math.abs(course_.at - when)).toBeLessThan(0.2);
  });

  it('hears nothing more after a wrong reply, and asks again when its time is over', () => {
    const { sends, started, outcome, at: when } = course(wrongOnce);
    expect({ sends, started, outcome }).toEqual({ sends: 2, started: 2, outcome: 'reply' });
    expect(Math.abs(when - 4.5)).toBeLessThan(0.2);
  });

  it('with a time-out of 0 has sent three times at once, and gives up', () => {
    const patience = [0, 0, 0].map((low) => ({ low, high: low }));
    const { sends, outcome, at: gaveUp } = course(takes(1), [], { patience });
    expect({ sends, outcome, gaveUp }).toEqual({ sends: 3, outcome: 'abandoned', gaveUp: 0 });
  });
});
