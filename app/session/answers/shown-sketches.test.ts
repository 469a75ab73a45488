/** Tests of which sketches count as shown after another one. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { solveText } from '../../../sim-core/sketches/solve-text.ts';
import { installStorage } from '../../testing/fake-storage.ts';
import { resetState } from '../../ui/page/state.ts';
import { shownTopics } from './shown-answers.ts';
import { noteShownSketch, wasSketchShown } from './shown-sketches.ts';

const FIGURE = 'P: a>m\nQ: b<m';
const HISTORY = 'P1: W(x)1\nP2:       R(x)0';
const solve = (text) => solveText(text, {}).value;

beforeEach(() => void installStorage(shownTopics));

afterEach(() => {
  resetState();
  vi.unstubAllGlobals();
});

test.each([
  ['# Mine\nP:   a>m\r\n\nQ: b<m \nask: lamport', `${FIGURE}\nask: lamport`, true],
  [FIGURE, `${FIGURE}\nask: lamport`, true],
  [`${FIGURE}\nask: vector`, `${FIGURE}\nask: lamport, vector`, true],
  [HISTORY, `${HISTORY}\nask: sequential`, true],
  [`${FIGURE}\nask: vector`, `${FIGURE}\nask: lamport`, false],
  ['P: a>m\nQ: c b<m\nask: lamport', `${FIGURE}\nask: lamport`, false],
])('%j gives an answer of %j away: %s', (shown, asked, isShown) => {
  noteShownSketch(solve(shown));
  expect(wasSketchShown(solve(asked))).toBe(isShown);
});

test('a course may ask about a figure again in a later step', () => {
  noteShownSketch(solve(FIGURE), { course: 'mine', stop: 'first' });
  const places = [
    { course: 'mine', stop: 'second' },
    { course: 'mine', stop: 'first' },
    { course: 'other', stop: 'second' },
  ];
  expect(places.map((place) => wasSketchShown(solve(FIGURE), place))).toEqual([false, true, true]);
});
