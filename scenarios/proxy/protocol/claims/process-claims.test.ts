/** Process and task claims on hand-written traces. */
import { describe, expect, it } from 'vitest';
import { event, judgeEvents } from '../../../../sim-core/testing/events/event-builder.ts';
import * as claims from './process-claims.ts';

const ends = (node, exit) => event('crash', { node, data: exit === undefined ? null : { exit } });
const joins = (node) =>
  event('begin', { node, type: 'Proxy', request: node, data: { key: '', args: {} } });
const joined = (node, value) =>
  event('end', { node, type: 'Proxy', request: node, why: 'ok', data: { value } });
const works = (node, key) =>
  event('begin', { node, type: 'work', request: `${node} ${key}`, data: { key, args: {} } });
const did = (node, key) =>
  event('end', { node, type: 'work', request: `${node} ${key}`, why: 'ok', data: {} });

const outcome = (claim, ...events) => judgeEvents(claim, events).outcome;

it('distinguishes a process that exits from one that is killed', () => {
  expect(outcome(claims.masterExits('M'), ends('M'))).toBe('holds');
  expect(judgeEvents(claims.masterExits('M'), [ends('M', 64)]).sentence).toBe(
    'M’s process exited with code 64.',
  );
  expect(outcome(claims.masterExits('M'), ends('W1', 64), ends('M', 0))).toBe('holds');
  expect(outcome(claims.workerExits('M'), ends('M', 64))).toBe('holds');
  expect(outcome(claims.workerExits('M'), ends('W1', 1))).toBe('violated');
});

it('reports the exception with which a process gave up', () => {
  const fails = event('end', {
    node: 'M',
    type: 'Proxy',
    why: 'fail',
    data: { error: 'PeersMissError 1002' },
  });
  expect(judgeEvents(claims.givesUp(), [joins('M'), fails]).sentence).toBe(
    'M did not find its peers and gave up: PeersMissError 1002.',
  );
  expect(outcome(claims.givesUp(), joins('M'), joined('M', ['W1']))).toBe('holds');
});

describe('the master’s peer list', () => {
  it('is reported if it has fewer workers than expected', () => {
    const claim = claims.startsWithFewer('M', 2);
    expect(outcome(claim, joins('M'), joined('M', ['W1', 'W2']))).toBe('holds');
    expect(judgeEvents(claim, [joins('M'), joined('M', ['W1'])]).sentence).toBe(
      'M needs 2 workers, but started with W1 only.',
    );
  });

  it('is reported only if a worker was already dead when it was listed', () => {
    const claim = claims.listsTheDead('M');
    const lists = [joins('M'), joined('M', ['W1', 'W2'])];
    expect(judgeEvents(claim, [ends('W2'), ...lists])).toMatchObject({
      outcome: 'violated',
      witness: [0, 2],
      sentence: 'M lists W2, which is dead.',
    });
    expect(outcome(claim, ...lists, ends('W2'))).toBe('holds');
    expect(outcome(claim, ends('W2'), event('restart', { node: 'W2' }), ...lists)).toBe('holds');
  });
});

describe('tasks', () => {
  const tasks = ['one', 'two'];

  it('are lost if no worker starts them', () => {
    const sent = tasks.map((payload) =>
      event('call', {
        node: 'M',
        peerPart: 'proxy',
        type: 'isend',
        data: { message: { payload } },
      }),
    );
    const claim = claims.taskLost(tasks);
    expect(judgeEvents(claim, [...sent, works('W1', 'one'), works('W2', 'two')])).toMatchObject({
      outcome: 'holds',
      premises: 2,
      sentence: '2 tasks, each started.',
    });
    expect(judgeEvents(claim, [...sent, works('W1', 'one')])).toMatchObject({
      outcome: 'violated',
      premises: 2,
      sentence: 'Two was never started.',
    });
    expect(judgeEvents(claim, [])).toMatchObject({ outcome: 'holds', premises: 0 });
  });

  it('are executed twice if two workers finish them, or one does so twice', () => {
    const claim = claims.executedTwice(tasks);
    const once = [works('W1', 'one'), did('W1', 'one')];
    const byOther = [works('W2', 'one'), did('W2', 'one')];
    expect(outcome(claim, ...once, works('W2', 'one'))).toBe('holds');
    expect(judgeEvents(claim, [...once, ...byOther]).sentence).toBe('one was done by W1 and W2.');
    expect(judgeEvents(claim, [...once, ...once]).sentence).toBe('one was done by W1, twice.');
  });

  it('are out of order if they start out of order', () => {
    const claim = claims.outOfOrder(tasks);
    expect(outcome(claim, works('W1', 'one'), works('W2', 'two'))).toBe('holds');
    expect(judgeEvents(claim, [works('W2', 'two'), works('W1', 'one')])).toMatchObject({
      outcome: 'violated',
      witness: [0, 1],
    });
  });
});

it('names the workers that missed a broadcast', () => {
  const claim = claims.broadcastIsMissed(['W1', 'W2'], 'round 1');
  const says = event('begin', { node: 'M', type: 'broadcast', data: { key: 'worker', args: {} } });
  expect(outcome(claim, says, works('W1', 'round 1'), works('W2', 'round 1'))).toBe('holds');
  expect(judgeEvents(claim, [says, works('W1', 'round 1')]).sentence).toBe(
    'W2 never handled the broadcast.',
  );
});

it('counts every process that was ever registered in Redis', () => {
  const claim = claims.allAreRegistered(['W1', 'W2']);
  const holds = (...names) =>
    event('fact', {
      node: 'redis',
      type: 'committed',
      data: { key: 'group:worker', value: names.map((name) => [name, `${name}:5001`]), version: 1 },
    });
  expect(outcome(claim, holds('W1'), holds('W2'))).toBe('holds');
  expect(judgeEvents(claim, [holds('W1')]).sentence).toContain('W2 never registered in Redis');
});
