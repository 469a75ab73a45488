/** Tests of sketches in a course draft, and of a student's progress through a set. */
import { expect, test } from 'vitest';
import { generateSketch } from '../../../../sim-core/sketches/generate.ts';
import { writeSketchLink } from '../../../../sim-core/sketches/notation/link.ts';
import { writePack } from '../../../../sim-core/teaching/pack.ts';
import { readPack } from '../../../../sim-core/teaching/read-pack.ts';
import { completeSketchStep, generateSet } from '../../../../sim-core/teaching/sketch-texts.ts';
import { findStepLink, getCourseAnswers, isAnswered } from '../progress.ts';
import { completeDraft } from './complete-draft.ts';
import { draftToPack, emptyDraft, packToDraft, replaceRow } from './draft.ts';
import { mergeDrafts } from './merge-drafts.ts';
import { readPastedLink } from './pasted-link.ts';
import { addSketch, replaceSketch, toSketchAddress } from './sketch-rows.ts';

const SET = { kind: 'diagram', level: 1, count: 2, seed: 12 };
const BLANK = { ...emptyDraft(), title: 'Mine' };
const WITH_SET = addSketch(BLANK, { generate: generateSet(SET) });

function merge(...sides) {
  const { draft } = mergeDrafts(...sides.map((one) => ({ draft: one, earlier: [] })));
  return draftToPack(draft).steps;
}

const reopen = (pack) => readPack(writePack(pack, 'with solutions'), completeSketchStep).value.pack;

test('a pasted link gives its sketch, or a set from its seed', () => {
  const text = '# Who (if any)?\nP: a>m  b\nQ: c<m';
  const link = `https://example.org/${writeSketchLink({ ask: true, kind: 'diagram', text })}`;
  expect(readPastedLink(` ${link} `).value).toEqual({ sketch: { rows: text } });
  const { texts } = readPastedLink('#/sketch?kind=diagram&level=2&seed=7').value.sketch.generate;
  expect(texts[1]).toBe(generateSketch({ kind: 'diagram', level: 2, seed: 8 }));
  expect(readPastedLink('#/sketch?text=P:+a%3Cm').error).toMatch(/^Row 1, column/);
  expect(readPastedLink('#/sketch').error).toMatch(/has no sketch/);
});

test('a merge keeps both tabs’ new sketches, and never mixes two sets', () => {
  const [mine, theirs] = ['P: a', 'P: b'].map((rows) => addSketch(BLANK, { rows }));
  const added = merge(BLANK, mine, theirs);
  expect(new Set(added.map(({ rows }) => rows))).toEqual(new Set(['P: a', 'P: b']));
  expect(new Set(added.map(({ sketch }) => sketch)).size).toBe(2);
  const [row] = WITH_SET.rows;
  const change = (fields) => {
    const generate = generateSet({ ...SET, ...fields });
    return replaceRow(WITH_SET, { ...row, step: { ...row.step, generate } });
  };
  const [{ generate }] = merge(WITH_SET, change({ level: 2 }), change({ count: 3 }));
  expect(generate).toEqual(generateSet({ ...SET, level: 2 }));
});

test('the author’s file of a course with only sketches is known as the author’s', () => {
  const pack = reopen(draftToPack(WITH_SET));
  expect(pack.solutions).toBeDefined();
  expect(draftToPack(packToDraft(pack, pack.id))).toEqual(draftToPack(WITH_SET));
});

test('the file of a draft with an unfinished sketch opens, and has its rows', () => {
  const { steps } = reopen(completeDraft(addSketch(BLANK, { rows: 'P: a\nQ: b<' })));
  expect(steps[0].rows).toContain('#P: a\n#Q: b<');
});

test('a set continues at its first gap, and its answers are handed in before it is done', () => {
  const pack = draftToPack(WITH_SET);
  const [step] = pack.steps;
  const answer = (number) => ({
    sketch: `${pack.id}/${step.sketch}`,
    number,
    text: '',
    replies: {},
  });
  const answers = [answer(1), answer(3)];
  expect(isAnswered(step, pack, answers)).toBe(false);
  expect(findStepLink(step, pack, answers)).toContain('number=2');
  expect(getCourseAnswers(pack, answers)).toEqual([answer(1)]);
  expect(isAnswered(step, pack, [...answers, answer(2)])).toBe(true);
});

test('a set takes a changed sketch only if it is valid, and only in its own draft', () => {
  const { step } = WITH_SET.rows[0];
  const address = toSketchAddress(WITH_SET, step, 1);
  const { texts } = replaceSketch(WITH_SET, address, 'P: a b').rows[0].step.generate;
  expect(texts).toEqual([step.generate.texts[0], 'P: a b']);
  expect(replaceSketch(WITH_SET, address, 'P: a<m')).toBe(WITH_SET);
  expect(replaceSketch({ ...WITH_SET, id: 'other' }, address, 'P: a b').rows).toBe(WITH_SET.rows);
});
