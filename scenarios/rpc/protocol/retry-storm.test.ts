/**
 * Known-answer test, recorded from n simultaneous instances of `lpclient.py` against one REP server
 * that takes 0.9 s per request.
 */
import { expect, it } from 'vitest';
import { ms, seconds } from '../../../sim-core/base/time.ts';
import { playNodes } from '../../shared/zeromq/testing/puppet.ts';
import { rpcClient, rpcServer } from './index.ts';

const NOW = { low: ms(1), high: ms(1) };

it.each([
  [2, [0.9, 1.8], 2],
  [3, [1.0, 1.9, 3.7], 4],
  [4, [0.9, 1.8, 4.5, 6.4], 7],
  [5, [1.0, 1.8], 11],
])('%i clients: replies at %o s, %i executions', (clients, expected, executions) => {
  const names = Array.from({ length: clients }, (_, n) => `C${n + 1}`);
  const work = { takes: [{ low: ms(900), high: ms(900) }] };
  const events = playNodes([
    ...names.map((name) => rpcClient(name, { servers: ['S'], think: NOW })),
    rpcServer('S', { work }),
  ]);
  const ends = events.filter(({ kind }) => kind === 'end');
  const replyTimes = ends.filter(({ why }) => why === 'ok').map(({ at }) => at / seconds(1));
  expect(replyTimes).toHaveLength(expected.length);
  replyTimes.forEach((at, n) => expect(Math.abs(at - expected[n])).toBeLessThan(0.2));
  expect(ends.filter(({ why }) => why === 'info')).toHaveLength(clients - expected.length);
  expect(events.filter(({ type }) => type === 'executed')).toHaveLength(executions);
});
