/**
 * A lesson's outcome table as text. Each row is a choice of the parameter, each column is a
 * variant, and each cell is the rate at which the claim was violated.
 */
import { formatRate } from '../../../sim-core/base/text/format.ts';
import type { CheckRow } from '../../../sim-core/lesson/check-row.ts';
import type { Lesson } from '../../../sim-core/lesson/lesson.ts';
import { formatBlock, type Terminal } from '../../terminal/terminal.ts';

/** Returns '' if the lesson has no outcome table. `rows` may include other lessons. */
export function formatChoiceTable(
  { id, outcomes }: Lesson,
  rows: readonly CheckRow[],
  { ink, width }: Terminal,
): string {
  const columns = rows.filter(({ scenario, choices }) => scenario === id && choices);
  const choices = columns[0]?.choices ?? [];
  if (!outcomes || choices.length === 0) return '';
  const head = [`--${outcomes.parameter}`, ...columns.map(({ variant }) => variant)];
  const lines = choices.map(({ value, choice }, index) => [
    String(value),
    ...columns.map((column) => formatRowRate(column.choices?.[index])),
    // The name goes last because it may wrap.
    choice,
  ]);
  const cells = [[...head.map(ink.soft), ''], ...lines];
  return `${id}: ${outcomes.title}\n${formatBlock(cells, width)}`;
}

function formatRowRate(row: Pick<CheckRow, 'violated' | 'runs'> | undefined): string {
  return row && row.violated > 0 ? formatRate(row.violated, row.runs) : '0%';
}
