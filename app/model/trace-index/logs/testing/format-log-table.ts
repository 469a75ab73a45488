/** Text rendering of a log table, for golden files. */
import type { LogTable } from '../log-table.ts';

export function formatLogTable({ columns, rows, leader }: LogTable): string {
  const head = `entries ${columns.join(' ')}, as ${leader ?? 'nobody'} sees it`;
  const lines = rows.map(({ name, state, facts, cells, matchIndex, nextIndex }) => {
    const text = facts.map(({ words, changed }) => `${words}${changed ? '!' : ''}`).join(', ');
    const log = cells.map((cell) => {
      if (!cell) return '.';
      const { term, words, committed, changed } = cell;
      const text = `${term} ${words}${changed ? '!' : ''}`;
      return committed ? `[${text}]` : `(${text})`;
    });
    const indexes = matchIndex === null ? '' : `  match ${matchIndex} next ${nextIndex}`;
    return `${name} ${state} (${text})\n    ${log.join(' ')}${indexes}`;
  });
  return `${[head, ...lines].join('\n')}\n`;
}
