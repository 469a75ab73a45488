/** Edits of a question's choices. Each choice keeps its id, and the solution keeps its choice. */
import { getChoiceIds } from '../../../../sim-core/teaching/choices.ts';
import type { CustomQuestion } from '../../../../sim-core/teaching/pack.ts';
import { mergeLists } from '../../../ui/page/merge-lists.ts';
import { mergeText } from '../../../ui/page/merge-text.ts';
import { mergeValues } from '../../../ui/page/merge.ts';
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

export function moveChoice(row: QuestionRow, from: number, to: number): QuestionRow {
  const all = listChoices(row);
  const moved = all.toSpliced(from, 1).toSpliced(to, 0, ...all.slice(from, from + 1));
  return withChoices(row, moved, findCorrectId(row));
}

/** Gives `merged` the three-way merge of the choices by id, so that one side may move them. */
export function mergeChoices(merged: Row, base: Row | undefined, mine: Row, theirs: Row): Row {
  if (!hasChoices(merged) || !hasChoices(mine) || !hasChoices(theirs)) return merged;
  const old = base && hasChoices(base) ? base : undefined;
  const choices = mergeLists(old ? listChoices(old) : [], listChoices(mine), listChoices(theirs), {
    keyOf: ({ id }) => id,
    resolve: (was, my, their) => ({ ...my, text: mergeText(was?.text ?? '', my.text, their.text) }),
  });
  const my = findCorrectId(mine);
  const correct = mergeValues(old && findCorrectId(old), my, findCorrectId(theirs), () => my);
  return withChoices(merged, choices, correct);
}

export function lacksCorrectChoice({ step, solution }: Row): boolean {
  return 'choices' in step && solution?.choice === undefined;
}

interface Choice {
  readonly id: string;
  readonly text: string;
}

function hasChoices(row: Row): row is QuestionRow {
  return 'choices' in row.step;
}

function listChoices(row: QuestionRow): readonly Choice[] {
  const { choices, ids } = getChoices(row);
  return ids.map((id, index) => ({ id, text: choices[index] ?? '' }));
}

function findCorrectId(row: QuestionRow): string | undefined {
  return getChoices(row).ids[row.solution?.choice ?? -1];
}

function withChoices(row: QuestionRow, all: readonly Choice[], correct?: string): QuestionRow {
  const ids = all.map(({ id }) => id);
  const step = { ...row.step, choices: all.map(({ text }) => text), ids };
  if (!row.solution) return { ...row, step };
  const { choice: _, ...solution } = row.solution;
  const choice = ids.indexOf(correct ?? '');
  return { ...row, step, solution: choice < 0 ? solution : { ...solution, choice } };
}

/** A draft may have equal wordings, such as two blank ones, whose derived ids would be equal. */
function getChoices({ step: { choices = [], ids } }: QuestionRow) {
  const unique = getChoiceIds({ choices, ids }).map((id, index, all) => {
    return all.indexOf(id) === index ? id : `${id}-${index}`;
  });
  return { choices, ids: unique };
}
