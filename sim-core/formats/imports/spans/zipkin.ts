/** Zipkin's JSON: a list of spans, or a list of traces that are such lists. */
import type { Fields } from '../../../base/text/fields.ts';
import type { Json } from '../../../base/json.ts';
import type { JsonDocuments } from '../json-documents.ts';
import { toFields, toId, toKind, toMicros, toRecords, toText, UNKNOWN_SERVICE } from './span.ts';
import { readTaggedError, type Span, type SpanReference } from './span.ts';
import { isVersion1, splitVersion1 } from './zipkin-v1.ts';

export function readZipkin({ entries }: JsonDocuments): Span[] {
  return entries.flatMap(({ value, line }) => {
    if (isVersion1(value)) return splitVersion1(value).map((half) => readSpan(half, line));
    return SPAN_FIELDS.some((name) => name in value) ? readSpan(value, line) : [];
  });
}

/** An object with none of these is other output, such as a log entry. */
const SPAN_FIELDS = ['id', 'parentId', 'localEndpoint'];

function readSpan(value: Fields, line: number): Span {
  const { serviceName, ipv4, ipv6 } = toFields(value.localEndpoint);
  const tags = toFields(value.tags);
  return {
    trace: toId(value.traceId),
    id: toId(value.id),
    parentId: toId(value.parentId),
    service: toText(serviceName) || toText(tags['service.name'] ?? ipv4 ?? ipv6) || UNKNOWN_SERVICE,
    name: toText(value.name),
    kind: toKind(value.kind),
    // In Zipkin, 0 means that a time or a duration is unknown.
    start: toMicros(value.timestamp) || null,
    duration: toMicros(value.duration) || null,
    // Zipkin marks a failure without a message by an empty tag.
    error: readTaggedError(tags) ?? (tags.error === '' ? '' : null),
    isShared: value.shared === true,
    links: readLinks(tags),
    line,
    resource: null,
    attributes: {
      ...tags,
      ...readEndpoint('local', value.localEndpoint),
      ...readEndpoint('remote', value.remoteEndpoint),
    },
    events: toRecords(value.annotations).map(({ timestamp, value: text }) => {
      return { at: toMicros(timestamp) || null, name: toText(text), attributes: {} };
    }),
  };
}

/** Zipkin has no links. OpenTelemetry's collector writes each as a tag: `trace|span|…`. */
function readLinks(tags: Fields): SpanReference[] {
  const links: SpanReference[] = [];
  for (let tag = tags['otlp.link.0']; tag; tag = tags[`otlp.link.${links.length}`]) {
    const [trace, id] = toText(tag).split('|');
    links.push({ trace: toId(trace), id: toId(id) });
  }
  return links;
}

function readEndpoint(side: string, endpoint: Json | undefined): Fields {
  const fields = Object.entries(toFields(endpoint));
  return Object.fromEntries(fields.map(([name, value]) => [`${side}.${name}`, value]));
}
