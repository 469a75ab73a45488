/** Discovery, rejoining and exit of processes, through Redis. Timings match the original. */
import { describe, expect, it } from 'vitest';
import { ms, seconds } from '../../../sim-core/base/time.ts';
import { at } from '../../../sim-core/kernel/schedule/script.ts';
import { crash } from '../../../sim-core/network/faults.ts';
import { redisServer } from '../../shared/redis/index.ts';
import { playNodes } from '../../shared/zeromq/testing/puppet.ts';
import * as calls from './nodes/calls.ts';
import { component, PEER_SCRIPTS } from './index.ts';
import { endsAfter } from './programs/operator.ts';
import { caller } from './testing/caller.ts';

const redis = redisServer('redis', { scripts: PEER_SCRIPTS });

const master = (acts, options = {}) =>
  component('master', {
    component_type: 'master',
    expected_peers: { worker: 1 },
    runs: [caller(acts)],
    ...options,
  });

const worker = (name, options = {}, runs = []) =>
  component(name, {
    component_type: name.replace(/_\d$/, ''),
    expected_peers: { master: 1 },
    runs: [caller([]), ...runs],
    ...options,
  });

/** Returns the master's exit code and exit time, in tenths of a second. Messages take 1 ms. */
function runUntilExit(nodes, { script = [], lasts = 400 } = {}) {
  const events = playNodes([...nodes, redis], script, lasts * 1000);
  const end = events.find(({ kind, node }) => kind === 'crash' && node === 'master');
  const joined = events.find(({ kind, node }) => kind === 'end' && node === 'master');
  const { error = '' } = joined?.data ?? {};
  return end ? { code: end.data.exit, at: Math.round(end.at / 100_000), error } : null;
}

const task = (destination) => calls.isend({ tag: 'task', destination, payload: 1 });
const sendsAt = (time, to) => ({ at: seconds(time), asks: () => task(to) });

describe('startup', () => {
  const gaveUp = (tenths) => ({
    code: 1,
    at: tenths,
    error: 'InformationUncompletedError 1003',
  });

  it('checks five times in v0.1 and ten times in later versions', () => {
    expect(runUntilExit([master([], { version: 'v0.1' })])).toEqual(gaveUp(31));
    expect(runUntilExit([master([])])).toEqual(gaveUp(1023));
  });

  it('fails if it expects zero peers of a type, or no types', () => {
    const none = { expected_peers: { worker: 0 } };
    expect(runUntilExit([master([], none), worker('worker_1')])).toEqual(gaveUp(0));
    expect(runUntilExit([master([], { expected_peers: {} })])).toMatchObject({
      error: 'PeersMissError 1002',
    });
  });

  it('fails immediately without Redis, except in v0.3, which retries for 102.3 s', () => {
    const script = [at(1, crash('redis'))];
    const without = (version) => runUntilExit([master([], { version })], { script });
    for (const version of ['v0.1', 'v0.2']) {
      expect(without(version)).toMatchObject({ code: 1, error: 'ConnectionError' });
    }
    expect(without('v0.3')).toMatchObject({ code: 64 });
    expect(without('v0.3').at).toBeGreaterThanOrEqual(1023);
  });
});

describe('with rejoin', () => {
  const on = { version: 'v0.2', enable_rejoin: true };
  const leaves = [endsAfter({ low: seconds(5), high: seconds(5) })];

  it('stops the whole job after 300 s with too few peers', () => {
    const nodes = [master([sendsAt(20, 'worker_1')], on), worker('worker_1', on, leaves)];
    expect(runUntilExit(nodes)).toMatchObject({ code: 65, at: 3201 });
  });

  it('fails if Redis is down when it refreshes the peer list', () => {
    const nodes = [master([sendsAt(20, 'worker_1')], on), worker('worker_1', on)];
    expect(runUntilExit(nodes, { script: [at(seconds(10), crash('redis'))] })).toMatchObject({
      code: 1,
    });
    expect(runUntilExit(nodes)).toBe(null);
  });

  it('does not mistake a worker_eval for a worker', () => {
    const types = { ...on, expected_peers: { worker: 1, worker_eval: 1 } };
    const nodes = [
      master([sendsAt(20, 'worker_eval_1')], types),
      worker('worker_1', on, leaves),
      worker('worker_eval_1', on),
    ];
    expect(runUntilExit(nodes)).toBe(null);
  });

  it('distinguishes a peer that has left from a name that was never listed', () => {
    const two = { ...on, expected_peers: { worker: 2 } };
    const end = (to) => {
      const workers = [worker('worker_1', on, leaves), worker('worker_2', on)];
      return runUntilExit([master([sendsAt(20, to)], two), ...workers], { lasts: 40 });
    };
    expect(end('worker_1')).toBe(null);
    expect(end('worker_3')).toMatchObject({ code: 64, at: 200 });
    expect(end('stranger_1')).toMatchObject({ code: 64, at: 200 });
  });

  it('v0.3 exits on the first send to a name that MARO generated', () => {
    const late = { enable_rejoin: true };
    const nodes = [master([sendsAt(5, 'worker_1')], late), worker('worker_1', late)];
    expect(runUntilExit(nodes, { lasts: 20 })).toMatchObject({ code: 64, at: 50 });
  });
});

it('removes its Redis entry before it closes its sockets', () => {
  const closes = { at: seconds(5), asks: () => calls.closeProxy() };
  const events = playNodes([master([closes]), worker('worker_1'), redis], [], 6000);
  const written = events.filter(({ kind, type }) => kind === 'fact' && type === 'committed');
  const last = written.findLast(({ data }) => data.key === 'group:master');
  expect(last.data.value ?? []).toEqual([]);
  expect(last.at).toBeGreaterThan(ms(4999));
});
