import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { resetState } from '../../ui/page/state.ts';
import { live } from './live.ts';
import { findUnreadBeat, showIntro, shownCaption } from './shown-caption.ts';

function receive(text, changes = {}) {
  live.setState({
    view: { narration: { current: { text, reason: '' }, history: [] } },
    ...changes,
  });
}

function readAfter(milliseconds) {
  vi.advanceTimersByTime(milliseconds);
  return shownCaption.getState().caption?.text ?? 'intro';
}

beforeEach(() => {
  vi.useFakeTimers();
  resetState();
  receive('first', { isPlaying: true });
});
afterEach(() => vi.useRealTimers());

test('a caption stays to be read, and then gives way to the latest', () => {
  receive('second');
  receive('third');
  expect(readAfter(1900)).toBe('first');
  expect(readAfter(200)).toBe('third');
});

test('the reason follows the run while its caption stays', () => {
  live.setState({
    view: { narration: { current: { text: 'first', reason: 'new' }, history: [] } },
  });
  expect(shownCaption.getState().caption.reason).toBe('new');
});

test('a long caption stays longer', () => {
  const long = 'word '.repeat(30);
  readAfter(5000);
  receive(long);
  receive('next');
  expect(readAfter(3500)).toBe(long);
});

test.each([
  ['a pause', { isPlaying: false }],
  ['an action', { spec: { interventions: [] } }],
  ['another run', { setup: {} }],
])('%s shows its caption at once', (_, changes) => {
  receive('second', changes);
  expect(readAfter(0)).toBe('second');
});

test('the introduction outlasts the first commands of a link', () => {
  showIntro();
  receive('second');
  expect(readAfter(5000)).toBe('intro');
  expect(readAfter(2000)).toBe('second');
});

function receiveBeats(changes = {}) {
  const history = ['one', 'two'].map((text, id) => ({ id, text, reason: '', isBeat: true }));
  live.setState({ view: { narration: { history, current: history[1] } }, ...changes });
}

test('each sentence of a story is shown, and the clock waits for the last', () => {
  receiveBeats();
  expect([readAfter(1900), findUnreadBeat()?.text]).toEqual(['first', 'one']);
  expect([readAfter(200), findUnreadBeat()?.text]).toEqual(['one', 'two']);
  expect([readAfter(2000), findUnreadBeat()]).toEqual(['two', undefined]);
});

test.each([{ speed: 2 }, { isPlaying: false }])('%j does not wait for the story', (changes) => {
  receiveBeats(changes);
  expect(findUnreadBeat()).toBeUndefined();
  expect(readAfter(2100)).toBe('two');
});
