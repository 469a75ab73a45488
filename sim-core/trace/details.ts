/**
 * Event details: the copy number, request id, reason and data of an event. Equal details are stored
 * once, as a row of four words. All heartbeats of a term therefore share a row, as do a message's
 * send and delivery.
 *
 *     detail   even: 2 × row number          odd: 2 × n + 1, if the only detail is a
 *     row      copy, request, why, data           number n, such as a timer's length
 */
import type { Json } from '../base/json.ts';
import type { TraceData } from './columns.ts';
import type { EventKind, TraceEvent } from './event.ts';
import { words, type Texts } from './growing.ts';
import { boundedCache } from './bounded-cache.ts';
import type { ReadText } from './texts.ts';

type Detail = Pick<TraceEvent, 'copy' | 'request' | 'why' | 'data' | 'text'>;

/** The data of these event kinds is usually a single number that rarely repeats. */
const NUMBERED: { readonly [Kind in EventKind]?: string } = {
  timerSet: 'length',
  take: 'micros',
};

/** Larger numbers need a row. */
const GREATEST = 0x7fffffff;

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
    const { kind, copy, request, why, text } = event;
    const isPlain = copy === 0 && request === '' && why === '';
    if (isPlain && text === '') return 0;
    const number = isPlain && kind in NUMBERED ? numberIn(event) : -1;
    if (number >= 0) return 2 * number + 1;
    const said = this.texts.number(text);
    if (isPlain) return 2 * (this.plain[said] ??= this.add([0, 0, 0, said]));
    const row = [copy, this.texts.number(request), this.texts.number(why), said];
    const key = row.join(' ');
    const known = this.known.get(key) ?? this.add(row);
    this.known.set(key, known);
    return 2 * known;
  }

  finish(): Uint32Array {
    return this.rows.finish();
  }

  private add(row: readonly number[]): number {
    this.rows.append(row);
    return this.rows.length / 4 - 1;
  }
}

/** Returns the number if it is the event's only data, and otherwise -1. */
function numberIn({ kind, data, text }: TraceEvent): number {
  const field = NUMBERED[kind] ?? '';
  const number = (data as { readonly [field: string]: Json } | null)?.[field];
  if (typeof number !== 'number' || !(number >= 0 && number <= GREATEST)) return -1;
  return Number.isInteger(number) && text === textOf(field, number) ? number : -1;
}

function textOf(field: string, number: number): string {
  return `{"${field}":${number}}`;
}

export interface ReadDetails {
  copy(detail: number): number;
  why(detail: number): string;
  /** Returns the text number of the request id. Equal ids have equal numbers, and 0 means none. */
  requestNumber(detail: number): number;
  all(detail: number, kind: EventKind): Detail;
}

export function openDetails({ details }: TraceData, text: ReadText): ReadDetails {
  const word = (detail: number, place: number) => details[2 * detail + place] ?? 0;
  const rows = boundedCache(
    (detail): Detail => {
      const said = text(word(detail, 3));
      return {
        copy: word(detail, 0),
        request: text(word(detail, 1)),
        why: text(word(detail, 2)),
        data: said === '' ? null : (JSON.parse(said, (_, value: Json) => frozen(value)) as Json),
        text: said,
      };
    },
    (detail) => detail.text.length,
  );
  return {
    copy: (detail) => (detail & 1 ? 0 : word(detail, 0)),
    why: (detail) => (detail & 1 ? '' : text(word(detail, 2))),
    requestNumber: (detail) => (detail & 1 ? 0 : word(detail, 1)),
    all: (detail, kind) => (detail & 1 ? numbered(kind, detail >>> 1) : rows(detail)),
  };
}

function numbered(kind: EventKind, number: number): Detail {
  const field = NUMBERED[kind] ?? '';
  const text = textOf(field, number);
  return { copy: 0, request: '', why: '', data: { [field]: number }, text };
}

/** Frozen because all readers of equal details share one object. */
function frozen(value: Json): Json {
  return Object.freeze(value);
}
