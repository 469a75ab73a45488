/** Terminal formatting. Colour is used only where it is supported, and is never the only signal. */
import type { WriteStream } from 'node:tty';
import { stripVTControlCharacters } from 'node:util';
import type { ProgressListener } from '../../sim-core/base/computation.ts';
import { printable } from '../../sim-core/base/text/quoted.ts';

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
  /**
   * Prints a line that stays above the progress, for a result that should not wait for the rest.
   */
  announce?(line: string): void;
}

export type Fact = readonly [name: string, words: string | false | null | undefined];

const PIPED_WIDTH = 100;
const MIN_WIDTH = 60;

/** Milliseconds between two lines of progress in a log, and between two costly updates. */
const LOG_INTERVAL = 5000;
const UPDATE_INTERVAL = 500;

/** A command that ends within this many milliseconds needs no notice before its result. */
const NOTICE_DELAY = 2000;

const CLEAR_LINE = '\r\u001b[K';

/** @param logsProgress if standard error is not a terminal, prints an occasional line to it */
export function openTerminal(
  out: WriteStream,
  error: WriteStream,
  environment: Readonly<Record<string, string | undefined>>,
  logsProgress = false,
): Terminal {
  const openedAt = performance.now();
  let loggedAt = openedAt;
  const notices: string[] = [];
  const printNotices = (): void => {
    if (performance.now() - openedAt < NOTICE_DELAY) return;
    for (const line of notices.splice(0)) error.write(`${error.isTTY ? CLEAR_LINE : ''}${line}\n`);
  };
  const coloured = out.isTTY && !environment['NO_COLOR'] && environment['TERM'] !== 'dumb';
  return {
    ink: coloured ? COLOURS : PLAIN,
    width: Math.max(MIN_WIDTH, out.isTTY ? out.columns : PIPED_WIDTH),
    progress(line) {
      if (line !== '') printNotices();
      // A line that wraps could not be replaced.
      if (error.isTTY)
        error.write(`${CLEAR_LINE}${line.slice(0, (error.columns || PIPED_WIDTH) - 1)}`);
      else if (logsProgress && line !== '' && performance.now() - loggedAt >= LOG_INTERVAL) {
        loggedAt = performance.now();
        error.write(`${line}\n`);
      }
    },
    announce(line) {
      if (error.isTTY || logsProgress) notices.push(line);
      printNotices();
    },
  };
}

/** Returns a function that shows progress, but computes the line only a few times a second. */
export function throttleProgress(
  terminal: Pick<Terminal, 'progress'>,
): (describe: () => string) => void {
  let shownAt = performance.now();
  return (describe) => {
    if (performance.now() - shownAt < UPDATE_INTERVAL) return;
    terminal.progress(printable(describe()));
    shownAt = performance.now();
  };
}

/** Shows the progress of work in this thread, and clears it afterwards. */
export function withProgress<Value>(
  terminal: Terminal,
  work: (listener: ProgressListener) => Value,
): Value {
  const show = throttleProgress(terminal);
  const value = work(({ text }) => text && show(text));
  terminal.progress('');
  return value;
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

/** Formats a table that stands below a heading. */
export function formatBlock(rows: readonly (readonly string[])[], width: number): string {
  return indent(formatTable(rows, width - 2), 2);
}

/** Formats named values as a block, and omits the empty ones. */
export function formatFacts(facts: readonly Fact[], { ink, width }: Terminal): string {
  return formatBlock(
    facts.flatMap(([name, words]) => (words ? [[ink.soft(name), words]] : [])),
    width,
  );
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
