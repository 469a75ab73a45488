/** A position in a row of a history, which advances over the patterns that match there. */
import { reject, type Row, type SketchResult, type Word } from '../notation/rows.ts';

export class Cursor {
  readonly row: Row;
  index: number;

  constructor(row: Row) {
    this.row = row;
    this.index = row.start;
  }

  /** @param pattern must be sticky */
  peek(pattern: RegExp): Word | null {
    pattern.lastIndex = this.index;
    const text = pattern.exec(this.row.text)?.[0];
    return text === undefined ? null : { text, index: this.index };
  }

  take(pattern: RegExp): Word | null {
    const word = this.peek(pattern);
    this.index += word?.text.length ?? 0;
    return word;
  }

  /** Moves back if `read` returns null. */
  attempt<T>(read: () => T | null): T | null {
    const { index } = this;
    const value = read();
    if (value === null) this.index = index;
    return value;
  }

  reject(message: string, index = this.index): SketchResult<never> {
    return reject(this.row, index, message);
  }
}
