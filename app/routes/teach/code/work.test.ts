/** A course's own lessons and assignments: their steps, their answers and their code. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { packCode } from '../../../../sim-core/spec/protocol-code.ts';
import { PROTOCOL_ID } from '../../../../sim-core/spec/protocol-link.ts';
import type { Pack } from '../../../../sim-core/teaching/pack.ts';
import { enterCourse } from '../../../session/courses/enter-course.ts';
import { course, findRunStop } from '../../../session/course.ts';
import { leaveCourse, noteFollowedLink } from '../../../session/course.ts';
import { notebook } from '../../../session/answers/notebook.ts';
import { installStorage } from '../../../testing/fake-storage.ts';
import { getDraft } from '../../assignments/drafts.ts';
import { hasConflict, restoreAnswers } from '../restore-answers.ts';
import { listCodeAnswers, listStarters } from './work.ts';
import { findAskingStop, findMissedStep } from '../../../session/course-answers.ts';

const CODE = { title: 'Bank', source: '// Your code' };
const PACK: Pack = {
  id: 'mine',
  title: 'Mine',
  steps: [
    { protocol: 'bank', ...CODE, seed: 3, view: { ask: true } },
    { assignment: 'bank-code', ...CODE },
    { assignment: 'paxos' },
    { lesson: 'store/counter', seed: 7 },
    { lesson: 'store/counter', seed: 7, view: { show: 'topology' } },
  ],
};
const STARTERS = listStarters([PACK]);
const OWN = getDraft('mine/bank-code');
const PAXOS = getDraft('paxos');
const RUN = { variant: 'main', parameters: {}, interventions: [] };

beforeEach(() => {
  installStorage(notebook, OWN, PAXOS);
  enterCourse(PACK);
});

afterEach(() => {
  leaveCourse();
  installStorage(notebook, OWN, PAXOS);
  vi.unstubAllGlobals();
});

test('an answer belongs to a step only if the code and the run are the step’s', () => {
  const spec = { ...RUN, scenario: PROTOCOL_ID, code: packCode(CODE.source), seed: 3 };
  expect(findAskingStop(spec)?.name).toBe('mine/bank');
  expect(findAskingStop({ ...spec, code: packCode('other') })).toBeUndefined();
  expect(findAskingStop({ ...spec, seed: 4 })).toBeUndefined();
  expect(findMissedStep({ ...spec, seed: 4 }, [])).toBe(course.getState().open?.stops[0]?.href);
});

test('the followed link tells apart two steps with the same run', () => {
  for (const stop of course.getState().open!.stops.slice(3)) {
    noteFollowedLink(stop.href);
    expect(findRunStop({ ...RUN, scenario: 'store/counter', seed: 7 })).toBe(stop);
  }
});

test('only changed code is submitted', () => {
  OWN.update(() => CODE.source);
  expect(listCodeAnswers(STARTERS)).toEqual([]);
  PAXOS.update(() => '');
  expect(listCodeAnswers(STARTERS)).toEqual([{ assignment: 'paxos', source: '' }]);
});

test('restoring adds code, replaces no changed draft, and can be undone', () => {
  PAXOS.update(() => 'newer');
  const answers = [...STARTERS.keys()].map((assignment) => ({ assignment, source: 'saved' }));
  const { added, undo } = restoreAnswers({ answers }, async () => null, STARTERS);
  expect([added, OWN.getState(), PAXOS.getState()]).toEqual([1, 'saved', 'newer']);
  expect(answers.map((answer) => hasConflict([], answer))).toEqual([false, true]);
  expect(notebook.getState().answers).toEqual([]);
  undo();
  expect([OWN.getState(), PAXOS.getState()]).toEqual([null, 'newer']);
});
