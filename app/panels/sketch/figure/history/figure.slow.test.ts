import { describe, expect, it } from 'vitest';
import { listCells } from '../../../../../sim-core/sketches/notation/answer-key.ts';
import { LEVELS } from '../../../../../sim-core/sketches/notation/dice.ts';
import { generateSketch } from '../../../../../sim-core/sketches/generate.ts';
import type { History } from '../../../../../sim-core/sketches/notation/history.ts';
import { solveSketch } from '../../../../../sim-core/sketches/solve.ts';
import { chooseShare } from '../../../../../sim-core/testing/depth.ts';
import { contains, overlaps } from '../../../../model/canvas/geometry.ts';
import { labelBox } from '../../../../model/canvas/label-placer.ts';
import type { PictureView } from '../scene/view.ts';
import { ANSWERS, draw, QUESTION, read } from '../testing/drawn.ts';
import { layOutHistory } from './figure.ts';

const BLANK = 'C1: |--Wx1--|  |--Wx2--|\nC2:      |---Rx?---|';
const STALE = 'A: |-Wx1-|\nB:          |-Rx0-|';
const TYPED = {
  'a blank': BLANK,
  'a stale read': STALE,
  'calls without bars': 'P1: Wx1\nP2:     Rx1 Wx2\nP3:             Rx2 Rx1',
  'calls that meet in one column': 'A: |-Wx1-|\nB:       |-Rx1-|\nC:      |-Rx0-|',
  'a call that never returns': 'A: |--Wx1------\nB:    |-Rx1-| |-Rx0-|\nC: |-cas(x,0,2)-|',
  'different views': 'P1: Wx1\nP2: Wx2\nP3:     Rx1 Rx2\nP4:     Rx2 Rx1',
  '100 calls': ['A', 'B', 'C', 'D'].map((name) => `${name}: ${'|-Rx0-| '.repeat(25)}`).join('\n'),
};

describe('a history’s figure', () => {
  it.each(Object.entries(TYPED))('is faithful and legible with %s', (_, text) => checkAll(text));

  const draws = LEVELS.flatMap((level) => {
    const seeds = chooseShare(`histories ${level}`, [...Array(40).keys()]);
    return seeds.map((seed) => ({ kind: 'history', level, seed }) as const);
  });
  it.each(draws)('is faithful and legible at level $level with seed $seed', (one) => {
    checkAll(generateSketch(one));
  });

  it('is the plain history without a focus, and in a question', () => {
    const history = read('history', BLANK);
    const { lines, texts, picture } = draw(history, QUESTION);
    expect(texts).toEqual(['W(x)1', 'R(x)?', 'W(x)2', 'C1', 'C2']);
    expect(draw(history, ANSWERS).lines).toEqual(lines);
    const hidden = draw(history, { ...listFocused(BLANK)[0]!, showsAnswers: false });
    expect([hidden.lines, hidden.picture.title]).toEqual([lines, picture.title]);
  });

  it('goes back in time for a sequential order, and marks the stale read otherwise', () => {
    const history = read('history', STALE);
    const [linearizable, sequential] = listFocused(STALE).map((view) => {
      return layOutHistory(history, view).scene;
    });
    expect(linearizable?.bars.map(({ outcome }) => outcome)).toEqual(['ok', 'fail']);
    const [first, second] = sequential!.order!.steps;
    expect(first!.x).toBeGreaterThan(second!.x);
  });

  it('lists what each process sees if they see different orders', () => {
    const text = TYPED['different views'];
    const { notes } = layOutHistory(read('history', text), listFocused(text)[2]!);
    expect(notes).toContain('P4 sees W(x)2, R(x)2, W(x)1, R(x)1.');
  });
});

function listFocused(text: string): PictureView[] {
  const cells = listCells(solveSketch(read('history', text)));
  return cells.map(({ focus }) => ({ showsAnswers: true, focus }));
}

function checkAll(text: string): void {
  const history = read('history', text);
  for (const view of [QUESTION, ...listFocused(text)]) {
    checkBars(history, view);
    checkEvidence(history, view);
  }
}

function checkBars(history: History, view: PictureView): void {
  const { bars, lanes, order } = layOutHistory(history, view).scene;
  const labels = view.focus && 'labels' in view.focus ? view.focus.labels : null;
  expect(lanes.map(({ name }) => name)).toEqual(history.processes);
  history.calls.forEach(({ process, end, label: text }, call) => {
    const bar = bars[call]!;
    const box = labelBox(bar.label!.text, 'value', bar.label!);
    expect(bar.label?.text).toBe(labels?.[call] ?? text);
    expect((bar.top + bar.bottom) / 2).toBe(lanes[process]?.y);
    expect(box.left >= bar.left && box.right <= bar.right).toBe(true);
    const followers = history.calls.map(({ start }) => end !== null && end <= start);
    expect(bars.map(({ left }) => bar.right < left).join()).toBe(followers.join());
    const step = order?.steps.find(({ begun }) => begun === bar.begun);
    if (!step) return;
    expect(step.x < box.left || step.x > box.right).toBe(true);
    expect(overlaps(box, labelBox(step.label!.text, 'words', step.label!))).toBe(false);
  });
}

function checkEvidence(history: History, view: PictureView): void {
  const { bars, order, arrows } = layOutHistory(history, view).scene;
  const { focus } = view;
  const findCall = (x: number, y: number) => bars.findIndex((bar) => contains(bar, { x, y }));
  if (focus?.on === 'violation') {
    const ends = arrows.map(({ points }) => [points[0]!, points.at(-1)!]);
    const pairs = focus.chain.slice(1).map((call, index) => [focus.chain[index], call]);
    expect(ends.map((pair) => pair.map(({ x, y }) => findCall(x, y)))).toEqual(pairs);
  }
  if (focus?.on !== 'order' && focus?.on !== 'dead-end') return;
  const { steps, stuck } = order!;
  expect(steps.map(({ x, top }) => findCall(x, top))).toEqual(focus.order);
  expect(stuck && findCall(stuck.x, stuck.y)).toBe(focus.on === 'order' ? null : focus.stuck);
  const xs = steps.map(({ x }) => x);
  if (focus.consistency === 'linearizable') expect(xs).toEqual(xs.toSorted((a, b) => a - b));
}
