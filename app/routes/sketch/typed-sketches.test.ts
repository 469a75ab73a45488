import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { installStorage } from '../../testing/fake-storage.ts';
import { EXAMPLES } from './kinds.ts';
import { completeLink } from './navigation.ts';
import { saveTyping, typedSketches } from './typed-sketches.ts';

const FIRST = 'X: a>m mine\nY: b<m';
const SECOND = 'P: one two';
const LOGS = 'S1: 1 2\nS2: 1';
const listTexts = () => typedSketches.getState().map(({ text }) => text);

/** Types or deletes one character at a time. One text must start with the other. */
function type(from: string, to: string): void {
  const step = Math.sign(to.length - from.length);
  const longer = step > 0 ? to : from;
  for (let length = from.length; length !== to.length; length += step) {
    saveTyping(longer.slice(0, length), longer.slice(0, length + step), 'diagram');
  }
}

beforeEach(() => void installStorage(typedSketches));
afterEach(() => void vi.unstubAllGlobals());

test('a link without a text opens the last typed sketch of its kind', () => {
  type('', FIRST);
  saveTyping(EXAMPLES.logs, LOGS, 'logs');
  const links = [{}, { kind: 'diagram' }, { kind: 'history' }, { embed: true }] as const;
  const texts = links.map((link) => completeLink(link).text);
  expect(texts).toEqual([LOGS, FIRST, EXAMPLES.history, EXAMPLES.diagram]);
});

test('typing and correcting leave one entry', () => {
  type('', `${FIRST} c`);
  type(`${FIRST} c`, FIRST);
  expect(listTexts()).toEqual([FIRST]);
});

test.each([
  ['typed over', () => saveTyping(FIRST, 'P', 'diagram')],
  ['cleared key by key', () => [type(FIRST, ''), type('', 'P')]],
  ['left for a link', () => saveTyping('Q', 'P', 'diagram')],
])('a sketch stays if it is %s', (_, leave) => {
  type('', FIRST);
  leave();
  type('P', SECOND);
  expect(listTexts()).toEqual([SECOND, FIRST]);
});
