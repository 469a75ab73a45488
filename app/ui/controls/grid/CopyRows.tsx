/**
 * Copying grid rows as text. Ctrl+C copies the selected rows. The button copies all rows if none
 * are selected.
 */
import { useState, type ClipboardEvent } from 'react';
import { count as counted } from '../../../../sim-core/base/text/format.ts';
import { spreadsheetCell } from '../../../../sim-core/base/text/spreadsheet.ts';
import { copyText } from '../../page/clipboard.ts';
import { CopyIcon } from '../icons.tsx';
import type { GridProps } from './grid-props.ts';
import type { RowRange } from './rows.ts';
import styles from './grid.module.css';
import { Button } from '../Button.tsx';

export interface CopyState {
  /** Status message about the last copy, or '' before the first. */
  readonly status: string;
  readonly copy: (range: RowRange) => Promise<void>;
  readonly copyEvent: (event: ClipboardEvent, range: RowRange) => void;
}

/** Copying more rows would freeze the page and overwhelm a text editor. */
const MAX_ROWS = 100_000;

export function useCopyRows(props: GridProps): CopyState {
  const [status, setStatus] = useState('');
  const copy = async (range: RowRange) => {
    const done = await copyText(toTsv(props, range));
    setStatus(done ? describeCopy(range) : 'The browser blocked clipboard access.');
  };
  /** A text selection takes precedence over selected rows. */
  const copyEvent = (event: ClipboardEvent, range: RowRange) => {
    if (range.first < 0 || getSelection()?.isCollapsed === false) return;
    event.clipboardData.setData('text/plain', toTsv(props, range));
    event.preventDefault();
    setStatus(describeCopy(range));
  };
  return { status, copy, copyEvent };
}

export interface CopyRowsProps extends CopyState {
  readonly count: number;
  readonly range: RowRange | null;
}

export function CopyRows({ status, copy, count, range }: CopyRowsProps) {
  const rows = range ?? { first: 0, last: count - 1 };
  const name = `Copy ${counted(rows.last - rows.first + 1, 'row')}`;
  return (
    <div className={styles['copy']}>
      <span role="status">{status}</span>
      <Button
        look="icon"
        aria-label={name}
        title={`${name} as text`}
        disabled={count === 0}
        onClick={() => void copy(rows)}
      >
        <CopyIcon />
      </Button>
    </div>
  );
}

/** Formats rows as tab-separated text with a header line. */
function toTsv(
  { columns, text }: Pick<GridProps, 'columns' | 'text'>,
  { first, last }: RowRange,
): string {
  const lines = [columns.map(({ title }) => title)];
  for (let row = first; row <= Math.min(last, first + MAX_ROWS - 1); row++)
    lines.push([...text(row)]);
  return lines.map((cells) => cells.map(toCell).join('\t')).join('\n');
}

/** Each row stays on one line, so that it also pastes into a text editor. */
function toCell(text: string): string {
  return spreadsheetCell(text.replaceAll(/[\t\r\n]+/g, ' '), '\t', { keepsNumbers: true });
}

function describeCopy({ first, last }: RowRange): string {
  const rows = last - first + 1;
  if (rows > MAX_ROWS) return `Copied the first ${MAX_ROWS} rows.`;
  return `Copied ${counted(rows, 'row')}.`;
}
