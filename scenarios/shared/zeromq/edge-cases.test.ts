/**
 * Tests of subscriptions, identities and closed connections, as libzmq 4.3.4 handles them over TCP.
 */
import { describe, expect, it } from 'vitest';
import { ms } from '../../../sim-core/base/time.ts';
import { at } from '../../../sim-core/kernel/schedule/script.ts';
import { crash } from '../../../sim-core/network/faults.ts';
import { callSocket, connectTo, recvFrom, sendTo, simplifiedSocket, socket } from './index.ts';
import { play, puppet } from './testing/puppet.ts';

const send = (body, ...envelope) => sendTo('it', { as: 'message', body, envelope, timeout: 0 });
const recv = recvFrom('it', { timeout: 0 });
const close = callSocket('it', 'close');
const open = (set?) => callSocket('it', 'open', set);
const disconnect = connectTo('it', 'disconnect', 'A/it');
const to = (node, options = {}) => ({ connects: [`${node}/it`], ...options });

/**
 * Returns the results of A's calls. The steps are 400 ms apart, and each is a call by A or `[node,
 * call]`. A socket is `[type, options]`.
 */
function collectResults(sockets, steps, script = []) {
  const calls = steps.map((step) => (Array.isArray(step) ? step : ['A', step]));
  const nodes = Object.entries(sockets).map(([node, [type, options, create = socket]]) => {
    const acts = calls.flatMap(([who, call], n) => (who === node ? [[400 * (n + 1), call]] : []));
    return puppet(node, [create('it', type, options)], acts);
  });
  const results = play(nodes, script).told.filter(({ node }) => node === 'A');
  return results.map(({ error, body }) => error || (body ?? 'ok'));
}

describe('an XPUB', () => {
  const subscriber = ['SUB', to('A', { topics: ['t'] })];
  const subscribes = { subscribes: 't' };
  const cancels = { cancels: 't' };

  it('reads a cancel when the last subscriber has closed or crashed', () => {
    const sockets = { A: ['XPUB'], B: subscriber, C: subscriber };
    const steps = [recv, ['B', close], recv, recv];
    const results = [subscribes, 'EAGAIN', cancels];
    expect(collectResults(sockets, steps, [at(ms(1300), crash('C'))])).toEqual(results);
  });

  it('reads a cancel before the next subscription', () => {
    const steps = [['B', close], ['B', open()], recv, recv, recv];
    const results = [subscribes, cancels, subscribes];
    expect(collectResults({ A: ['XPUB'], B: subscriber }, steps)).toEqual(results);
  });

  it.each([
    [true, subscribes],
    [false, 'EAGAIN'],
  ])('reads a repeated subscription if verbose: %s', (verbose, second) => {
    const sockets = { A: ['XPUB', { verbose }], B: subscriber, C: subscriber };
    expect(collectResults(sockets, [recv, recv])).toEqual([subscribes, second]);
  });
});

describe('disconnect', () => {
  const pair = (linger) => ({ A: ['PULL', { opens: false }], B: ['PUSH', to('A', { linger })] });
  const leave = [
    ['B', send(1)],
    ['B', disconnect],
  ];

  it.each([
    [-1, 1],
    [ms(1000), 1],
    [ms(100), 'EAGAIN'],
    [0, 'EAGAIN'],
  ])('sends what is queued for as long as LINGER %i allows', (linger, result) => {
    const steps = [...leave, open(), ['B', send(2)], recv, recv];
    expect(collectResults(pair(linger), steps)).toEqual([result, 'EAGAIN']);
  });

  it('does not disturb a new connection to the same address', () => {
    const again = ['B', connectTo('it', 'connect', 'A/it')];
    const steps = [...leave, again, open(), recv, ['B', send(2)], recv];
    expect(collectResults(pair(-1), steps)).toEqual([1, 2]);
  });
});

describe('socket types', () => {
  it.each([
    ['REQ', 'PULL', 'EAGAIN'],
    ['PUSH', 'SUB', 'EAGAIN'],
    ['PUSH', 'DEALER', 'EAGAIN'],
    ['REQ', 'DEALER', 'EAGAIN'],
    ['DEALER', 'DEALER', 1],
  ])('%s to %s: %s', (sender, receiver, result) => {
    const sockets = { A: [receiver, { topics: [''] }], B: [sender, to('A')] };
    expect(collectResults(sockets, [['B', send(1)], recv])).toEqual([result]);
  });

  it('are checked by the connecting socket if only its peer announces a type', () => {
    const sockets = { A: ['PULL'], B: ['REQ', to('A'), simplifiedSocket] };
    expect(collectResults(sockets, [['B', send(1)], recv])).toEqual(['EAGAIN']);
  });
});

describe('an identity', () => {
  it('is fixed at first use by a connecting ROUTER, even while the peer is down', () => {
    const sockets = {
      B: ['DEALER', { identity: 'old' }],
      A: ['ROUTER', to('B', { mandatory: true })],
    };
    const steps = [
      ['B', close],
      send(1, 'old'),
      ['B', open({ identity: 'new' })],
      send(2, 'new'),
      send(3, 'old'),
    ];
    expect(collectResults(sockets, steps)).toEqual(['ok', 'EHOSTUNREACH', 'ok']);
  });

  it.each([
    ['a ROUTER', ['ROUTER'], 'EAGAIN'],
    ['a ROUTER with HANDOVER', ['ROUTER', { handover: true }], 2],
    ['a DEALER', ['DEALER'], 2],
  ])('is reused while its closed socket has an unread message, at %s', (_, A, second) => {
    const sockets = { A, B: ['DEALER', to('A', { identity: 'x' })] };
    const steps = [send(1), close, open(), send(2)].map((call) => ['B', call]);
    expect(collectResults(sockets, [...steps, recv, recv])).toEqual([1, second]);
  });
});

it('with IMMEDIATE, the next send discards what a broken connection left unread', () => {
  const sockets = { B: ['DEALER'], A: ['DEALER', to('B', { immediate: true })] };
  const steps = [['B', send(1)], ['B', send(2)], ['B', close], recv, send(3), recv];
  expect(collectResults(sockets, steps)).toEqual([1, 'EAGAIN', 'EAGAIN']);
});

it.each([0, ms(100)])('a relaxed REQ with a full queue fails a send with timeout %i', (timeout) => {
  const sockets = {
    B: ['REP', { opens: false }],
    A: ['REQ', to('B', { relaxed: true, sndhwm: 1 })],
  };
  const second = sendTo('it', { as: 'message', body: 2, timeout });
  expect(collectResults(sockets, [send(1), second, recv])).toEqual(['ok', 'EAGAIN', 'EFSM']);
});
