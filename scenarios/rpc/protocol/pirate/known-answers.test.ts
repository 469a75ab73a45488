/**
 * Known-answer tests, recorded from the guide's `ppworker.py` and `ppqueue.py` with scripted
 * sockets and a scripted clock. Times are in seconds, with a tolerance of 0.2 s because messages
 * take a millisecond here.
 */
import { describe, expect, it } from 'vitest';
import { keyedRng } from '../../../../sim-core/base/random/rng.ts';
import { ms, seconds } from '../../../../sim-core/base/time.ts';
import { runWorld } from '../../../../sim-core/kernel/run-world.ts';
import { standardStepper } from '../../../../sim-core/kernel/parts/stepper.ts';
import { BOUNDS } from '../../../../sim-core/kernel/world/world.ts';
import { sendTo, socket } from '../../../shared/zeromq/index.ts';
import { puppet } from '../../../shared/zeromq/testing/puppet.ts';
import { pirateQueue, pirateWorker } from './index.ts';
import { HEARTBEAT, READY } from './messages.ts';

const WORK = { takes: [{ low: ms(10), high: ms(10) }] };

const signals = { READY, HEARTBEAT };
const signal = (as, more = {}) => sendTo('it', { as, body: signals[as], ...more });

/** A queue that sends W heartbeats at these times, and is otherwise silent. */
const heartbeatingQueue = (...times) => heartbeatingQueueFor('W', ...times);

/** @param identity the identity with which the worker connected */
const heartbeatingQueueFor = (identity, ...times) =>
  puppet(
    'Q',
    [socket('backend', 'ROUTER')],
    times.map((at) => [
      at * 1000,
      sendTo('backend', { as: 'HEARTBEAT', body: HEARTBEAT, envelope: [identity] }),
    ]),
  );

const worker = pirateWorker('W', { queue: 'Q', work: WORK });

describe('the Paranoid Pirate’s worker', () => {
  const gaveUp = (at, sleep) => [at, 'gives up on the queue', sleep];
  const reconnected = (at) => [at, 'new socket, READY'];

  it('sleeps and reconnects after three missed heartbeats', () => {
    expectTimeline(recordTimeline(heartbeatingQueue(0.5, 1.5), 17.6), [
      [0, 3, 1],
      [0.5, 3, 1],
      [1.5, 3, 1],
      [2.5, 2, 1],
      [3.5, 1, 1],
      gaveUp(4.5, 1),
      reconnected(5.5),
      [5.5, 3, 2],
      [6.5, 2, 2],
      [7.5, 1, 2],
      gaveUp(8.5, 2),
      reconnected(10.5),
      [10.5, 3, 4],
      [11.5, 2, 4],
      [12.5, 1, 4],
      gaveUp(13.5, 4),
      reconnected(17.5),
      [17.5, 3, 8],
    ]);
  });

  it('resets its liveness on a heartbeat just before the third miss', () => {
    expectTimeline(recordTimeline(heartbeatingQueue(2.5), 6.6), [
      [0, 3, 1],
      [1, 2, 1],
      [2, 1, 1],
      [2.5, 3, 1],
      [3.5, 2, 1],
      [4.5, 1, 1],
      gaveUp(5.5, 1),
      reconnected(6.5),
      [6.5, 3, 2],
    ]);
  });

  it('doubles its sleep each time, up to 32 s', () => {
    const sleeps = recordTimeline(heartbeatingQueue(), 300).filter(
      ([, what]) => what === 'gives up on the queue',
    );
    expect(sleeps.map(([, , sleep]) => sleep).slice(0, 10)).toEqual([
      1, 2, 4, 8, 16, 32, 32, 32, 32, 32,
    ]);
  });

  // The next two expectations come from reading `ppworker.py`, not from running it.
  it('resets its sleep to one second after it hears from the queue', () => {
    expectTimeline(recordTimeline(heartbeatingQueueFor('W-2', 4.5), 8.6), [
      [0, 3, 1],
      [1, 2, 1],
      [2, 1, 1],
      gaveUp(3, 1),
      reconnected(4),
      [4, 3, 2],
      [4.5, 3, 1],
      [5.5, 2, 1],
      [6.5, 1, 1],
      gaveUp(7.5, 1),
      reconnected(8.5),
      [8.5, 3, 2],
    ]);
  });

  it('sends a heartbeat when one is due, however many messages it receives', () => {
    const beats = [];
    play(
      [heartbeatingQueue(0.3, 0.6, 0.9, 1.2, 1.5, 1.8, 2.1, 2.4), worker],
      'W/worker',
      3,
      (step) => {
        if (step.says.length > 0) beats.push(step.at);
      },
    );
    expect(beats.map((at) => Math.round(at * 10) / 10)).toEqual([0, 1.2, 2.4]);
  });

  /** Records the liveness and the next sleep after each poll, and each give-up and reconnect. */
  function recordTimeline(queue, ends) {
    const rows = [];
    let sockets = 1;
    play([queue, worker], 'W/worker', ends, ({ at, value, context }) => {
      const next = context.interval / 1e6;
      if (value === 'asleep') return void rows.push(gaveUp(at, next));
      if (context.sockets > sockets) rows.push(reconnected(at));
      sockets = context.sockets;
      rows.push([at, context.liveness, next]);
    });
    return rows;
  }
});

describe('the Paranoid Pirate’s queue', () => {
  const pool = (name, ...acts) =>
    puppet(
      name,
      [socket('it', 'DEALER', { identity: name, connects: ['Q/backend'] })],
      acts.map(([at, call]) => [at * 1000, call]),
    );
  const client = (name, job, at) =>
    puppet(
      name,
      [socket('it', 'REQ', { identity: name, connects: ['Q/frontend'] })],
      [[at * 1000, sendTo('it', { as: job, body: job })]],
    );
  const reply = (job, client) => sendTo('it', { as: job, body: job, envelope: [client, ''] });
  const puppets = [
    pool('W1', [0.1, signal('READY')], [0.5, signal('HEARTBEAT')], [0.9, reply('j1', 'c1')]),
    pool('W2', [0.2, signal('READY')], [1.2, signal('HEARTBEAT')], [9, reply('j2', 'c2')]),
    client('c1', 'j1', 0.3),
    client('c2', 'j2', 0.6),
    client('c3', 'j3', 0.7),
  ];

  it('relists a busy worker on its heartbeat, and gives it the third job', () => {
    expectTimeline(recordTimeline(pirateQueue('Q')), [
      [0, '', [], []],
      [0.1, 'READY', [], ['W1']],
      [0.2, 'READY', [], ['W1', 'W2']],
      [0.3, 'j1', ['j1 to W1'], ['W2']],
      [0.5, 'HEARTBEAT', [], ['W2', 'W1']],
      [0.6, 'j2', ['j2 to W2'], ['W1']],
      [0.7, 'j3', ['j3 to W1'], []],
      [0.9, 'j1', ['j1 to c1'], ['W1']],
      [1.2, 'HEARTBEAT', ['HEARTBEAT to W1', 'HEARTBEAT to W2'], ['W1', 'W2']],
      [4.2, '', [], ['W2']],
      [5.2, '', [], []],
      [9, 'j2', ['j2 to c2', 'HEARTBEAT to W2'], ['W2']],
    ]);
  });

  /**
   * Records the queue's input, output and worker list whenever it receives a message or its list
   * changes.
   */
  function recordTimeline(queue) {
    const rows = [];
    let before = null;
    play([queue, ...puppets], 'Q/queue', 10, ({ at, context, hears, says: said }) => {
      const names = context.listed.map(({ worker: name }) => name);
      if (hears || String(names) !== String(before)) rows.push([at, hears, said, names]);
      before = names;
    });
    return rows;
  }
});

/** Compares times approximately and everything else exactly. */
function expectTimeline(timeline, expected) {
  expect(timeline.map(([, ...row]) => row)).toEqual(expected.map(([, ...row]) => row));
  timeline.forEach(([at], index) => expect(Math.abs(at - expected[index][0])).toBeLessThan(0.2));
}

/**
 * Calls `onStep` for each step of a part, with its state, the message it received and the messages
 * it sent.
 */
function play(nodes, address, ends, onStep) {
  const events = [];
  const [name, part] = address.split('/');
  const said = ({ data: { as, envelope = [] } }) => `${as} to ${envelope[0]}`;
  runWorld({
    nodes,
    network: {
      links: 'ordered',
      rules: [{ type: 'latency', latency: { shape: 'fixed', micros: ms(1) } }],
    },
    script: [],
    interventions: [],
    bounds: BOUNDS,
    ends: seconds(ends),
    choices: keyedRng(1),
    stepper: standardStepper(),
    recorder: {
      event: (event) => void events.push(event),
      settled(index, node) {
        const step = events[index];
        if (node.name !== name || step.part !== part || step.type === 'sent') return;
        const { value, context } = node.parts.find((one) => one.name === part);
        const calls = events
          .slice(index)
          .filter(({ kind, type }) => kind === 'call' && type === 'send');
        const hears = events[step.cause]?.data?.as ?? '';
        onStep({ at: step.at / 1e6, value, context, hears, says: calls.map(said) });
      },
    },
  });
}
