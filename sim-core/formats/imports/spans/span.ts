/** Span: the form that the OTLP, Jaeger and Zipkin readers share, and their access to JSON. */
import { decodeBase64url } from '../../../base/text/base64url.ts';
import { isObject, type Fields } from '../../../base/text/fields.ts';
import type { Json } from '../../../base/json.ts';
import { SPAN_KINDS, type SpanKind } from '../../../trace/annotations.ts';
import type { JsonDocuments, JsonEntry } from '../json-documents.ts';

export interface SpanReference {
  readonly trace: string;
  readonly id: string;
}

export interface Span extends SpanReference {
  /** '' for a root. */
  readonly parentId: string;
  readonly service: string;
  readonly name: string;
  readonly kind: SpanKind;
  /** Microseconds since 1970, or null if the file has no time. */
  readonly start: number | null;
  readonly duration: number | null;
  /** The error message, which may be empty, or null if the span did not fail. */
  readonly error: string | null;
  /** True for the server's half of a span whose id the client also uses. */
  readonly isShared: boolean;
  readonly links: readonly SpanReference[];
  readonly line: number;
  /** Each span has its own object, which becomes its details. */
  readonly attributes: { [name: string]: Json };
  /** The attributes of the process. */
  readonly resource: Fields | null;
  readonly events: readonly SpanEvent[];
}

export interface SpanEvent {
  readonly at: number | null;
  readonly name: string;
  readonly attributes: Fields;
}

/** OpenTelemetry's name for a service without a name. */
export const UNKNOWN_SERVICE = 'unknown_service';

export function toFields(value: Json | undefined): Fields {
  return isObject(value) ? value : {};
}

/** Returns the objects of a list. */
export function toRecords(value: Json | undefined): Fields[] {
  return isList(value) ? value.map(toFields) : [];
}

export function toText(value: Json | undefined): string {
  return typeof value === 'string' ? value : typeof value === 'number' ? String(value) : '';
}

/** Returns whole microseconds, or null if the value is not a time or a duration. */
export function toMicros(value: Json | undefined): number | null {
  const micros = typeof value === 'number' ? value : Number(toText(value) || NaN);
  return micros >= 0 && micros <= Number.MAX_SAFE_INTEGER ? Math.floor(micros) : null;
}

/** Returns an id in lower-case hexadecimal, or '' for none. Tempo writes ids in base64. */
export function toId(value: Json | undefined): string {
  const text = toText(value);
  const bytes = text.endsWith('=') ? decodeBase64(text) : null;
  const hex = bytes ? Array.from(bytes, toHex).join('') : text.toLowerCase();
  const id = hex.startsWith('0x') ? hex.slice(2) : hex;
  return /[^0]/.test(id) ? id : '';
}

/** Reads `server`, `SERVER` or `SPAN_KIND_SERVER`. */
export function toKind(value: Json | undefined): SpanKind {
  const name = toText(value).toLowerCase();
  return SPAN_KINDS.find((kind) => name.endsWith(kind)) ?? 'internal';
}

/** Tests a status code of OpenTelemetry: 2, `ERROR`, `Error` or `STATUS_CODE_ERROR`. */
export function isErrorCode(code: Json | undefined): boolean {
  return code !== undefined && /^2$|error$/i.test(toText(code));
}

/**
 * Returns the error that a span's tags state, or null. Spans are converted between formats, so any
 * format may have the tags of OpenTracing, OpenTelemetry or OpenCensus.
 */
export function readTaggedError(tags: Fields): string | null {
  const flag = tags.error === true ? 'true' : toText(tags.error);
  const census = toText(tags['census.status_code'] ?? tags['opencensus.status_code']);
  const hasStatus = isErrorCode(tags['otel.status_code'] ?? tags['status.code']);
  if (!hasStatus && NO_ERROR.test(flag) && NO_ERROR.test(census)) return null;
  const described = MESSAGE_TAGS.map((name) => toText(tags[name])).find((text) => text !== '');
  return described ?? (NO_ERROR.test(flag) || /^(?:true|1)$/i.test(flag) ? '' : flag);
}

const NO_ERROR = /^(?:|0|ok|false|none|null|<?nil>?)$/i;
const MESSAGE_TAGS = [
  'otel.status_description',
  'census.status_description',
  'opencensus.status_description',
  'status.message',
  'error.message',
];

/** Converts a list of `{ key, value }` to an object. `Object.fromEntries` is much slower. */
export function toAttributes(
  list: Json | undefined,
  unwrap = (value: Json): Json => value,
): { [name: string]: Json } {
  let attributes: { [name: string]: Json } = {};
  for (const item of isList(list) ? list : []) {
    const { key, value = null } = toFields(item);
    // An assignment to this name would set the prototype, but a computed name defines a field.
    if (key === '__proto__') attributes = { ...attributes, [key]: unwrap(value) };
    else attributes[toText(key)] = unwrap(value);
  }
  return attributes;
}

/**
 * Visits every list of spans, however the file wraps it.
 *
 * @param visit receives the spans, the object that has the list, and the object around that
 */
export function visitSpanLists(
  { entries, outlines }: JsonDocuments,
  visit: (spans: JsonEntry[], owner: Fields, outer: Fields) => void,
): void {
  const walk = (value: Json, outer: Fields): void => {
    if (typeof value !== 'object' || value === null) return;
    if (isList(value)) return value.forEach((item) => walk(item, outer));
    if (!isList(value.spans)) return Object.values(value).forEach((item) => walk(item, value));
    const spans = toRecords(value.spans).flatMap(({ entry }) => entries[Number(entry)] ?? []);
    visit(spans, value, outer);
  };
  walk(outlines, {});
}

export function isList(value: Json | undefined): value is readonly Json[] {
  return Array.isArray(value);
}

function decodeBase64(text: string): Uint8Array | null {
  return decodeBase64url(text.replaceAll('=', '').replaceAll('+', '-').replaceAll('/', '_'));
}

function toHex(byte: number): string {
  return byte.toString(16).padStart(2, '0');
}
