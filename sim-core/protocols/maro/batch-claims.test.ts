/** Batches, told by hand: M has a handler for updates of W1, W2 and W3. */
import { describe, expect, it } from 'vitest';
import { event, judged } from '../../testing/told.ts';
import * as claims from './batch-claims.ts';
import { TABLE_ERROR } from './errors.ts';

const WORKERS = ['W1', 'W2', 'W3'];

const batch = (senders, { payloads = [], type = 'on_update' } = {}) => {
  const messages = senders.map((source, place) => {
    return { source, tag: 'update', id: `${source}-${place}`, payload: payloads[place] ?? null };
  });
  return event('begin', { node: 'M', type, data: { key: '', args: { messages } } });
};

const outcome = (claim, ...told) => judged(claim, told).outcome;

describe('a batch without everyone', () => {
  const claim = claims.firedWithoutEveryone(WORKERS);

  it('has a sender twice, and another one not', () => {
    const told = judged(claim, [batch(WORKERS), batch(['W2', 'W1', 'W1'])]);
    expect(told).toMatchObject({ outcome: 'violated', witness: [1] });
    expect(told.sentence).toBe('The batch is from W2, W1 and W1: W3 is missing.');
    expect(judged(claim, [batch(['W1', 'W1', 'W1'])]).sentence).toMatch(/W2 and W3 are missing/);
  });

  it('may be small: one update is from one worker', () => {
    const call = event('begin', { node: 'M', type: 'send', data: { key: 'W1', args: {} } });
    expect(outcome(claim, call, batch(WORKERS))).toBe('holds');
    expect(outcome(claim, batch(['W1']))).toBe('violated');
  });
});

it('compares rounds within a batch, and not between two', () => {
  const claim = claims.batchMixesRounds();
  const first = batch(['W1', 'W2'], { payloads: [1, 1] });
  expect(outcome(claim, first, batch(['W3', 'W1'], { payloads: [2, 2] }))).toBe('holds');
  expect(judged(claim, [first, batch(['W3', 'W1'], { payloads: [1, 2] })])).toMatchObject({
    outcome: 'violated',
    witness: [1],
    sentence: 'The batch has W3’s answer of round 1 and W1’s answer of round 2.',
  });
});

it('fires too early with less than was asked', () => {
  expect(outcome(claims.firesTooEarly(3), batch(['W1', 'W2']))).toBe('violated');
  expect(outcome(claims.firesTooEarly(2), batch(['W1', 'W2']))).toBe('holds');
});

it('counts a stranger in its own handler only', () => {
  const claim = claims.strangerCounted('on_update', WORKERS);
  expect(outcome(claim, batch(['old_W1'], { type: 'on_other' }))).toBe('holds');
  expect(judged(claim, [batch(['W1', 'old_W1'])]).sentence).toBe(
    'on_update got messages from W1 and old_W1, but old_W1 is no worker.',
  );
});

describe('an event that never fires', () => {
  const claim = claims.neverFires(['W1', 'W2']);
  const works = (node) => [
    event('begin', { node, type: 'work', request: node, data: { key: '', args: {} } }),
    event('end', { node, type: 'work', request: node, why: 'ok', data: {} }),
  ];

  it('does not, though all have answered', () => {
    expect(judged(claim, [...works('W1'), ...works('W2')])).toMatchObject({
      outcome: 'violated',
      witness: [1, 3],
    });
    expect(outcome(claim, ...works('W1'))).toBe('holds');
    expect(outcome(claim, ...works('W1'), ...works('W2'), batch(['W1']))).toBe('holds');
  });
});

describe('the table’s error', () => {
  const fails = event('fact', {
    node: 'M',
    type: 'noticed',
    data: { about: TABLE_ERROR, value: 'KeyError' },
  });
  const push = event('call', { node: 'M', type: 'push' });

  it('is counted from the first message on', () => {
    const claim = claims.everyMessageFails();
    expect(outcome(claim, fails, push, batch(['W1']))).toBe('holds');
    expect(judged(claim, [push, fails, push, fails])).toMatchObject({
      outcome: 'violated',
      witness: [1],
      sentence: '2 messages failed with a KeyError.',
    });
  });

  it('is why no handler is called', () => {
    const called = judged(claims.handlerIsCalled(), [fails]);
    expect(called.sentence).toBe('No handler was called: the table raised KeyError.');
    expect(judged(claims.neverFires(['W1']), [fails])).toMatchObject({
      outcome: 'violated',
      witness: [0],
    });
  });
});
