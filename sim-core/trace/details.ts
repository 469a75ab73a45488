/**
 * Event details: the copy number, request id, reason and data of an event. Equal details are stored
 * once, as a row of four words. All heartbeats of a term therefore share a row, as do a message's
 * send and delivery.
 *
 *     detail   even: 2 × row number          odd: 2 × n + 1, if the only detail is a
 *     row      copy, request, why, data           number n, such as a timer's length
 */
import { getUint } from '../base/checked.ts';
import type { Json } from '../base/json.ts';
import type { TraceData } from './columns.ts';
import type { EventKind, TraceEvent } from './event.ts';
import { boundedCache } from './bounded-cache.ts';
import type { ReadText } from './texts.ts';

type Detail = Pick<TraceEvent, 'copy' | 'request' | 'why' | 'data' | 'text'>;

/** The data of two event kinds is usually a single number that rarely repeats. */
export function getInlineField(kind: EventKind): string {
  return kind === 'timerSet' ? 'length' : kind === 'take' ? 'micros' : '';
}

function formatInline(field: string, number: number): string {
  return `{"${field}":${number}}`;
}

export interface DetailReader {
  copy(detail: number): number;
  why(detail: number): string;
  /** Returns the text number of the request id. Equal ids have equal numbers, and 0 means none. */
  requestNumber(detail: number): number;
  all(detail: number, kind: EventKind): Detail;
}

export function openDetails(tables: Pick<TraceData, 'details'>, text: ReadText): DetailReader {
  const word = (detail: number, offset: number) => getUint(tables.details, 2 * detail + offset);
  const rows = boundedCache(
    (detail): Detail => {
      const textValue = text(word(detail, 3));
      return {
        copy: word(detail, 0),
        request: text(word(detail, 1)),
        why: text(word(detail, 2)),
        data:
          textValue === ''
            ? null
            : (JSON.parse(textValue, (_, value: Json) => frozen(value)) as Json),
        text: textValue,
      };
    },
    (detail) => detail.text.length,
  );
  return {
    copy: (detail) => (detail & 1 ? 0 : word(detail, 0)),
    why: (detail) => (detail & 1 ? '' : text(word(detail, 2))),
    requestNumber: (detail) => (detail & 1 ? 0 : word(detail, 1)),
    all: (detail, kind) => (detail & 1 ? decodeInline(kind, detail >>> 1) : rows(detail)),
  };
}

/** Returns a number that is equal for messages with equal data, whatever their request ids. */
export function getDataNumber({ detail, details }: TraceData, send: number): number {
  return getUint(details, 2 * getUint(detail, send) + 3);
}

function decodeInline(kind: EventKind, number: number): Detail {
  const field = getInlineField(kind);
  const text = formatInline(field, number);
  return { copy: 0, request: '', why: '', data: { [field]: number }, text };
}

/** Freezes a value, because all readers of equal details share one object. */
function frozen(value: Json): Json {
  return Object.freeze(value);
}
