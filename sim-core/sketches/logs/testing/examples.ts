/** Logs for tests, and short ways to read and solve them. */
import { assert } from '../../../base/assert.ts';
import { formatAnswer, listCells, type Cell } from '../../notation/answer-key.ts';
import { readSketch } from '../../read.ts';
import type { Logs } from '../../notation/logs.ts';
import { solveLogs } from '../solve.ts';

/** The followers in Figure 7 of the Raft paper. */
export const FIGURE_7 = [
  '(a) 1 1 1 4 4 5 5 6 6',
  '(b) 1 1 1 4',
  '(c) 1 1 1 4 4 5 5 6 6 6 6',
  '(d) 1 1 1 4 4 5 5 6 6 6 7 7',
  '(e) 1 1 1 4 4 4 4',
  '(f) 1 1 1 2 2 2 3 3 3 3 3',
].join('\n');

export const FIGURE_7_LEADER = 'L: 1 1 1 4 4 5 5 6 6 6';

/** A slash with spaces around it separates rows too. */
export function toLogs(text: string): Logs {
  const sketch = readSketch(text.replaceAll(' / ', '\n'));
  assert(sketch.ok, sketch.ok ? '' : sketch.error);
  assert(sketch.value.kind === 'logs', 'the text is taken for logs');
  return sketch.value;
}

export function getCells(text: string): Record<string, Cell> {
  return Object.fromEntries(listCells(solveLogs(toLogs(text))).map((cell) => [cell.id, cell]));
}

export function getAnswers(text: string): Record<string, string> {
  const cells = Object.values(getCells(text));
  return Object.fromEntries(cells.map(({ id, answer }) => [id, formatAnswer(answer)]));
}
