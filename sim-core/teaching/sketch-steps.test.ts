/** Tests of sketches in packs and submissions, and of their marks. */
import { describe, expect, it } from 'vitest';
import { generateSketch } from '../sketches/generate.ts';
import { computeCredit, createSketchMarker } from './mark-sketches.ts';
import { writePack } from './pack.ts';
import { readAnswers } from './read-answers.ts';
import { readPack } from './read-pack.ts';
import { completeSketchStep } from './sketch-texts.ts';
import { writeAnswers } from './submission.ts';

const ROWS = 'P: a>m b\nQ: c<m\nask: lamport';
const OTHER = 'P: a b>m\nQ: c<m\nask: lamport';
const RIGHT = { 'lamport a': '1', 'lamport b': '2', 'lamport c': '2' };
const SET = { kind: 'diagram', level: 1, count: 2, seed: 24 };

function read(...steps) {
  return readPack(writePack({ id: 'p', title: 'P', steps }, 'without'), completeSketchStep);
}

describe('a pack', () => {
  it('takes the rows of a sketch as one text or as a list', () => {
    const { steps } = read({ sketch: 'a', rows: ROWS }, { sketch: 'b', rows: ROWS.split('\n') })
      .value.pack;
    expect(steps.map(({ rows }) => rows)).toEqual([ROWS, ROWS]);
  });

  it('refuses a new sketch whose answer depends on tabs, and keeps one from 0.4.0', () => {
    const step = { sketch: 'a', rows: 'A: |----Wx1----|\nB:\t\t|-Rx0-|' };
    expect(read(step).value.pack.steps).toEqual([step]);
    expect(read({ ...step, reading: 2 }).error).toContain('Replace the tabs with spaces.');
    const spaced = { ...step, rows: '甲: |--Wx1--|', reading: 2 };
    expect(read(spaced).value).toMatchObject({ pack: { steps: [spaced] }, notices: [] });
  });

  it('gets the texts of a set from consecutive seeds, and keeps those that it has', () => {
    const kept = { sketch: 'kept', generate: { ...SET, texts: [ROWS, OTHER] } };
    const texts = [24, 25].map((seed) => generateSketch({ ...SET, seed }));
    expect(read({ sketch: 'new', generate: { ...SET, level: '1' } }, kept).value).toEqual({
      pack: { id: 'p', title: 'P', steps: [{ sketch: 'new', generate: { ...SET, texts } }, kept] },
      notices: [],
    });
  });

  it.each([
    [{ rows: 'P: a\nQ: b<m' }, /^Step 2: Row 2, column \d+: /],
    [{}, /either its “rows”, or a set/],
    [{ rows: ROWS, generate: SET }, /either its “rows”, or a set/],
    [{ rows: 7 }, /“rows” of a sketch should be a string/],
    [{ generate: 'diagram' }, /“generate” should be an object/],
    [{ generate: { ...SET, kind: 'essay' } }, /“kind”/],
    [{ generate: { ...SET, level: 4 } }, /should be 1, 2 or 3/],
    [{ generate: { ...SET, count: 25 } }, /“count”/],
    [{ generate: { ...SET, texts: [ROWS] } }, /is 2, but “texts” has 1 item/],
    [{ generate: { ...SET, texts: [ROWS, 'P: a<m'] } }, /^Step 2: sketch 2: Row 1, column/],
    [{ generate: { ...SET, texts: [ROWS, 'S1: 1 1\nS2: 1'] } }, /sketch 2: its kind is logs/],
    [{ sketch: 'first', rows: ROWS }, /already used/],
  ])('with the sketch %j is refused', (fields, error) => {
    expect(read({ sketch: 'first', rows: ROWS }, { sketch: 's', ...fields }).error).toMatch(error);
  });

  it('has a limit on its sketches', () => {
    const generate = { ...SET, count: 24, texts: Array(24).fill('P: a') };
    const steps = Array.from({ length: 13 }, (_, n) => ({ sketch: `s${n}`, generate }));
    expect(read(...steps).error).toMatch(/^Step 13: a course can have 300 sketches/);
  });
});

describe('a submission', () => {
  const answer = { sketch: 'p/s', number: 2, text: ROWS, replies: { cut: 'yes', set: ['m'] } };
  const handIn = (one) => readAnswers(writeAnswers({ answers: [one] }));

  it('keeps a sketch’s text and replies', () => {
    expect(handIn(answer).value).toMatchObject({ handed: { answers: [answer] }, notices: [] });
  });

  it.each([
    [{ number: 0 }, /“number”/],
    [{ text: 'x'.repeat(8001) }, /“text”/],
    [{ replies: { cut: true } }, /“replies”/],
    [{ replies: { cut: 'x'.repeat(201) } }, /“replies”/],
    [{ replies: null }, /“replies”/],
  ])('is refused with a bad field, case %#', (fields, error) => {
    expect(handIn({ ...answer, ...fields }).error).toMatch(error);
  });
});

describe('marking', () => {
  const FROZEN = { sketch: 's', generate: { ...SET, texts: [ROWS, OTHER] } };

  function mark(step, ...answers) {
    const given = answers.map((one) => one && { text: one[0], replies: one[1] ?? RIGHT });
    const marks = createSketchMarker(step)(given);
    return [computeCredit(marks), ...marks.map((one) => one?.difference ?? null)];
  }

  it('gives the share of right cells, and nothing for an unanswered sketch', () => {
    expect(mark(FROZEN, [ROWS], [OTHER])).toEqual([0.83, null, null]);
    expect(mark(FROZEN, [ROWS], null)).toEqual([0.5, null, null]);
    expect(mark(FROZEN, null, [OTHER, {}])).toEqual([0, null, null]);
  });

  it('uses the submitted text if the generator now gives another', () => {
    const step = { sketch: 's', generate: SET };
    expect(generateSketch(SET)).not.toBe(ROWS);
    expect(mark(step, [ROWS], [OTHER])).toEqual([0.83, 'changed', 'changed']);
    expect(mark(step, [generateSketch(SET), {}], null)).toEqual([0, null, null]);
  });

  it('uses the submitted text if the teacher has corrected the sketch', () => {
    expect(mark({ sketch: 's', rows: OTHER }, [ROWS])).toEqual([1, 'changed']);
  });

  it('counts a text once, in the place where the course has it', () => {
    expect(mark(FROZEN, [ROWS], [ROWS])).toEqual([0.5, null, 'repeated']);
    expect(mark(FROZEN, [OTHER], [OTHER])).toEqual([0.33, 'repeated', null]);
    const easy = ['P: a\nask: lamport'];
    expect(mark(FROZEN, easy, easy)).toEqual([0.5, 'changed', 'repeated']);
  });

  it('gives nothing for an unreadable text or another kind of sketch', () => {
    const logs = ['S1: 1', { 'wins S1': 'yes' }];
    expect(mark(FROZEN, ['P: a<m'], logs)).toEqual([0, 'unreadable', 'other-kind']);
  });

  it('never rounds to full credit or to none', () => {
    expect(computeCredit([{ right: 399, of: 400 }])).toBe(0.99);
    expect(computeCredit([{ right: 1, of: 400 }])).toBe(0.01);
  });
});
