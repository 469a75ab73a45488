/** Tests of which answers a course withholds, and of the flag on an answer that was shown first. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { CARDS } from '../../../scenarios/cards.ts';
import { CHALLENGES } from '../../../scenarios/challenges/all.ts';
import { COURSES } from '../../../scenarios/courses/all.ts';
import { SYLLABUS } from '../../../scenarios/courses/syllabus.ts';
import { decodeLink } from '../../../sim-core/spec/decode-link.ts';
import { resolveRun } from '../../../sim-core/teaching/match-step.ts';
import { writePack } from '../../../sim-core/teaching/pack.ts';
import { readPack } from '../../../sim-core/teaching/read-pack.ts';
import { recordAttempt } from '../../routes/challenges/progress.ts';
import { draftToPack, packToDraft } from '../../routes/teach/editor/draft.ts';
import { installStorage } from '../../testing/fake-storage.ts';
import { resetState } from '../../ui/page/state.ts';
import { asksFirst, findAskingStop, getOrigin } from '../course-answers.ts';
import { course, leaveCourse, noteFollowedLink } from '../course.ts';
import { courseRules } from '../course-rules.ts';
import { COURSE_RULES } from './rules.ts';
import { current } from '../current.ts';
import { notePrediction } from '../answers/give-answers.ts';
import { notebook, updateAnswers } from '../answers/notebook.ts';
import { enterCourse } from './enter-course.ts';
import { flagIfShown, shownTopics } from '../answers/shown-answers.ts';
import { noteShownRun } from './watch-runs.ts';
import { findLinkRefusal, findRefusal, withholdsAnswer, withholdsCopy } from './withholding.ts';

const lesson = 'store/counter';
const { seed, variants } = CARDS.find(({ id }) => id === lesson);
const [BUGGY, FIXED, THIRD] = variants.map(({ id }) => {
  return { scenario: lesson, variant: id, seed, parameters: {}, interventions: [] };
});
const VIEW = { lesson, seed: 7, view: { show: 'topology' } };
const SKETCH = { sketch: 'stamps', rows: 'P: a' };

beforeEach(() => {
  courseRules.setState(COURSE_RULES, true);
  installStorage(notebook, shownTopics);
  vi.stubGlobal('document', { querySelector: () => null });
});

afterEach(() => {
  resetState();
  vi.unstubAllGlobals();
});

function enter(steps, fields = {}) {
  enterCourse({ id: 'mine', title: 'Mine', steps, ...fields });
  return course.getState().open.stops;
}

function answer(spec) {
  const { scenario, variant, parameters } = spec;
  const run = { lesson: scenario, variant, seed: spec.seed, parameters };
  notePrediction({ ...run, ...getOrigin(findAskingStop(spec)), possible: [0], sure: 'sure' });
}

function getFlag(stop) {
  return flagIfShown(lesson, { course: 'mine', stop: stop.href }).flag;
}

test('a step is withheld until it is answered in its own course', () => {
  answer(BUGGY);
  enter([{ lesson }], { id: 'other' });
  answer(BUGGY);
  enter([{ lesson }]);
  expect(withholdsAnswer(BUGGY)).toBe(true);
  answer(BUGGY);
  expect(withholdsAnswer(BUGGY)).toBe(false);
  expect(notebook.getState().answers).toMatchObject([
    { isPractice: true },
    { course: 'other' },
    { course: 'mine' },
  ]);
});

test('an answer of an earlier release stays the course’s first answer', () => {
  const stored = { lesson, variant: BUGGY.variant, seed, parameters: {}, choice: 1, sure: 'sure' };
  updateAnswers(() => [stored]);
  enter([{ lesson }]);
  expect(withholdsAnswer(BUGGY)).toBe(false);
  answer(BUGGY);
  expect(notebook.getState().answers).toEqual([stored]);
});

test.each([
  ['with solutions', false],
  ['without', true],
])('a course of lessons that is saved %s withholds: %s', (solved, isWithheld) => {
  const pack = draftToPack(packToDraft({ id: 'mine', title: 'Mine', steps: [{ lesson }] }));
  enterCourse(readPack(writePack(pack, solved)).value.pack);
  expect(withholdsAnswer(BUGGY)).toBe(isWithheld);
});

test('the fix is refused while a later step asks about it, and other variants are not', () => {
  const stops = enter([{ lesson }, { lesson, variant: FIXED.variant }]);
  answer(BUGGY);
  noteShownRun(BUGGY);
  expect(findRefusal(FIXED)?.links).toEqual([{ title: 'Go to step 2', href: stops[1].href }]);
  expect([findRefusal(BUGGY), findRefusal(THIRD)]).toEqual([null, null]);
  expect(getFlag(stops[1])).toBeUndefined();
  noteShownRun(FIXED);
  expect(getFlag(stops[1])).toBe('shown');
});

test('a run before its question is shown without a flag, and one after it is refused', () => {
  const spec = { ...BUGGY, seed: 7 };
  const [view, question] = enter([VIEW, { lesson }]);
  noteFollowedLink(view.href);
  expect(findLinkRefusal(view.href, { spec, view: {} })).toBeNull();
  noteShownRun(spec);
  expect(getFlag(question)).toBeUndefined();
  enter([{ lesson }, VIEW]);
  expect(findLinkRefusal(view.href, { spec, view: {} })?.sentence).toContain('step 1 of “Mine”');
});

test('a challenge may edit the run of a later question, but not of an earlier one', () => {
  const challenge = 'make/lost-booking';
  const [, question] = enter([{ challenge }, { lesson }]);
  current.setState({ challenge });
  noteShownRun(BUGGY);
  expect([findRefusal(BUGGY), getFlag(question)]).toEqual([null, undefined]);
  enter([{ lesson }, { challenge }]);
  expect(findLinkRefusal('', { spec: BUGGY, view: { challenge } })).not.toBeNull();
});

test.each([
  ['before the course', () => leaveCourse()],
  ['by a link, in the course', () => undefined],
  ['in a copy with solutions', () => enter([{ lesson }], { solutions: {} })],
  ['in another course', () => enter([VIEW], { id: 'other' })],
  ['for an answer that is gone', () => answer(BUGGY)],
])('an outcome that was shown %s gives a flag', (_, prepare) => {
  const [stop] = enter([{ lesson }]);
  expect(getFlag(stop)).toBeUndefined();
  prepare();
  noteShownRun(BUGGY);
  expect(getFlag(stop)).toBe('shown');
});

test.each(COURSES)('a student who follows $id in order gets no refusal and no flag', (pack) => {
  let questions = 0;
  for (const stop of enter(pack.steps)) {
    const { play } = CHALLENGES.find(({ id }) => stop.href.endsWith(`play=${id}`)) ?? {};
    const href = play?.start ? `${play.start}&challenge=${stop.href.split('=')[1]}` : stop.href;
    const link = decodeLink(href).value;
    const card = CARDS.find(({ id }) => id === link?.spec.scenario);
    if (!card) continue;
    const spec = { ...link.spec, ...resolveRun(link.spec, card) };
    noteFollowedLink(href);
    current.setState({ challenge: link.view.challenge ?? null });
    expect(findLinkRefusal(href, link), href).toBeNull();
    if (asksFirst(stop)) {
      questions++;
      expect(flagIfShown(card.id, { course: 'mine', stop: href }), href).toEqual({});
      answer(spec);
    }
    const others = card.variants.map(({ id }) => ({ ...spec, variant: id }));
    for (const run of [spec, ...others.filter((one) => !findRefusal(one))]) noteShownRun(run);
  }
  expect(questions).toBeGreaterThan(10);
});

test('a practised prediction flags the course’s, and a practised puzzle does not', () => {
  const attempts = [
    { challenge: 'predict/quorum', guesses: {} },
    { challenge: 'make/lost-booking', link: '#/' },
  ];
  attempts.forEach(recordAttempt);
  const stops = attempts.map(({ challenge }) => {
    return { title: '', href: `#/challenges?play=${challenge}`, lesson: null, hide: [] };
  });
  course.setState({ open: { id: 'mine', title: 'Mine', stops } });
  expect(attempts.map(recordAttempt)).toEqual([true, true]);
  const flags = notebook.getState().answers.map((one) => [one.course, one.flag]);
  expect(flags.slice(2)).toEqual([
    ['mine', 'shown'],
    ['mine', undefined],
  ]);
});

test('a students’ copy stays out of the editor until its sketches are answered', () => {
  const pack = { id: 'mine', title: 'Mine', steps: [SKETCH] };
  const given = { sketch: 'mine/stamps', number: 1, text: SKETCH.rows, replies: {} };
  expect(withholdsCopy(pack, [], false)).toBe(true);
  expect(withholdsCopy(pack, [{ ...given, text: 'P: b' }], false)).toBe(true);
  expect(withholdsCopy(pack, [given], false)).toBe(false);
  expect(withholdsCopy({ ...pack, solutions: {} }, [], false)).toBe(false);
});

test('a built-in course can be copied, except on the site that hands it out', () => {
  expect(withholdsCopy(SYLLABUS, [], true)).toBe(false);
  const content = JSON.stringify({ id: SYLLABUS.id });
  vi.stubGlobal('document', { querySelector: () => ({ content }) });
  expect(withholdsCopy(SYLLABUS, [], true)).toBe(true);
});
