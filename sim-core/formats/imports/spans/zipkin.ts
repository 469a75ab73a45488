/** Zipkin's v2 JSON: a list of spans, or a list of traces that are such lists. */
import type { Fields } from '../../../base/fields.ts';
import type { Json } from '../../../base/json.ts';
import type { JsonDocuments, JsonEntry } from '../json-documents.ts';
import { toFields, toId, toKind, toMicros, toRecords, toText, UNKNOWN_SERVICE } from './span.ts';
import type { Span } from './span.ts';

export function readZipkin({ entries }: JsonDocuments): Span[] {
  return entries.map(readSpan);
}

function readSpan({ value, line }: JsonEntry): Span {
  const { serviceName, ipv4, ipv6 } = toFields(value.localEndpoint);
  const tags = toFields(value.tags);
  return {
    trace: toId(value.traceId),
    id: toId(value.id),
    parentId: toId(value.parentId),
    service: toText(serviceName) || toText(ipv4 ?? ipv6) || UNKNOWN_SERVICE,
    name: toText(value.name),
    kind: toKind(value.kind),
    // In Zipkin, 0 means that a time or a duration is unknown.
    start: toMicros(value.timestamp) || null,
    duration: toMicros(value.duration) || null,
    error: tags.error === undefined ? null : toText(tags.error),
    isShared: value.shared === true,
    links: [],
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

function readEndpoint(side: string, endpoint: Json | undefined): Fields {
  const fields = Object.entries(toFields(endpoint));
  return Object.fromEntries(fields.map(([name, value]) => [`${side}.${name}`, value]));
}
