/**
 * Known-answer tests of what a subscriber receives. The expectations were observed with libzmq
 * 4.3.4 on one machine, with a message about every 0.2 ms. Here messages take a millisecond each
 * way.
 */
import { describe, expect, it } from 'vitest';
import { ms } from '../../../sim-core/base/time.ts';
import { at } from '../../../sim-core/kernel/schedule/script.ts';
import { crash, restart } from '../../../sim-core/network/faults.ts';
import { recvFrom, sendTo, socket } from '../../shared/zeromq/index.ts';
import { play, puppet } from '../../shared/zeromq/testing/puppet.ts';

const PUBLISHER = { connects: ['P/it'] };

/** Sends one message per millisecond, starting at 1 ms. Each body is its send time. */
function everyMillisecond(count, start = 1) {
  return Array.from({ length: count }, (_, n) => [start + n, publishOn('news', start + n)]);
}

function publishOn(topic, body) {
  return sendTo('it', { as: 'news', envelope: [topic], body, timeout: 0 });
}

/** Reads all queued messages, late in the run. */
function readsAll(count, start = 900) {
  return Array.from({ length: count }, (_, n) => [start + n, recvFrom('it', { timeout: 0 })]);
}

function receivedBy(node, { told }) {
  return told.filter((one) => one.node === node && one.error === '').map(({ body }) => body);
}

function subscribes(name, topics, options = {}) {
  return puppet(name, [socket('it', 'SUB', { ...PUBLISHER, topics, ...options })], readsAll(60));
}

describe('a subscription', () => {
  const topics = ['ring', 'ringing', 'Ring', 'rin', ''];

  it.each([
    ['ring', ['ring', 'ringing']],
    ['', topics],
    ['rings', []],
    [null, []],
  ])('to “%s” matches by byte prefix', (topic, expected) => {
    const publishes = puppet(
      'P',
      [socket('it', 'PUB')],
      topics.map((one, n) => [20 + n, publishOn(one, one)]),
    );
    const played = play([publishes, subscribes('A', topic === null ? [] : [topic])], [], 1000);
    expect(receivedBy('A', played)).toEqual(expected);
  });

  it.each([
    [false, 1],
    [true, 3],
  ])('to one topic by three nodes reaches an XPUB (VERBOSE %s) %i times', (verbose, times) => {
    const publishes = puppet('P', [socket('it', 'XPUB', { verbose })], readsAll(3));
    const played = play([publishes, ...['A', 'B', 'C'].map((name) => subscribes(name, ['ring']))]);
    expect(receivedBy('P', played)).toEqual(
      Array.from({ length: times }, () => ({ subscribes: 'ring' })),
    );
  });
});

describe('a slow joiner', () => {
  it('misses what is published before its subscription arrives', () => {
    const publishes = puppet('P', [socket('it', 'PUB')], everyMillisecond(20));
    const [first] = receivedBy('A', play([publishes, subscribes('A', [''])], [], 1000));
    // Connect, handshake reply and subscription take three milliseconds.
    expect(first).toBe(3);
  });

  it('also misses messages if the publisher is the one that connects', () => {
    const publishes = puppet(
      'P',
      [socket('it', 'PUB', { connects: ['A/it'] })],
      everyMillisecond(20),
    );
    const binds = (reads) => puppet('A', [socket('it', 'SUB', { topics: [''] })], reads);
    const [first] = receivedBy('A', play([publishes, binds(readsAll(60, 0))], [], 1000));
    // The greeting and the subscription take two milliseconds.
    expect(first).toBe(2);
    // A bound socket sends its subscription only when its program next calls it.
    const [late] = receivedBy('A', play([publishes, binds(readsAll(60, 10))], [], 1000));
    expect(late).toBe(11);
  });

  it('misses one reconnect interval of messages after the publisher restarts', () => {
    const publishes = puppet('P', [socket('it', 'PUB')], everyMillisecond(300));
    const script = [at(ms(50), crash('P')), at(ms(51), restart('P'))];
    const reads = readsAll(400, 500);
    const subscriber = puppet('A', [socket('it', 'SUB', { ...PUBLISHER, topics: [''] })], reads);
    const received = receivedBy('A', play([publishes, subscriber], script, 1000));
    const gap = received.findIndex((one, index) => one !== (received[index - 1] ?? one - 1) + 1);
    // After its restart, the publisher starts at 1 again.
    expect(received[gap - 1]).toBe(48);
    expect(received[gap]).toBeGreaterThan(100);
    expect(received[gap]).toBeLessThan(205);
    expect(received.at(-1)).toBe(300);
  });
});
