/** Edits of a question's choices. Each choice keeps its id, and the solution keeps its choice. */
import { getChoiceIds } from '../../../../sim-core/teaching/choices.ts';
import type { CustomQuestion } from '../../../../sim-core/teaching/pack.ts';
import type { Row } from './draft.ts';
import { createId } from './new-id.ts';

export type QuestionRow = Row & { readonly step: CustomQuestion };

export function rewordChoice(row: QuestionRow, index: number, text: string): QuestionRow {
  const { choices, ids } = getChoices(row);
  return { ...row, step: { ...row.step, choices: choices.with(index, text), ids } };
}

export function addChoice(row: QuestionRow): QuestionRow {
  const { choices, ids } = getChoices(row);
  return { ...row, step: { ...row.step, choices: [...choices, ''], ids: [...ids, createId()] } };
}

export function removeChoice(row: QuestionRow, index: number): QuestionRow {
  const { choices, ids } = getChoices(row);
  const step = { ...row.step, choices: choices.toSpliced(index, 1), ids: ids.toSpliced(index, 1) };
  const { choice = index, ...solution } = row.solution ?? {};
  const kept = choice === index ? {} : { choice: choice - Number(choice > index) };
  return { ...row, step, solution: { ...solution, ...kept } };
}

export function lacksCorrectChoice({ step, solution }: Row): boolean {
  return 'choices' in step && solution?.choice === undefined;
}

/** A draft may have equal wordings, such as two blank ones, whose derived ids would be equal. */
function getChoices({ step: { choices = [], ids } }: QuestionRow) {
  const unique = getChoiceIds({ choices, ids }).map((id, index, all) => {
    return all.indexOf(id) === index ? id : createId();
  });
  return { choices, ids: unique };
}
