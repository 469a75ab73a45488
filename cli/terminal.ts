/** Terminal formatting. Colour is used only where it is supported, and is never the only signal. */
import type { WriteStream } from 'node:tty';
import { stripVTControlCharacters } from 'node:util';

export interface Ink {
  good(text: string): string;
  bad(text: string): string;
  unsure(text: string): string;
  soft(text: string): string;
}

export interface Terminal {
  readonly ink: Ink;
  /** Width in columns. */
  readonly width: number;
  /** Replaces the progress line; '' clears it. */
  progress(line: string): void;
}

const PIPED_WIDTH = 100;
const MIN_WIDTH = 60;

export function openTerminal(
  out: WriteStream,
  error: WriteStream,
  environment: Readonly<Record<string, string | undefined>>,
): Terminal {
  const coloured = out.isTTY && !environment['NO_COLOR'] && environment['TERM'] !== 'dumb';
  return {
    ink: coloured ? COLOURS : PLAIN,
    width: Math.max(MIN_WIDTH, out.isTTY ? out.columns : PIPED_WIDTH),
    progress(line) {
      if (error.isTTY) error.write(`\r\u001b[K${line}`);
    },
  };
}

/** Aligns columns and returns one string per row. The last column wraps with a hanging indent. */
export function alignRows(rows: readonly (readonly string[])[], width: number): string[] {
  const columns = Math.max(0, ...rows.map((row) => row.length - 1));
  const widths = Array.from({ length: columns }, (_, column) =>
    Math.max(...rows.map((row) => visibleLength(row[column] ?? ''))),
  );
  const left = widths.reduce((sum, one) => sum + one + GAP.length, 0);
  return rows.map((row) => {
    const cells = widths.map((one, column) => pad(row[column] ?? '', one) + GAP);
    const text = wrap(row[columns] ?? '', Math.max(MIN_WIDTH / 2, width - left));
    return `${cells.join('')}${text.join(`\n${' '.repeat(left)}`)}`.trimEnd();
  });
}

export function formatTable(rows: readonly (readonly string[])[], width: number): string {
  return alignRows(rows, width).join('\n');
}

export function indent(text: string, by: number): string {
  return text.replace(/^(?=.)/gm, ' '.repeat(by));
}

const GAP = '  ';

function paint(code: number): (text: string) => string {
  return (text) => `\u001b[${code}m${text}\u001b[39;22m`;
}

const COLOURS: Ink = { good: paint(32), bad: paint(31), unsure: paint(33), soft: paint(2) };
const PLAIN: Ink = { good: String, bad: String, unsure: String, soft: String };

function wrap(text: string, width: number): string[] {
  const lines: string[] = [];
  let line = '';
  for (const word of text.split(' ')) {
    if (line !== '' && line.length + 1 + word.length > width) {
      lines.push(line);
      line = word;
    } else line = line === '' ? word : `${line} ${word}`;
  }
  return [...lines, line];
}

function pad(text: string, width: number): string {
  return text + ' '.repeat(width - visibleLength(text));
}

/** Length without colour codes. */
function visibleLength(text: string): number {
  return [...stripVTControlCharacters(text)].length;
}
