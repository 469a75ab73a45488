/**
 * The console exporters of OpenTelemetry's SDKs for JavaScript, Python and Go. Each prints one
 * object per span, with field names of its own.
 */
import type { Fields } from '../../../base/text/fields.ts';
import type { Json } from '../../../base/json.ts';
import { SPAN_KINDS } from '../../../trace/annotations.ts';
import type { JsonDocuments } from '../json-documents.ts';
import { isErrorCode, isList, toAttributes, toFields, toId, toKind, toMicros } from './span.ts';
import { toRecords, toText, UNKNOWN_SERVICE, type Span, type SpanReference } from './span.ts';

/** Skips the metrics and log records that the same exporters print. */
export function readConsole({ entries }: JsonDocuments): Span[] {
  return entries.flatMap(({ value, line }) => {
    const span = readDialect(value);
    if (!span) return [];
    const service = toText(span.resource?.['service.name']) || UNKNOWN_SERVICE;
    return { ...span, service, isShared: false, line };
  });
}

type PrintedSpan = Omit<Span, 'service' | 'isShared' | 'line'>;

function readDialect(value: Fields): PrintedSpan | null {
  if (value.SpanContext && value.StartTime) return readGo(value);
  if (value.context && value.start_time) return readPython(value);
  return value.traceId && value.id ? readJavaScript(value) : null;
}

function readJavaScript(value: Fields): PrintedSpan {
  const { code, message } = toFields(value.status);
  return {
    trace: toId(value.traceId),
    id: toId(value.id),
    parentId: toId(value.parentId ?? toFields(value.parentSpanContext).spanId),
    name: toText(value.name),
    kind: SPAN_KINDS[Number(toText(value.kind))] ?? 'internal',
    start: toMicros(value.timestamp) || null,
    duration: toMicros(value.duration),
    error: isErrorCode(code) ? toText(message) : null,
    links: toRecords(value.links).map(({ context }) => {
      const { traceId, spanId } = toFields(context);
      return { trace: toId(traceId), id: toId(spanId) };
    }),
    resource: toFields(toFields(value.resource).attributes),
    attributes: toFields(value.attributes),
    events: toRecords(value.events).map(({ time, name, attributes }) => {
      const [seconds, nanos] = isList(time) ? time.map(toMicros) : [];
      const at = seconds ? toMicros(seconds * 1_000_000 + (nanos ?? 0) / 1000) : null;
      return { at, name: toText(name), attributes: toFields(attributes) };
    }),
  };
}

function readPython(value: Fields): PrintedSpan {
  const { status_code: code, description } = toFields(value.status);
  const readContext = (context: Json | undefined): SpanReference => {
    const { trace_id: trace, span_id: id } = toFields(context);
    return { trace: toId(trace), id: toId(id) };
  };
  return {
    ...readContext(value.context),
    parentId: toId(value.parent_id),
    name: toText(value.name),
    kind: toKind(value.kind),
    ...readTimes(value.start_time, value.end_time),
    error: isErrorCode(code) ? toText(description) : null,
    links: toRecords(value.links).map(({ context }) => readContext(context)),
    resource: toFields(toFields(value.resource).attributes ?? value.resource),
    attributes: toFields(value.attributes),
    events: toRecords(value.events).map(({ timestamp, name, attributes }) => {
      return {
        at: parseTimestamp(timestamp),
        name: toText(name),
        attributes: toFields(attributes),
      };
    }),
  };
}

function readGo(value: Fields): PrintedSpan {
  const { Code = value.StatusCode, Description = value.StatusMessage } = toFields(value.Status);
  const readContext = (context: Json | undefined): SpanReference => {
    const { TraceID, SpanID } = toFields(context);
    return { trace: toId(TraceID), id: toId(SpanID) };
  };
  const readAttributes = (list: Json | undefined): Span['attributes'] =>
    toAttributes(
      toRecords(list).map(({ Key = '', Value }) => ({
        key: Key,
        value: toFields(Value).Value ?? null,
      })),
    );
  return {
    ...readContext(value.SpanContext),
    parentId: readContext(value.Parent).id || toId(value.ParentSpanID),
    name: toText(value.Name),
    kind: SPAN_KINDS[Number(toText(value.SpanKind)) - 1] ?? 'internal',
    ...readTimes(value.StartTime, value.EndTime),
    error: Code === 'Error' ? toText(Description) : null,
    links: toRecords(value.Links).map(({ SpanContext }) => readContext(SpanContext)),
    resource: readAttributes(value.Resource),
    attributes: readAttributes(value.Attributes),
    events: toRecords(value.Events ?? value.MessageEvents).map(({ Time, Name, Attributes }) => {
      return {
        at: parseTimestamp(Time),
        name: toText(Name),
        attributes: readAttributes(Attributes),
      };
    }),
  };
}

function readTimes(
  from: Json | undefined,
  until: Json | undefined,
): Pick<Span, 'start' | 'duration'> {
  const start = parseTimestamp(from);
  const end = parseTimestamp(until);
  return { start, duration: start !== null && end !== null && end >= start ? end - start : null };
}

const TIMESTAMP =
  /^(\d{4})-(\d\d)-(\d\d)T(\d\d):(\d\d):(\d\d)(?:\.(\d+))?(?:Z|([-+])(\d\d):(\d\d))$/;

/** Converts a time of RFC 3339 to microseconds since 1970. */
function parseTimestamp(value: Json | undefined): number | null {
  const found = TIMESTAMP.exec(toText(value));
  if (!found) return null;
  const get = (group: number): number => Number(found[group] ?? 0);
  const offset = (found[8] === '-' ? -1 : 1) * (60 * get(9) + get(10));
  const minutes = 60 * (24 * countDays(get(1), get(2), get(3)) + get(4)) + get(5) - offset;
  const micros = Number((found[7] ?? '').padEnd(6, '0').slice(0, 6));
  return toMicros(1_000_000 * (60 * minutes + get(6)) + micros) || null;
}

/** Days since 1970. A year is taken to start in March, so that the leap day is its last. */
function countDays(year: number, month: number, day: number): number {
  const years = month > 2 ? year : year - 1;
  const leapDays = Math.floor(years / 4) - Math.floor(years / 100) + Math.floor(years / 400);
  const inYear = Math.floor((153 * ((month + 9) % 12) + 2) / 5) + day - 1;
  return 365 * years + leapDays + inYear - 719_468;
}
