/**
 * Sketches as 0.4.0 read them. That release gave one column to a wide or invisible character, and
 * told two spellings of an accent apart. Its answers still count for the students who gave them.
 */
import { formatAnswer, listCells, type AnswerKey } from './notation/answer-key.ts';
import type { Ruler } from './history/columns.ts';
import { isPlainText } from './notation/link.ts';
import { readSpelled } from './read.ts';
import type { Sketch } from './notation/sketch.ts';
import { solveSketch } from './solve.ts';

export const FORMERLY_MISREAD =
  'Lightcone 0.4.0 misread the wide, accented or invisible characters of this sketch, and gave ' +
  'other answers.';

/**
 * Returns the key of 0.4.0, or null unless that release gave other answers.
 * @param key the present key, or null if the text now has a mistake
 */
export function findFormerKey(text: string, key: AnswerKey | null): AnswerKey | null {
  if (isPlainText(text)) return null;
  const read = readSpelled(text, 'written', measureFormerly);
  if (!read.ok || hadUnknownLetters(read.value)) return null;
  const former = solveSketch(read.value);
  return key !== null && listAnswers(former) === listAnswers(key) ? null : former;
}

const TAB_WIDTH = 8;

const measureFormerly: Ruler = ({ text }, index) => {
  let column = 0;
  for (const character of text.slice(0, index).replace(/\p{M}/gu, '')) {
    column += character === '\t' ? TAB_WIDTH - (column % TAB_WIDTH) : 1;
  }
  return column;
};

/** True for a mark or an emoji outside comments, brackets and quotes, which 0.4.0 refused. */
function hadUnknownLetters(sketch: Sketch): boolean {
  // The command of a log's entry could be any text.
  const text = sketch.kind === 'logs' ? sketch.servers.map(({ name }) => name).join() : sketch.text;
  const free =
    /["“＂][^"”＂\n]*.|['‘][^'’\n]*['’]|[(（][^)）\n]*|\p{L}\d*\[[^\]\n]*|(?:[#＃]|\/\/).*/gu;
  return /[\p{M}\p{EPres}]/u.test(text.replace(free, ''));
}

function listAnswers(key: AnswerKey): string {
  const answers = listCells(key).map(({ id, answer }) => {
    const parts = answer.is === 'set' ? answer.value : [formatAnswer(answer)];
    return [id.normalize('NFC'), parts.map((part) => part.normalize('NFC')).sort()];
  });
  return JSON.stringify(answers);
}
