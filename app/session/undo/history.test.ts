/** Linear undo and redo. */
import { expect, it } from 'vitest';
import { NO_HISTORY, redoEdit, pushEdit, undoEdit, type Interventions } from './history.ts';

const drop = (n: number): Interventions => [
  { do: 'drop', from: 'A', to: 'server', type: 'put', n, copy: 0 },
];

it('undoes and redoes edits in order', () => {
  const done = pushEdit(pushEdit(NO_HISTORY, []), drop(1));
  const back = undoEdit(done, drop(2))!;
  expect(back.interventions).toEqual(drop(1));
  const further = undoEdit(back.history, back.interventions)!;
  expect(further.interventions).toEqual([]);
  expect(undoEdit(further.history, [])).toBeNull();
  const forth = redoEdit(further.history, [])!;
  expect(forth.interventions).toEqual(drop(1));
  expect(redoEdit(forth.history, drop(1))!.interventions).toEqual(drop(2));
});

it('clears the redo stack after a new edit', () => {
  const back = undoEdit(pushEdit(NO_HISTORY, []), drop(1))!;
  expect(redoEdit(pushEdit(back.history, []), drop(3))).toBeNull();
});
