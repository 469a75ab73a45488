/** OTLP as JSON, from the specification, the Collector's files, Tempo or Jaeger's API v3. */
import { isObject, type Fields } from '../../../base/text/fields.ts';
import type { Json } from '../../../base/json.ts';
import { SPAN_KINDS } from '../../../trace/annotations.ts';
import type { JsonDocuments, JsonEntry } from '../json-documents.ts';
import { toAttributes, toFields, toId, toKind, toMicros, toRecords, toText } from './span.ts';
import { isErrorCode, readTaggedError, UNKNOWN_SERVICE, visitSpanLists } from './span.ts';
import type { Span, SpanEvent } from './span.ts';

/** Unwraps a span's attributes, which are most of a file. */
export function compactOtlp(span: Fields): Fields {
  return { ...span, attributes: toAttributes(span.attributes, readValue) };
}

/** @param documents entries that `compactOtlp` has converted */
export function readOtlp(documents: JsonDocuments): Span[] {
  const spans: Span[] = [];
  visitSpanLists(documents, (entries, owner, outer) => {
    const resource = toAttributes(toFields(outer.resource).attributes, readValue);
    const service = toText(resource['service.name']) || UNKNOWN_SERVICE;
    const scope = toText(toFields(owner.scope ?? owner.instrumentationLibrary).name);
    if (scope) resource['otel.scope.name'] = scope;
    for (const entry of entries) spans.push(readSpan(entry, service, resource));
  });
  return spans;
}

function readSpan({ value, line }: JsonEntry, service: string, resource: Fields): Span {
  const start = readTime(value.startTimeUnixNano);
  const end = readTime(value.endTimeUnixNano);
  const attributes = toFields(value.attributes);
  return {
    trace: toId(value.traceId),
    id: toId(value.spanId),
    parentId: toId(value.parentSpanId),
    service,
    name: toText(value.name),
    kind: SPAN_KINDS[Number(toText(value.kind)) - 1] ?? toKind(value.kind),
    start,
    duration: start !== null && end !== null && end >= start ? end - start : null,
    error: readStatus(toFields(value.status), attributes),
    isShared: false,
    links: toRecords(value.links).map((link) => ({
      trace: toId(link.traceId),
      id: toId(link.spanId),
    })),
    line,
    resource,
    attributes,
    events: toRecords(value.events).map(readEvent),
  };
}

/** The attributes decide only if the status is unset. */
function readStatus({ code, message }: Fields, attributes: Fields): string | null {
  if (isErrorCode(code)) return toText(message);
  const error = readTaggedError(attributes);
  return error === null || /^1$|ok$/i.test(toText(code)) ? null : error;
}

function readEvent({ timeUnixNano, name, attributes }: Fields): SpanEvent {
  return {
    at: readTime(timeUnixNano),
    name: toText(name),
    attributes: toAttributes(attributes, readValue),
  };
}

/** Nanoseconds since 1970 do not fit a number, so the last three digits are cut from the text. */
function readTime(nanos: Json | undefined): number | null {
  if (typeof nanos === 'number') return nanos > 0 ? toMicros(nanos / 1000) : null;
  const text = readLong(nanos);
  return /^[1-9]\d*$/.test(text) ? toMicros(text.slice(0, -3) || 0) : null;
}

/** Returns an integer's digits. Some versions of the JavaScript SDK wrote its two 32-bit halves. */
function readLong(value: Json | undefined): string {
  if (!isObject(value)) return toText(value);
  const { low, high } = value;
  if (typeof low !== 'number' || typeof high !== 'number') return '';
  return String((BigInt(high | 0) << 32n) + BigInt(low >>> 0));
}

/** Unwraps an `AnyValue`. The JSON reader has limited its depth. */
function readValue(wrapped: Json): Json {
  const value = toFields(wrapped);
  const { stringValue, intValue, arrayValue, kvlistValue } = value;
  if (stringValue !== undefined) return stringValue;
  const digits = readLong(intValue);
  if (digits) return Number.isSafeInteger(Number(digits)) ? Number(digits) : digits;
  if (arrayValue) return toRecords(toFields(arrayValue).values).map(readValue);
  if (kvlistValue) return toAttributes(toFields(kvlistValue).values, readValue);
  return Object.values(value)[0] ?? null;
}
