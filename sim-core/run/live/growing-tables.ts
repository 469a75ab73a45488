/** Incremental decoding of a live run. Without it, every view would decode each log again. */
import { openDecoders, sharedDecoders, type Decoders, type Tables } from '../../trace/decoders.ts';

export type Column = ArrayLike<number | string>;

export class GrowingTables {
  /** The readers look their rows up here, and so follow the latest tables. */
  private readonly latest: Tables;
  private readonly decoders: Decoders;

  constructor({ texts, values, details }: Tables) {
    this.latest = { texts: { ...texts }, values: { ...values }, details };
    this.decoders = openDecoders(this.latest);
  }

  /** True if the tables start with the latest ones. After an undo, they may not. */
  canGrowTo(tables: Tables): boolean {
    return extendsColumns(listColumns(tables), listColumns(this.latest));
  }

  /** Every trace with these tables then shares what earlier traces have decoded. */
  growTo({ texts, values, details }: Tables): void {
    Object.assign(this.latest.texts, texts);
    Object.assign(this.latest.values, values);
    Object.assign(this.latest, { details });
    sharedDecoders.set(values, this.decoders);
  }
}

function listColumns({ texts, values, details }: Tables): Column[] {
  return [texts.bytes, texts.starts, values.refs, values.starts, details];
}

export function extendsColumns(columns: readonly Column[], known: readonly Column[]): boolean {
  return columns.every((column, index) => startsWith(column, known[index] ?? []));
}

function startsWith(column: Column, start: Column): boolean {
  for (let index = start.length - 1; index >= 0; index--)
    if (column[index] !== start[index]) return false;
  return true;
}
