/** Call claims on hand-written traces. M sends requests to W1 and W2. */
import { describe, expect, it } from 'vitest';
import { event, judgeEvents } from '../../../../sim-core/testing/events/event-builder.ts';
import * as claims from './call-claims.ts';

const begins = (node, type, key, request) =>
  event('begin', { node, type, request, data: { key, args: {} } });
const ends = (node, type, request, value = null) =>
  event('end', { node, type, request, why: 'ok', data: { value } });
const awaits = (of, request) =>
  event('fact', { node: 'M', type: 'awaits', request, data: { of, request } });
const resumes = (request) =>
  event('fact', { node: 'M', type: 'resumes', request, data: { request } });
const crashes = (node) => event('crash', { node });
const sends = [begins('M', 'send', 'W1', 'M#1'), awaits('W1', 'M#1')];

const outcome = (claim, ...result) => judgeEvents(claim, result).outcome;

describe('a call that waits forever', () => {
  const claim = claims.waitsForever();

  it('is reported if it has not returned by the end of the run', () => {
    const result = judgeEvents(claim, [...sends, begins('W1', 'work', '', 'M#1')]);
    expect(result).toMatchObject({ outcome: 'violated', witness: [0] });
    expect(result.sentence).toBe('M’s send to W1 has waited since 0 ms.');
    expect(outcome(claim, ...sends, ends('M', 'send', 'M#1'))).toBe('holds');
  });

  it('gives an unknown verdict if the run was cut off', () => {
    expect(judgeEvents(claim, sends, true).outcome).toBe('unknown');
  });

  it('excludes work and non-blocking calls', () => {
    expect(outcome(claim, begins('M', 'isend', 'W1', 'M#1'))).toBe('holds');
    expect(outcome(claim, begins('W1', 'work', '', 'M#1'))).toBe('holds');
  });
});

describe('a call that waits for a dead process', () => {
  const claim = claims.waitsForTheDead();

  it('is reported only if the awaited peer has crashed', () => {
    expect(judgeEvents(claim, [...sends, crashes('W1')])).toMatchObject({
      outcome: 'violated',
      witness: [0, 2],
      sentence: 'M’s send to W1 waits for a reply from W1, which is dead.',
    });
    expect(outcome(claim, ...sends, crashes('W2'))).toBe('holds');
    expect(outcome(claim, ...sends, crashes('W1'), event('restart', { node: 'W1' }))).toBe('holds');
  });

  it('is not reported if the peer replied before crashing', () => {
    const scatters = [
      begins('M', 'scatter', 'W1 W2', ''),
      awaits('W1', 'M#1'),
      awaits('W2', 'M#2'),
    ];
    expect(outcome(claim, ...scatters, resumes('M#1'), crashes('W1'))).toBe('holds');
    expect(outcome(claim, ...scatters, resumes('M#1'), crashes('W2'))).toBe('violated');
  });

  it('is reported for any crashed peer after a broadcast', () => {
    expect(outcome(claim, begins('M', 'broadcast', 'worker', 'M#1'), crashes('W2'))).toBe(
      'violated',
    );
  });
});

describe('an acknowledgement that is mistaken for the result', () => {
  const claim = claims.ackTakenForTheResult();
  const works = begins('W1', 'work', '', 'M#1');
  const isDone = ends('W1', 'work', 'M#1');
  const returns = ends('M', 'send', 'M#1');

  it('is reported if a call returns before or during its work', () => {
    expect(judgeEvents(claim, [...sends, works, returns])).toMatchObject({
      outcome: 'violated',
      witness: [2, 3],
      sentence: 'M’s send to W1 has returned, but the work is still in progress.',
    });
    expect(outcome(claim, ...sends, returns)).toBe('violated');
    expect(outcome(claim, ...sends, works, isDone, returns)).toBe('holds');
  });
});

it('reports a message left in the cache, but not one dropped for another reason', () => {
  const drops = (why) =>
    event('fact', { node: 'M', type: 'dropped', request: 'W2#1', data: { to: 'receive', why } });
  const claim = claims.arrivedAndNeverHandled();
  expect(judgeEvents(claim, [drops('no call')]).sentence).toBe(
    'M put W2#1 into its cache, and no call retrieves it.',
  );
  expect(outcome(claim, drops('no peer'))).toBe('holds');
});

it('names the worker that had to wait for another', () => {
  const claim = claims.waitsForItsTurn('M');
  const next = begins('M', 'send', 'W2', 'M#2');
  const result = judgeEvents(claim, [...sends, ends('M', 'send', 'M#1'), next]);
  expect(result).toMatchObject({ outcome: 'violated', witness: [2, 3] });
  expect(result.sentence).toBe('The send to W2 began only after W1 had replied.');
  expect(outcome(claim, begins('M', 'scatter', 'W1 W2', 'M#1'))).toBe('holds');
});

it('goes-on-at-once holds if the master works before its message is read', () => {
  const claim = claims.goesOnAtOnce('M');
  const own = begins('M', 'work', 'own', 'M#9');
  const read = begins('W1', 'work', '', 'M#1');
  expect(outcome(claim, own, read)).toBe('holds');
  expect(judgeEvents(claim, [read, own])).toMatchObject({ outcome: 'violated', witness: [0, 1] });
  expect(judgeEvents(claim, [...sends, read]).sentence).toBe('M never starts its own work.');
});

it('requires work only from live workers', () => {
  const claim = claims.workIsDone(['W1', 'W2']);
  const done = (node) => [begins(node, 'work', '', `${node}#1`), ends(node, 'work', `${node}#1`)];
  expect(outcome(claim, ...done('W1'), ...done('W2'))).toBe('holds');
  expect(outcome(claim, ...done('W1'), crashes('W2'))).toBe('holds');
  expect(judgeEvents(claim, done('W1')).sentence).toContain('W2 finished no work');
  expect(outcome(claim, crashes('W1'), crashes('W2'))).not.toBe('holds');
});

it('reports work on a task that was sent after the stop message', () => {
  const claim = claims.worksAfterStop('late');
  expect(outcome(claim, begins('W1', 'work', 'early', 'M#1'))).toBe('holds');
  expect(outcome(claim, begins('W1', 'work', 'late', 'M#2'))).toBe('violated');
});
