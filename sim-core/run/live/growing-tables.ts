/** Incremental decoding of a live run. Without it, every view would decode each log again. */
import { openDecoders, sharedDecoders, type Decoders, type Tables } from '../../trace/decoders.ts';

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
    const known = listColumns(this.latest);
    return listColumns(tables).every((column, index) => startsWith(column, known[index] ?? []));
  }

  /** Every trace with these tables then shares what earlier traces have decoded. */
  growTo({ texts, values, details }: Tables): void {
    Object.assign(this.latest.texts, texts);
    Object.assign(this.latest.values, values);
    Object.assign(this.latest, { details });
    sharedDecoders.set(values, this.decoders);
  }
}

function listColumns({ texts, values, details }: Tables): ArrayLike<number>[] {
  return [texts.bytes, texts.starts, values.refs, values.starts, details];
}

function startsWith(column: ArrayLike<number>, start: ArrayLike<number>): boolean {
  for (let index = start.length - 1; index >= 0; index--)
    if (column[index] !== start[index]) return false;
  return true;
}
