/**
 * Known-answer tests: replies observed from Redis 7.0.15 to sequential commands from several
 * clients.
 */
import { describe, expect, it } from 'vitest';
import { crash, heal, isolate, restart } from '../../../sim-core/network/faults.ts';
import { ms } from '../../../sim-core/base/time.ts';
import { at } from '../../../sim-core/kernel/schedule/script.ts';
import { playNodes, puppet } from '../zeromq/testing/puppet.ts';
import { redis, redisClient, redisServer } from './index.ts';

const GET = (key) => redis({ type: 'GET', key });
const SET = (key, value, options = {}) => redis({ type: 'SET', key, value, ...options });
const EVAL = (script, keys, ...args) => redis({ type: 'EVAL', script, keys, args });

/** Commands of a lock client. The lease lasts 200 ms. */
const LEASE = {
  take: (who) => SET('lock', who, { NX: true, PX: 200 }),
  delete: () => redis({ type: 'DEL', key: 'lock' }),
  look: () => GET('lock'),
  number: () => redis({ type: 'INCR', key: 'counter' }),
  'delete-if-mine': (who) => EVAL('delete if mine', ['lock'], who),
  'renew-if-mine': (who) => EVAL('renew if mine', ['lock'], who, '200'),
  'take-with-number': (who) => EVAL('take with number', ['lock', 'counter'], who, '200'),
};

/** Returns each command's reply, allowing 3 ms for each. A numeric step waits that many ms. */
function collectReplies(steps, { nodes = [redisServer('R')], script = [], servers = ['R'] } = {}) {
  let now = 1;
  const acts = steps.flatMap((step) => {
    if (typeof step === 'number') {
      now += step;
      return [];
    }
    now += 3;
    return [[now, ...step]];
  });
  const clients = [...new Set(acts.map(([, who]) => who))].map((who) => {
    const own = acts.filter((act) => act[1] === who);
    return puppet(
      who,
      [redisClient(...servers)],
      own.map(([time, , commands]) => [time, commands]),
    );
  });
  const results = playNodes([...clients, ...nodes], script, now + 1000).filter(
    ({ kind, type, peerPart }) => kind === 'call' && type === 'result' && peerPart === 'program',
  );
  return results.map(({ data: { value, error } }) => error || value);
}

it.each([
  ['rejected, then free after expiry', 'A take OK, B take null, 250, B take OK, B look B'],
  [
    'a plain delete removes another client’s lock',
    'A take OK, 250, B take OK, A delete 1, C take OK',
  ],
  [
    'a client deletes only its own lock',
    'A take OK, 250, B take OK, A delete-if-mine 0, C take null, B delete-if-mine 1, C take OK',
  ],
  [
    'renewal in time, then too late',
    'A take OK, 120, A renew-if-mine 1, 120, B take null, 120, A renew-if-mine 0, B take OK',
  ],
  [
    'token fetched separately: the late holder gets the higher one',
    'A take OK, 250, B take OK, B number 1, A number 2',
  ],
  [
    'token issued with the lock: increases with each holder',
    'A take-with-number 1, B take-with-number null, 250, B take-with-number 2',
  ],
  [
    'retry after a lost reply: rejected by the client’s own lock',
    'A take OK, A take null, A look A',
  ],
])('%s', (_, sequence) => {
  const steps = sequence.split(', ').map((step) => step.split(' '));
  const commands = steps.map(([who, what]) => (what ? [who, LEASE[what](who)] : Number(who)));
  const expected = steps.flatMap(([, what, reply]) => (what ? [reply] : []));
  expect(collectReplies(commands).map(String)).toEqual(expected);
});

describe('commands by data type', () => {
  const HSET = (key, field, value) => redis({ type: 'HSET', key, field, value });
  const hash = (type, field) => redis({ type, key: 'h', ...(field ? { field } : {}) });
  it.each([
    ['strings', [SET('n', '9'), redis({ type: 'INCR', key: 'n' }), GET('n')], ['OK', 10, '10']],
    [
      'hashes',
      [HSET('h', 'a', '1'), HSET('h', 'a', '2'), HSET('h', 'b', '3'), hash('HGET', 'a')],
      [1, 0, 1, '2'],
    ],
    [
      'a hash is deleted with its last field',
      [HSET('h', 'a', '1'), hash('HLEN'), hash('HKEYS'), hash('HDEL', 'a'), hash('EXISTS')],
      [1, 1, ['a'], 1, 0],
    ],
    [
      'a string is not a hash, and text is not an integer',
      [SET('s', 'x'), HSET('s', 'a', '1'), redis({ type: 'INCR', key: 's' })],
      [
        'OK',
        'ResponseError: WRONGTYPE Operation against a key holding the wrong kind of value',
        'ResponseError: ERR value is not an integer or out of range',
      ],
    ],
    [
      'an expiry time must be positive',
      [SET('s', 'x', { PX: 0 }), GET('s')],
      ["ResponseError: ERR invalid expire time in 'set' command", null],
    ],
    [
      'SETNX and FLUSHDB',
      [
        redis({ type: 'SETNX', key: 's', value: 'x' }),
        redis({ type: 'SETNX', key: 's', value: 'y' }),
        redis({ type: 'FLUSHDB' }),
        GET('s'),
      ],
      [1, 0, 'OK', null],
    ],
  ])('%s', (_, commands, replies) => {
    expect(collectReplies(commands.map((one) => ['A', one]))).toEqual(replies);
  });
});

describe('a restart', () => {
  const steps = [['A', SET('car', 'roadster')], 30, ['A', GET('car')]];
  const script = [at(ms(10), crash('R')), at(ms(20), restart('R'))];
  it.each([
    ['without persistence loses all data', false, null],
    ['with persistence keeps all data', true, 'roadster'],
  ])('%s', (_, keeps, expected) => {
    expect(collectReplies(steps, { nodes: [redisServer('R', { keeps })], script })).toEqual([
      'OK',
      expected,
    ]);
  });
});

describe('a replica', () => {
  const nodes = [
    redisServer('R', { copies: ['C'] }),
    redisServer('C', { master: 'R', failover: { low: ms(50), high: ms(50) } }),
  ];
  const servers = ['R', 'C'];

  it('rejects writes and serves reads from its own data', () => {
    const steps = [['A', SET('car', 'roadster')], 10, ['B', GET('car')], ['B', SET('car', 'x')]];
    expect(collectReplies(steps, { nodes, servers: ['C'] }).slice(1)).toEqual([
      null,
      "ResponseError: READONLY You can't write against a read only replica.",
    ]);
  });

  it('takes over from a crashed master and loses unreplicated writes', () => {
    const steps = [['A', SET('car', 'old')], 20, ['A', SET('car', 'new')], 200, ['A', GET('car')]];
    // The replica is isolated during the second write.
    const script = [at(ms(10), isolate('C')), at(ms(40), crash('R')), at(ms(41), heal())];
    expect(collectReplies(steps, { nodes, servers, script })).toEqual(['OK', 'OK', 'old']);
  });

  it('keeps its data when the old master restarts and becomes its replica', () => {
    const steps = [
      ['A', SET('car', 'old')],
      150,
      ['A', SET('car', 'new')],
      100,
      ['A', GET('car')],
      ['B', SET('car', 'x')],
      10,
      ['A', GET('car')],
    ];
    const script = [at(ms(20), crash('R')), at(ms(200), restart('R'))];
    const [first, ...later] = collectReplies(steps, { nodes, servers, script });
    expect([first, ...later].filter((reply) => reply === 'new')).toHaveLength(2);
    expect(later.join()).not.toContain('null');
  });

  it('expires a key even after its master has crashed', () => {
    const steps = [
      ['A', SET('car', 'x', { PX: 200 })],
      170,
      ['A', GET('car')],
      40,
      ['A', GET('car')],
    ];
    expect(collectReplies(steps, { nodes, servers, script: [at(ms(20), crash('R'))] })).toEqual([
      'OK',
      'x',
      null,
    ]);
  });

  it('is awaited by WAIT until the timeout', () => {
    const wait = redis({ type: 'WAIT', replicas: 1, timeout: 100 });
    const steps = [['A', SET('car', 'new')], ['A', wait], 200];
    expect(collectReplies(steps, { nodes })).toEqual(['OK', 1]);
    expect(collectReplies(steps, { nodes, script: [at(0, isolate('C'))] })).toEqual(['OK', 0]);
  });
});

it('fails a call immediately if the server is down, and a pending call if it crashes', () => {
  const steps = [['A', GET('car')], 20, ['A', GET('car')], 30, ['A', GET('car')]];
  const script = [at(ms(5), crash('R')), at(ms(40), restart('R'))];
  expect(collectReplies(steps, { script })).toEqual([
    'ConnectionError: Connection closed by server.',
    'ConnectionError: Connection refused.',
    null,
  ]);
});
