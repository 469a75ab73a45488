/**
 * Tests of each option that fixes a bug in the guide's queue or worker, and of the Simple Pirate.
 * Times are in milliseconds.
 */
import { describe, expect, it } from 'vitest';
import { ms, seconds } from '../../../../sim-core/base/time.ts';
import { at } from '../../../../sim-core/kernel/schedule/script.ts';
import { crash, restart } from '../../../../sim-core/network/faults.ts';
import { rpcClient } from '../index.ts';
import { callSocket, recvFrom, sendTo, socket } from '../../../shared/zeromq/index.ts';
import { play, puppet } from '../../../shared/zeromq/testing/puppet.ts';
import { pirateQueue, pirateWorker } from './index.ts';
import { HEARTBEAT, READY } from './messages.ts';

const exactly = (micros) => ({ low: micros, high: micros });
const ready = sendTo('it', { as: 'READY', body: READY });
const heartbeat = sendTo('it', { as: 'HEARTBEAT', body: HEARTBEAT });

const worker = (name, ...acts) => {
  const options = { identity: name, connects: ['Q/backend'], linger: 0 };
  return puppet(name, [socket('it', 'DEALER', options)], acts);
};

/** A client that uses a new socket for each attempt. */
const client = (name, ...times) => {
  const body = { client: name, number: 1 };
  const request = sendTo('it', { as: 'request', body, about: `${name}#1` });
  const reopen = (when) => [
    [when, callSocket('it', 'close')],
    [when, callSocket('it', 'open')],
  ];
  const acts = times.flatMap((when, n) => [...(n > 0 ? reopen(when) : []), [when, request]]);
  const options = { connects: ['Q/frontend'], linger: 0 };
  return puppet(name, [socket('it', 'REQ', options)], [...acts, [times.at(-1), recvFrom('it')]]);
};

/** Lists which worker was sent which request, in order. */
function listAssignments({ events }) {
  return events
    .filter(({ kind, node, peer }) => kind === 'send' && node === 'Q' && peer.startsWith('W'))
    .filter(({ request }) => request !== '')
    .map(({ peer, request }) => `${request} to ${peer}`);
}

describe('a heartbeat from a busy worker', () => {
  const nodes = [worker('W', [10, ready], [30, heartbeat]), client('A', 20), client('B', 40)];

  it.each([
    ['relists the worker', {}, ['A#1 to W', 'B#1 to W']],
    ['does not relist it if heartbeats only renew', { heartbeatsList: false }, ['A#1 to W']],
  ])('%s', (_name, options, expected) => {
    expect(listAssignments(play([pirateQueue('Q', options), ...nodes], [], 100))).toEqual(expected);
  });

  it('still keeps an idle worker listed if heartbeats only renew', () => {
    const beats = [1000, 2000, 3000].map((when) => [when, heartbeat]);
    const played = play(
      [
        pirateQueue('Q', { heartbeatsList: false }),
        worker('W', [10, ready], ...beats),
        client('A', 4500),
      ],
      [],
      5000,
    );
    expect(listAssignments(played)).toEqual(['A#1 to W']);
  });
});

it('a request waits in its socket until a worker is ready', () => {
  const workerNode = worker('W', [10, ready], [60, heartbeat]);
  const { events } = play(
    [pirateQueue('Q'), workerNode, client('A', 20), client('B', 30)],
    [],
    100,
  );
  const received = events.filter(
    ({ node, type, peerPart }) => node === 'Q' && type === 'received' && peerPart === 'queue',
  );
  expect(received.map(({ data }) => data.as)).toEqual(['READY', 'request', 'HEARTBEAT', 'request']);
});

describe('a job for a worker that has closed its socket', () => {
  const leaves = worker('W1', [10, ready], [20, callSocket('it', 'close')]);
  const nodes = [leaves, worker('W2', [15, ready]), client('A', 30)];

  it('is dropped', () => {
    const played = play([pirateQueue('Q'), ...nodes], [], 100);
    expect(listAssignments(played)).toEqual([]);
    expect(played.events.filter(({ type }) => type === 'dropped')).toHaveLength(1);
  });

  it('goes to the next worker with ROUTER_MANDATORY', () => {
    const queue = pirateQueue('Q', { mandatory: true });
    expect(listAssignments(play([queue, ...nodes], [], 100))).toEqual(['A#1 to W2']);
  });

  it('waits with ROUTER_MANDATORY until there is a worker', () => {
    const queue = pirateQueue('Q', { mandatory: true });
    const late = [leaves, worker('W2', [50, ready]), client('A', 30)];
    expect(listAssignments(play([queue, ...late], [], 100))).toEqual(['A#1 to W2']);
  });

  it('avoids that worker once ROUTER_MANDATORY has reported a failed heartbeat', () => {
    const beats = worker('W2', [15, ready], [1100, heartbeat]);
    const queue = pirateQueue('Q', { mandatory: true });
    const { events } = play([queue, leaves, beats, client('A', 1200)], [], 1300);
    const failed = events.filter(({ data }) => data?.error === 'EHOSTUNREACH');
    expect(failed).toHaveLength(1);
  });
});

describe('a retried request', () => {
  const reply = (when) => {
    const body = { client: 'A', number: 1, result: 'done' };
    return [when, sendTo('it', { as: 'reply', body, about: 'A#1', envelope: ['A/it 1', ''] })];
  };
  const slow = worker('W1', [10, ready], reply(60));
  const nodes = [slow, worker('W2', [15, ready])];
  const hasReply = ({ told }) => told.some(({ node, body }) => node === 'A' && body !== null);

  it('is given to another worker, and the first reply is dropped', () => {
    const played = play([pirateQueue('Q'), ...nodes, client('A', 30, 40)], [], 100);
    expect(listAssignments(played)).toEqual(['A#1 to W1', 'A#1 to W2']);
    expect(hasReply(played)).toBe(false);
  });

  it.each([
    ['while the first worker is busy', 40],
    ['after the first worker has finished', 80],
  ])('is recognised by its key %s', (_when, retryAt) => {
    const played = play(
      [pirateQueue('Q', { keys: true }), ...nodes, client('A', 30, retryAt)],
      [],
      150,
    );
    expect(listAssignments(played)).toEqual(['A#1 to W1']);
    expect(hasReply(played)).toBe(true);
  });

  it('is not confused with the same client’s next request', () => {
    const caller = rpcClient('A', { servers: ['Q/frontend'], requests: 2, think: exactly(ms(20)) });
    const workerNode = pirateWorker('W', { queue: 'Q', work: { takes: [exactly(ms(5))] } });
    const played = play([pirateQueue('Q', { keys: true }), workerNode, caller], [], 100);
    expect(listAssignments(played)).toEqual(['A#1 to W', 'A#2 to W']);
  });
});

describe('a worker', () => {
  const work = { takes: [exactly(ms(50))] };
  const events = (options, script, ends) =>
    play(
      [pirateQueue('Q'), pirateWorker('W', { queue: 'Q', work, ...options }), client('A', 20)],
      script,
      ends,
    ).events;

  it.each([
    ['does the work and then replies', {}, true],
    ['replies first, as in the guide', { answersFirst: true }, false],
  ])('%s', (_name, options, isLast) => {
    const told = events(options, [], 200);
    const done = told.findIndex(({ type }) => type === 'executed');
    const replied = told.findIndex(
      ({ kind, node, type }) => kind === 'send' && node === 'W' && type === 'reply',
    );
    expect(done < replied).toBe(isLast);
  });

  it.each([
    ['new identity', ['W', 'W-2']],
    ['same identity', ['W', 'W']],
    ['same socket', ['W']],
  ])('continues with the %s after giving up on the queue', (afterSilence, identities) => {
    const outage = [at(ms(100), crash('Q')), at(seconds(5), restart('Q'))];
    const calls = events({ afterSilence }, outage, 4900).filter(
      ({ kind, node }) => kind === 'call' && node === 'W',
    );
    const opened = calls.filter(({ type }) => type === 'open');
    expect(opened.map(({ data }) => data.identity)).toEqual(identities);
    expect(calls.filter(({ data }) => data?.as === 'READY')).toHaveLength(2);
  });
});

it('the Simple Pirate forwards a request and its reply', () => {
  const simple = { pattern: 'simple' };
  const workerNode = pirateWorker('W', {
    queue: 'Q',
    work: { takes: [exactly(ms(5))] },
    ...simple,
  });
  const { told } = play([pirateQueue('Q', simple), workerNode, client('A', 20)], [], 100);
  expect(told.at(-1)).toMatchObject({ node: 'A', body: { client: 'A', result: 'W' } });
});
