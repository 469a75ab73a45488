/** Batch claims on hand-written traces. M has a handler for updates from W1, W2 and W3. */
import { describe, expect, it } from 'vitest';
import { event, judgeEvents } from '../../../../sim-core/testing/events/event-builder.ts';
import * as claims from './batch-claims.ts';
import { TABLE_ERROR } from '../nodes/errors.ts';

const WORKERS = ['W1', 'W2', 'W3'];

const batch = (senders, { payloads = [], type = 'on_update' } = {}) => {
  const messages = senders.map((source, index) => {
    return { source, tag: 'update', id: `${source}-${index}`, payload: payloads[index] ?? null };
  });
  return event('begin', { node: 'M', type, data: { key: '', args: { messages } } });
};

const outcome = (claim, ...result) => judgeEvents(claim, result).outcome;

describe('fired-without-everyone', () => {
  const claim = claims.firedWithoutEveryone(WORKERS);

  it('is violated if one sender repeats and another is missing', () => {
    const result = judgeEvents(claim, [batch(WORKERS), batch(['W2', 'W1', 'W1'])]);
    expect(result).toMatchObject({ outcome: 'violated', witness: [1] });
    expect(result.sentence).toBe('The batch is from W2, W1 and W1: W3 is missing.');
    expect(judgeEvents(claim, [batch(['W1', 'W1', 'W1'])]).sentence).toMatch(
      /W2 and W3 are missing/,
    );
  });

  it('ignores other calls, and is violated by a batch of one', () => {
    const call = event('begin', { node: 'M', type: 'send', data: { key: 'W1', args: {} } });
    expect(outcome(claim, call, batch(WORKERS))).toBe('holds');
    expect(outcome(claim, batch(['W1']))).toBe('violated');
  });
});

it('batch-mixes-rounds compares rounds within a batch, not across batches', () => {
  const claim = claims.batchMixesRounds();
  const first = batch(['W1', 'W2'], { payloads: [1, 1] });
  expect(outcome(claim, first, batch(['W3', 'W1'], { payloads: [2, 2] }))).toBe('holds');
  expect(judgeEvents(claim, [first, batch(['W3', 'W1'], { payloads: [1, 2] })])).toMatchObject({
    outcome: 'violated',
    witness: [1],
    sentence: 'The batch has W3’s reply from round 1 and W1’s reply from round 2.',
  });
});

it('fires-too-early is violated by fewer messages than required', () => {
  expect(outcome(claims.firesTooEarly(3), batch(['W1', 'W2']))).toBe('violated');
  expect(outcome(claims.firesTooEarly(2), batch(['W1', 'W2']))).toBe('holds');
});

it('stranger-counted checks only the workers’ handler', () => {
  const claim = claims.strangerCounted('on_update', WORKERS);
  expect(outcome(claim, batch(['old_W1'], { type: 'on_other' }))).toBe('holds');
  expect(judgeEvents(claim, [batch(['W1', 'old_W1'])]).sentence).toBe(
    'on_update got messages from W1 and old_W1, but old_W1 is not a worker.',
  );
});

describe('never-fires', () => {
  const claim = claims.neverFires(['W1', 'W2']);
  const works = (node) => [
    event('begin', { node, type: 'work', request: node, data: { key: '', args: {} } }),
    event('end', { node, type: 'work', request: node, why: 'ok', data: {} }),
    event('call', { node: 'M', type: 'push', data: { message: { source: node } } }),
  ];

  it('is violated if all workers have replied and no handler was called', () => {
    expect(judgeEvents(claim, [...works('W1'), ...works('W2')])).toMatchObject({
      outcome: 'violated',
      witness: [1, 4],
    });
    expect(outcome(claim, ...works('W1'))).toBe('holds');
    expect(outcome(claim, ...works('W1'), ...works('W2'), batch(['W1']))).toBe('holds');
  });
});

describe('a table error', () => {
  const fails = event('fact', {
    node: 'M',
    type: 'noticed',
    data: { about: TABLE_ERROR, value: 'KeyError' },
  });
  const push = event('call', { node: 'M', type: 'push' });

  it('counts only after the first message', () => {
    const claim = claims.everyMessageFails();
    expect(outcome(claim, fails, push, batch(['W1']))).toBe('holds');
    expect(judgeEvents(claim, [push, fails, push, fails])).toMatchObject({
      outcome: 'violated',
      witness: [1],
      sentence: '2 messages failed with a KeyError.',
    });
  });

  it('explains why no handler was called', () => {
    const called = judgeEvents(claims.handlerIsCalled(), [fails]);
    expect(called.sentence).toBe('No handler was called: the table raised KeyError.');
    expect(judgeEvents(claims.neverFires(['W1']), [fails])).toMatchObject({
      outcome: 'violated',
      witness: [0],
    });
  });
});
