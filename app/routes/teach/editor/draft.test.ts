/** Tests of editing, merging and undoing course drafts. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { readPack } from '../../../../sim-core/teaching/read-pack.ts';
import { markCustom } from '../../../../sim-core/teaching/mark.ts';
import { getStepId } from '../../../../sim-core/teaching/step-id.ts';
import { writePack, type Step } from '../../../../sim-core/teaching/pack.ts';
import { installStorage, type FakeStorage } from '../../../testing/fake-storage.ts';
import {
  addRow,
  updateDraft,
  packToDraft,
  emptyDraft,
  drafts,
  moveRow,
  draftToPack,
  removeRow,
  replaceRow,
  switchDraft,
  undoChange,
  type Draft,
} from './draft.ts';
import { addChoice, lacksCorrectChoice, moveChoice } from './choice-rows.ts';
import { removeChoice, rewordChoice } from './choice-rows.ts';
import { addSketch } from './sketch-rows.ts';
import { draftEdits } from './draft-edits.ts';
import { completeDraft } from './complete-draft.ts';

const QUESTION: Step = { question: 'q1', ask: 'Who?', choices: ['A', 'B'] };

let storage: FakeStorage;

afterEach(() => vi.unstubAllGlobals());

beforeEach(() => {
  storage = installStorage(drafts);
  draftEdits.setState([], true);
});

const steps = () => draftToPack(drafts.getState().draft).steps;

test('a step moves with its solution, and not beyond the ends', () => {
  updateDraft((draft) => addRow(addRow(draft, QUESTION), { lesson: 'store/counter' }));
  const [row] = drafts.getState().draft.rows;
  updateDraft((draft) => replaceRow(draft, { ...row!, solution: { choice: 1 } }));
  updateDraft((draft) => moveRow(draft, row!.key, 1));
  expect(steps()).toMatchObject([{ lesson: 'store/counter' }, QUESTION]);
  expect(draftToPack(drafts.getState().draft).solutions).toEqual({ q1: { choice: 1 } });
  const before = drafts.getState();
  updateDraft((draft) => moveRow(draft, row!.key, 2));
  expect(drafts.getState()).toBe(before);
});

test('undo restores a removed step and reverts typing in one field at once', () => {
  updateDraft((draft) => addRow(draft, QUESTION));
  updateDraft((draft) => removeRow(draft, draft.rows[0]!.key));
  expect(steps()).toEqual([]);
  undoChange();
  expect(steps()).toEqual([QUESTION]);
  for (const title of ['D', 'Da', 'Dat']) updateDraft((draft) => ({ ...draft, title }), 'title');
  undoChange();
  expect(drafts.getState().draft.title).toBe('');
  expect(steps()).toEqual([QUESTION]);
});

function reopen(draft: Draft): Draft {
  const { pack } = readPack(writePack(draftToPack(draft), 'with solutions')).value;
  expect(pack.solutions).toBeDefined();
  return packToDraft(pack, pack.id);
}

test('a new step never gets the name or id of a removed one', () => {
  const start = addRow({ ...emptyDraft(), title: 'A' }, { heading: 'Week' });
  const add = (draft: Draft) => addSketch(addRow(draft, { lesson: 'store/aba' }), { rows: 'P: a' });
  const first = add(start);
  const second = add(reopen(removeRow(removeRow(first, 1), 2)));
  const names = [first, second].flatMap(({ rows }) => [
    getStepId(rows[1].step),
    rows[2].step.sketch,
  ]);
  expect(new Set(names).size).toBe(4);
});

test('a corrected lesson keeps its id, also in a draft from before steps had ids', () => {
  const step = { lesson: 'store/counter', seed: 7 };
  const old = { ...emptyDraft(), title: 'A', rows: [{ key: 0, step }], next: 1 };
  const edited = reopen(replaceRow(old, { key: 0, step: { ...step, variant: 'other' } }));
  expect(getStepId(edited.rows[0].step)).toBe(getStepId(step));
  expect(reopen(old).rows[0].step.id).toBe(getStepId(step));
});

test('answers to a pack without ids keep their marks through edits of the choices', () => {
  const step = { ...QUESTION, choices: ['A', 'B', 'C'] };
  const removed = removeChoice({ key: 0, step, solution: { choice: 2 } }, 0);
  const row = rewordChoice(addChoice(rewordChoice(removed, 1, 'The client')), 2, 'None');
  const [edited] = reopen({ ...emptyDraft(), title: 'A', rows: [row] }).rows;
  const marks = step.choices.map((text, choice) => {
    return markCustom(edited.step, edited.solution, { question: 'a/q1', choice, text }).mark;
  });
  expect(marks).toEqual(['unread', 'wrong', 'right']);
  expect([row, removeChoice(row, 1)].map(lacksCorrectChoice)).toEqual([false, true]);
});

test('two tabs that edit the choices keep each id with its choice', () => {
  const row = { key: 0, step: { ...QUESTION, ids: ['a', 'b'] } };
  const withChoice = (text: string) => rewordChoice(addChoice(row), 2, text);
  const [mine, theirs] = ['C', 'D'].map(withChoice);
  updateDraft((draft) => addRow(draft, row.step));
  changeElsewhere(withStep(theirs.step));
  updateDraft(withStep(mine.step));
  const ids = [...theirs.step.ids, mine.step.ids[2]];
  expect(steps()).toMatchObject([{ choices: ['A', 'B', 'D', 'C'], ids }]);
});

test('a moved choice keeps its id and its mark, also beside another tab’s edits', () => {
  const step = { ...QUESTION, choices: ['A', 'B', 'C'], ids: ['a', 'b', 'c'] };
  const row = { key: 0, step, solution: { choice: 0 } };
  const moved = moveChoice(row, 0, 1);
  expect(moved).toMatchObject({
    step: { choices: ['B', 'A', 'C'], ids: ['b', 'a', 'c'] },
    solution: { choice: 1 },
  });
  updateDraft((draft) => replaceRow(addRow(draft, step), row));
  const theirs = { ...rewordChoice(row, 1, 'B wins'), solution: { choice: 1 } };
  changeElsewhere((draft) => replaceRow(draft, theirs));
  updateDraft((draft) => replaceRow(draft, moved));
  expect(drafts.getState().draft.rows).toMatchObject([
    { step: { choices: ['B wins', 'A', 'C'], ids: ['b', 'a', 'c'] }, solution: { choice: 0 } },
  ]);
});

test('a course that is edited later keeps its id and its questions', () => {
  const pack = { id: 'mine', title: 'Mine', steps: [QUESTION], solutions: { q1: { choice: 0 } } };
  expect(draftToPack(packToDraft(pack, 'mine'))).toEqual(pack);
  expect(readPack(writePack(draftToPack(packToDraft(pack)), 'without')).ok).toBe(true);
});

/** Simulates an edit by another tab that this tab has not seen yet. */
function changeElsewhere(update: (draft: Draft) => Draft): void {
  const stored = storage.getItem('lightcone.draft');
  const draft = stored === null ? emptyDraft() : (JSON.parse(stored) as Draft);
  storage.setItem('lightcone.draft', JSON.stringify(update(draft)));
}

function withStep(step: Step): (draft: Draft) => Draft {
  return (draft) => replaceRow(draft, { key: 0, step });
}

test('two tabs that start a draft keep both questions, under different names', () => {
  changeElsewhere((draft) => addRow({ ...draft, title: 'Locks' }, QUESTION));
  updateDraft((draft) => addRow(draft, { question: 'q1', ask: 'Why?' }));
  expect(steps()).toEqual([QUESTION, { question: expect.stringMatching(/^q-/), ask: 'Why?' }]);
  expect(drafts.getState().draft).toMatchObject({ title: 'Locks', rows: [{ key: 0 }, { key: 1 }] });
});

test('two tabs that edit one step keep both edits', () => {
  updateDraft((draft) => addRow(draft, { ...QUESTION, ids: ['a', 'b'] }));
  changeElsewhere(
    withStep({
      ...QUESTION,
      ask: 'Who? Be brief.',
      choices: ['Ada', 'B', 'C'],
      ids: ['a', 'b', 'c'],
    }),
  );
  updateDraft(
    withStep({
      ...QUESTION,
      ask: 'Who knew?',
      choices: ['A', 'Bob'],
      ids: ['a', 'b'],
      text: 'Vote.',
    }),
  );
  const merged = {
    ask: 'Who knew? Be brief.',
    choices: ['Ada', 'Bob', 'C'],
    ids: ['a', 'b', 'c'],
    text: 'Vote.',
  };
  expect(steps()).toEqual([{ ...QUESTION, ...merged }]);
});

test('if two tabs change one sketch, the other tab’s draft becomes an earlier one', () => {
  updateDraft((draft) => addRow(draft, { sketch: 's', rows: 'A: x' } as Step));
  changeElsewhere(withStep({ sketch: 's', rows: 'A: theirs' } as Step));
  updateDraft(withStep({ sketch: 's', rows: 'A: mine' } as Step));
  expect(drafts.getState()).toMatchObject({
    draft: { rows: [{ step: { rows: 'A: mine' } }] },
    earlier: [{ rows: [{ step: { rows: 'A: theirs' } }] }],
  });
});

test('undo reverts only this tab’s edit', () => {
  updateDraft((draft) => ({ ...draft, title: 'L' }), 'title');
  changeElsewhere((draft) => addRow(draft, QUESTION));
  updateDraft((draft) => ({ ...draft, title: 'Locks' }), 'title');
  undoChange();
  undoChange();
  expect(drafts.getState().draft.title).toBe('');
  expect(steps()).toEqual([QUESTION]);
});

test('neither an edit nor an undo brings back a step that another tab removed', () => {
  updateDraft((draft) => addRow(draft, QUESTION));
  updateDraft(withStep({ ...QUESTION, ask: 'Who knew?' }));
  changeElsewhere((draft) => removeRow(draft, 0));
  updateDraft((draft) => ({ ...draft, title: 'Locks' }));
  undoChange();
  undoChange();
  expect(steps()).toEqual([]);
});

test('a draft that another course replaces can be opened again', () => {
  changeElsewhere((draft) => addRow(draft, QUESTION));
  switchDraft(packToDraft({ id: 'other', title: 'Other', steps: [] }));
  const [earlier] = drafts.getState().earlier;
  switchDraft(earlier!);
  expect(steps()).toEqual([QUESTION]);
  expect(drafts.getState().earlier.map(({ title }) => title)).toEqual(['Other']);
});

test('unsaved edits survive when another tab starts another draft', () => {
  updateDraft((draft) => ({ ...draft, title: 'Locks' }));
  storage.isFull = true;
  updateDraft((draft) => addRow(draft, QUESTION));
  storage.isFull = false;
  changeElsewhere(() => ({ ...emptyDraft(), title: 'Queues' }));
  drafts.sync();
  expect(JSON.parse(storage.getItem('lightcone.draft')!)).toMatchObject({
    title: 'Queues',
    earlier: [{ title: 'Locks', rows: [{ step: QUESTION }] }],
  });
});

test('the file of an unfinished draft can be opened', () => {
  const unfinished = [{ heading: '' }, { question: 'q1', ask: '', choices: ['', 'A', 'A'] }];
  const pack = completeDraft(unfinished.reduce<Draft>(addRow, emptyDraft()));
  expect(readPack(writePack(pack, 'with solutions'))).toMatchObject({ ok: true, value: { pack } });
});
