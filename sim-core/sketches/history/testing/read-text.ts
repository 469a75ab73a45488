/** Shorthands for tests of sketched histories. */
import { formatAnswer, listCells, type AnswerKey } from '../../notation/answer-key.ts';
import { readSketch } from '../../read.ts';
import type { History } from '../../notation/history.ts';
import { solveHistory } from '../solve.ts';

export function readText(...rows: readonly string[]): History {
  const text = rows.join('\n');
  const read = readSketch(text);
  if (!read.ok) throw new Error(`${read.error}\n${text}`);
  if (read.value.kind !== 'history') throw new Error(`This is not read as a history:\n${text}`);
  return read.value;
}

export function solveText(...rows: readonly string[]): AnswerKey {
  return solveHistory(readText(...rows));
}

export function listAnswers(...rows: readonly string[]): string[] {
  return listCells(solveText(...rows)).map(({ answer }) => formatAnswer(answer));
}
