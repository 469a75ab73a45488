/** The writer of event details. `details.ts` describes their layout, and reads them. */
import type { Json } from '../../base/json.ts';
import { getInlineField } from '../details.ts';
import type { TraceEvent } from '../event.ts';
import { words, type Texts, type ReadColumn } from './growable.ts';

/** Larger numbers need a row. */
const MAX_INLINE = 0x7fffffff;

export class Details {
  private readonly rows = words();
  private readonly known = new Map<string, number>();
  /** Row by text number, for details that consist only of a text. */
  private readonly plain: number[] = [];

  constructor(private readonly texts: Texts) {
    this.rows.append([0, 0, 0, 0]);
    this.plain[0] = 0;
  }

  /** Returns the value for the `detail` column. */
  of(event: TraceEvent): number {
    const { copy, request, why, text } = event;
    const isPlain = copy === 0 && request === '' && why === '';
    if (isPlain && text === '') return 0;
    const number = isPlain ? getInlineNumber(event) : -1;
    if (number >= 0) return 2 * number + 1;
    const textValue = this.texts.number(text);
    if (isPlain) return 2 * (this.plain[textValue] ??= this.add([0, 0, 0, textValue]));
    const row = [copy, this.texts.number(request), this.texts.number(why), textValue];
    const key = row.join(' ');
    const known = this.known.get(key) ?? this.add(row);
    this.known.set(key, known);
    return 2 * known;
  }

  finish(read: ReadColumn = 'finish'): Uint32Array {
    return this.rows[read]();
  }

  private add(row: readonly number[]): number {
    this.rows.append(row);
    return this.rows.length / 4 - 1;
  }
}

/** Returns the number if it is the event's only data, and otherwise -1. */
function getInlineNumber({ kind, data }: TraceEvent): number {
  const field = getInlineField(kind);
  if (field === '' || typeof data !== 'object' || data === null) return -1;
  const fields = data as { readonly [field: string]: Json };
  for (const other in fields) if (other !== field && fields[other] !== undefined) return -1;
  const number = Array.isArray(data) ? null : fields[field];
  if (typeof number !== 'number' || !(number >= 0 && number <= MAX_INLINE)) return -1;
  return Number.isInteger(number) ? number : -1;
}
