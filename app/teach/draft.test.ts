/** Tests of editing, merging and undoing course drafts. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { readPack } from '../../sim-core/teaching/read-pack.ts';
import { writePack, type Step } from '../../sim-core/teaching/pack.ts';
import { installStorage, type FakeStorage } from '../testing/fake-storage.ts';
import {
  added,
  change,
  draftOf,
  emptyDraft,
  draftEdits,
  drafts,
  moved,
  packOf,
  removed,
  rewritten,
  switchDraft,
  undoChange,
  type Draft,
} from './draft.ts';
import { newQuestion } from './merge-drafts.ts';
import { completeDraft } from './save-course.ts';

const QUESTION: Step = { question: 'q1', ask: 'Who?', choices: ['A', 'B'] };

let storage: FakeStorage;

afterEach(() => vi.unstubAllGlobals());

beforeEach(() => {
  storage = installStorage(drafts);
  draftEdits.setState([], true);
});

const steps = () => packOf(drafts.getState().draft).steps;

test('a step moves with its solution, and not beyond the ends', () => {
  change((draft) => added(added(draft, QUESTION), { lesson: 'store/counter' }));
  const [row] = drafts.getState().draft.rows;
  change((draft) => rewritten(draft, { ...row!, solution: { choice: 1 } }));
  change((draft) => moved(draft, row!.key, 1));
  expect(steps()).toEqual([{ lesson: 'store/counter' }, QUESTION]);
  expect(packOf(drafts.getState().draft).solutions).toEqual({ q1: { choice: 1 } });
  const before = drafts.getState();
  change((draft) => moved(draft, row!.key, 2));
  expect(drafts.getState()).toBe(before);
});

test('undo restores a removed step and reverts typing in one field at once', () => {
  change((draft) => added(draft, QUESTION));
  change((draft) => removed(draft, draft.rows[0]!.key));
  expect(steps()).toEqual([]);
  undoChange();
  expect(steps()).toEqual([QUESTION]);
  for (const title of ['D', 'Da', 'Dat']) change((draft) => ({ ...draft, title }), 'title');
  undoChange();
  expect(drafts.getState().draft.title).toBe('');
  expect(steps()).toEqual([QUESTION]);
});

test('a new question never has the name of another', () => {
  const draft = draftOf({ id: 'a', title: 'A', steps: [{ ...QUESTION, question: 'q2' }] });
  expect(newQuestion(draft)).toBe('q3');
});

test('a course that is edited later keeps its id and its questions', () => {
  const pack = { id: 'mine', title: 'Mine', steps: [QUESTION], solutions: { q1: { choice: 0 } } };
  expect(packOf(draftOf(pack, 'mine'))).toEqual(pack);
  expect(readPack(writePack(packOf(draftOf(pack)), 'without')).ok).toBe(true);
});

/** Simulates an edit by another tab that this tab has not seen yet. */
function changeElsewhere(how: (draft: Draft) => Draft): void {
  const stored = storage.getItem('lightcone.draft');
  const draft = stored === null ? emptyDraft() : (JSON.parse(stored) as Draft);
  storage.setItem('lightcone.draft', JSON.stringify(how(draft)));
}

function withStep(step: Step): (draft: Draft) => Draft {
  return (draft) => rewritten(draft, { key: 0, step });
}

test('two tabs that start a draft keep both questions, under different names', () => {
  changeElsewhere((draft) => added({ ...draft, title: 'Locks' }, QUESTION));
  change((draft) => added(draft, { question: 'q1', ask: 'Why?' }));
  expect(steps()).toEqual([QUESTION, { question: 'q2', ask: 'Why?' }]);
  expect(drafts.getState().draft).toMatchObject({ title: 'Locks', rows: [{ key: 0 }, { key: 1 }] });
});

test('two tabs that edit one step keep both edits', () => {
  change((draft) => added(draft, QUESTION));
  changeElsewhere(withStep({ ...QUESTION, ask: 'Who? Be brief.', choices: ['Ada', 'B', 'C'] }));
  change(withStep({ ...QUESTION, ask: 'Who knew?', choices: ['A', 'Bob'], text: 'Vote.' }));
  const merged = { ask: 'Who knew? Be brief.', choices: ['Ada', 'Bob', 'C'], text: 'Vote.' };
  expect(steps()).toEqual([{ ...QUESTION, ...merged }]);
});

test('undo reverts only this tab’s edit', () => {
  change((draft) => ({ ...draft, title: 'L' }), 'title');
  changeElsewhere((draft) => added(draft, QUESTION));
  change((draft) => ({ ...draft, title: 'Locks' }), 'title');
  undoChange();
  undoChange();
  expect(drafts.getState().draft.title).toBe('');
  expect(steps()).toEqual([QUESTION]);
});

test('neither an edit nor an undo brings back a step that another tab removed', () => {
  change((draft) => added(draft, QUESTION));
  change(withStep({ ...QUESTION, ask: 'Who knew?' }));
  changeElsewhere((draft) => removed(draft, 0));
  change((draft) => ({ ...draft, title: 'Locks' }));
  undoChange();
  undoChange();
  expect(steps()).toEqual([]);
});

test('a draft that another course replaces can be opened again', () => {
  changeElsewhere((draft) => added(draft, QUESTION));
  switchDraft(draftOf({ id: 'other', title: 'Other', steps: [] }));
  const [earlier] = drafts.getState().earlier;
  switchDraft(earlier!);
  expect(steps()).toEqual([QUESTION]);
  expect(drafts.getState().earlier.map(({ title }) => title)).toEqual(['Other']);
});

test('unsaved edits survive when another tab starts another draft', () => {
  change((draft) => ({ ...draft, title: 'Locks' }));
  storage.isFull = true;
  change((draft) => added(draft, QUESTION));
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
  const pack = completeDraft(unfinished.reduce<Draft>(added, emptyDraft()));
  expect(readPack(writePack(pack, 'with solutions'))).toMatchObject({ ok: true, value: { pack } });
});
