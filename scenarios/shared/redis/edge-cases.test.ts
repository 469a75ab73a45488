/** Redis edge cases: replicas, `WAIT`, failing scripts and integers, as in Redis 7.0.15. */
import { describe, expect, it } from 'vitest';
import { ms } from '../../../sim-core/base/time.ts';
import { at } from '../../../sim-core/kernel/schedule/script.ts';
import { crash, pause, restart, resume } from '../../../sim-core/network/faults.ts';
import { playNodes, puppet } from '../zeromq/testing/puppet.ts';
import { redis, redisClient, redisServer } from './index.ts';

const SET = (value, options = {}) => ({ type: 'SET', key: 'k', value, ...options });
const ON_KEY = (type) => ({ type, key: 'k' });
const EVAL = (script, ...args) => ({ type: 'EVAL', script, keys: ['k', 'counter'], args });
const WAIT = { type: 'WAIT', replicas: 1, timeout: 100 };

/** A and B are clients of the master M, C of the replica R. A call is `[ms, client, command]`. */
function collectReplies(calls, script = [], options = {}) {
  const clients = Object.entries({ A: 'M', B: 'M', C: 'R' }).map(([name, server]) => {
    const acts = calls.flatMap(([time, who, command]) =>
      who === name ? [[time, redis(command)]] : [],
    );
    return puppet(name, [redisClient(server)], acts);
  });
  const servers = [
    redisServer('M', { copies: ['R'] }),
    redisServer('R', { master: 'M', ...options }),
  ];
  return playNodes([...clients, ...servers], script, 2000)
    .filter(({ kind, type }) => kind === 'call' && type === 'result')
    .map(({ data: { value, error } }) => error || value);
}

describe('a replica', () => {
  it.each([
    [ON_KEY('GET'), null],
    [ON_KEY('PTTL'), -2],
    [ON_KEY('EXISTS'), 0],
    [EVAL('delete if mine', 'A'), 0],
  ])('hides an expired key while its master is paused: %j', (command, reply) => {
    const calls = [
      [10, 'A', SET('A', { PX: 400 })],
      [600, 'C', command],
    ];
    expect(collectReplies(calls, [at(ms(100), pause('M'))])).toEqual(['OK', reply]);
  });

  it.each([
    SET('A', { PX: 1000 }),
    { type: 'PEXPIRE', key: 'k', milliseconds: 1000 },
    EVAL('renew if mine', 'A', '1000'),
  ])('gives a delayed write the same deadline as on the master: %j', (write) => {
    const calls = [
      [5, 'A', SET('A')],
      [10, 'A', write],
      [660, 'C', ON_KEY('PTTL')],
    ];
    const script = [at(ms(8), pause('R')), at(ms(610), resume('R'))];
    expect(collectReplies(calls, script).at(-1)).toBe(350);
  });

  it('runs a script until it writes, and rejects every script with a shebang', () => {
    const calls = [
      [10, 'A', SET('A')],
      [20, 'C', EVAL('delete if mine', 'B')],
      [30, 'C', EVAL('delete if mine', 'A')],
      [40, 'C', ON_KEY('GET')],
    ];
    const rejected = expect.stringContaining('READONLY');
    expect(collectReplies(calls)).toEqual(['OK', 0, rejected, 'A']);
    expect(collectReplies(calls, [], { shebang: true })).toEqual(['OK', rejected, rejected, 'A']);
  });

  it('rejects WAIT', () => {
    expect(collectReplies([[10, 'C', WAIT]])).toEqual([expect.stringContaining('ERR WAIT')]);
  });
});

describe('WAIT', () => {
  it('covers the writes up to the last command of its own client', () => {
    const calls = [
      [10, 'A', SET('A')],
      [20, 'B', WAIT],
      [30, 'A', WAIT],
      [200, 'B', ON_KEY('GET')],
      [210, 'B', WAIT],
    ];
    expect(collectReplies(calls, [at(ms(5), pause('R'))])).toEqual(['OK', 1, 0, 'A', 0]);
  });

  it('does not count a replica while it is disconnected', () => {
    const calls = [
      [10, 'A', SET('A')],
      [100, 'B', WAIT],
      [1500, 'B', WAIT],
    ];
    const script = [at(ms(50), crash('R')), at(ms(300), restart('R'))];
    expect(collectReplies(calls, script)).toEqual(['OK', 0, 1]);
  });
});

it('ends a script with the error of its first failed call', () => {
  const hash = { type: 'HSET', key: 'k', field: 'f', value: '1' };
  const calls = [
    [10, 'A', hash],
    [20, 'A', EVAL('delete if mine', 'A')],
  ];
  expect(collectReplies(calls)).toEqual([1, expect.stringContaining('WRONGTYPE')]);
});

it.each([
  ...['007', '-0', '+1', '9223372036854775808'].map((text) => [
    text,
    expect.stringContaining('not an integer'),
  ]),
  ['-1', 0],
  ['1000000000000000', 1_000_000_000_000_001],
  ['-9223372036854775808', '-9223372036854775807'],
  ['9223372036854775807', expect.stringContaining('would overflow')],
])('INCR parses %s as Redis does', (value, reply) => {
  expect(
    collectReplies([
      [10, 'A', SET(value)],
      [20, 'A', ON_KEY('INCR')],
    ]),
  ).toEqual(['OK', reply]);
});
