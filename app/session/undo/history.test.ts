/** Linear undo and redo. */
import { expect, it } from 'vitest';
import { NO_HISTORY, redoEdit, pushEdit, undoEdit, type RunEdits } from './history.ts';

const drop = (n: number): RunEdits => ({
  interventions: [{ do: 'drop', from: 'A', to: 'server', type: 'put', n, copy: 0 }],
  ends: n,
});
const NONE: RunEdits = { interventions: [] };

it('undoes and redoes edits in order', () => {
  const done = pushEdit(pushEdit(NO_HISTORY, NONE), drop(1));
  const back = undoEdit(done, drop(2))!;
  expect(back.edits).toEqual(drop(1));
  const further = undoEdit(back.history, back.edits)!;
  expect(further.edits).toEqual(NONE);
  expect(undoEdit(further.history, NONE)).toBeNull();
  const forth = redoEdit(further.history, NONE)!;
  expect(forth.edits).toEqual(drop(1));
  expect(redoEdit(forth.history, drop(1))!.edits).toEqual(drop(2));
});

it('clears the redo stack after a new edit', () => {
  const back = undoEdit(pushEdit(NO_HISTORY, NONE), drop(1))!;
  expect(redoEdit(pushEdit(back.history, NONE), drop(3))).toBeNull();
});
