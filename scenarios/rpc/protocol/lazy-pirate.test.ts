/**
 * Known-answer tests, recorded from the guide's `lpclient.py` against a single-threaded server.
 * Times are in seconds, with a tolerance of 0.2 s.
 */
import { describe, expect, it } from 'vitest';
import { ms, seconds } from '../../../sim-core/base/time.ts';
import { at, when } from '../../../sim-core/kernel/schedule/script.ts';
import { crash, restart } from '../../../sim-core/network/faults.ts';
import { recvFrom, sendTo, socket } from '../../shared/zeromq/index.ts';
import { playNodes, puppet } from '../../shared/zeromq/testing/puppet.ts';
import { rpcClient, rpcServer } from './index.ts';

const serverTaking = (...lengths) =>
  rpcServer('S', {
    work: { takes: lengths.map((length) => ({ low: ms(length), high: ms(length) })) },
  });

const crashOnReceipt = (nth = 1) =>
  when({ kind: 'step', node: 'S', enters: 'busy', nth }, crash('S'));
const restartAfter = (after, nth = 1) =>
  when({ kind: 'crash', nth }, restart('S'), { after: seconds(after) });

/**
 * A server that responds to the first request, after a second, with the reply to a different
 * request.
 */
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

/**
 * Runs the client. Returns the number of attempts, of executions started and finished, and the
 * call's outcome.
 */
function runClient(server, script = [], options = {}) {
  const client = rpcClient('C', { servers: ['S'], think: { low: ms(2), high: ms(2) }, ...options });
  const events = playNodes([client, server], script);
  const count = (matches) => events.filter(matches).length;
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
  const serverCrash = crash('S');
  it.each([
    ['server replies after 1 s', serverTaking(1000), [], 1, 1, 1, 'reply', 1.1],
    ['server always needs 3 s', serverTaking(3000), [], 3, 3, 3, 'abandoned', 7.5],
    ['server needs 3 s once, then 1 s', serverTaking(3000, 1000), [], 2, 2, 2, 'reply', 4.1],
    ['server always needs 2.6 s', serverTaking(2600), [], 3, 3, 3, 'abandoned', 7.5],
    [
      'server crashes on receipt and stays down',
      serverTaking(1000),
      [crashOnReceipt()],
      3,
      1,
      0,
      'abandoned',
      7.5,
    ],
    [
      'server crashes on receipt, restarts after 1 s',
      serverTaking(1000),
      [crashOnReceipt(), restartAfter(1)],
      2,
      2,
      1,
      'reply',
      3.5,
    ],
    [
      'server crashes on receipt, restarts after 6 s',
      serverTaking(1000),
      [crashOnReceipt(), restartAfter(6)],
      3,
      2,
      1,
      'reply',
      7.2,
    ],
    [
      'server crashes on receipt, restarts after 7 s',
      serverTaking(1000),
      [crashOnReceipt(), restartAfter(7)],
      3,
      2,
      1,
      'abandoned',
      7.5,
    ],
    ['server is never up', serverTaking(1000), [at(500, serverCrash)], 3, 0, 0, 'abandoned', 7.5],
    [
      'server starts 4 s after the first send',
      serverTaking(1000),
      [at(500, serverCrash), restartAfter(4)],
      3,
      2,
      2,
      'reply',
      6.2,
    ],
    [
      'server crashes on receipt three times',
      serverTaking(1000),
      [1, 2, 3].flatMap((nth) => [crashOnReceipt(nth), restartAfter(0.2, nth)]),
      3,
      3,
      0,
      'abandoned',
      7.5,
    ],
  ])('%s', (_server, server, script, sends, started, finished, outcome, when) => {
    const result = runClient(server, script);
    expect(result).toMatchObject({ sends, started, finished, outcome });
    expect(Math.abs(result.at - when)).toBeLessThan(0.2);
  });

  it('receives nothing more after a wrong reply, and retries on its timeout', () => {
    const { sends, started, outcome, at: when } = runClient(wrongOnce);
    expect({ sends, started, outcome }).toEqual({ sends: 2, started: 2, outcome: 'reply' });
    expect(Math.abs(when - 4.5)).toBeLessThan(0.2);
  });

  it('makes three attempts at once and gives up if its timeout is 0', () => {
    const timeout = [0, 0, 0].map((low) => ({ low, high: low }));
    const { sends, outcome, at: gaveUp } = runClient(serverTaking(1), [], { patience: timeout });
    expect({ sends, outcome, gaveUp }).toEqual({ sends: 3, outcome: 'abandoned', gaveUp: 0 });
  });
});
