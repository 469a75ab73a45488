/** Text rendering of a log table, for golden files. */
import type { LogTable } from '../log-table.ts';

export function toldLogs({ columns, rows, leader }: LogTable): string {
  const head = `entries ${columns.join(' ')}, as ${leader ?? 'nobody'} sees it`;
  const told = rows.map(({ name, state, facts, cells, matchIndex, nextIndex }) => {
    const said = facts.map(({ words, changed }) => `${words}${changed ? '!' : ''}`).join(', ');
    const log = cells.map((cell) => {
      if (!cell) return '.';
      const { term, words, committed, changed } = cell;
      const said = `${term} ${words}${changed ? '!' : ''}`;
      return committed ? `[${said}]` : `(${said})`;
    });
    const places = matchIndex === null ? '' : `  match ${matchIndex} next ${nextIndex}`;
    return `${name} ${state} (${said})\n    ${log.join(' ')}${places}`;
  });
  return `${[head, ...told].join('\n')}\n`;
}
