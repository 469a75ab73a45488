/** Jaeger's JSON: the answer of its query API, which its UI also offers as a download. */
import type { Fields } from '../../../base/text/fields.ts';
import type { Json } from '../../../base/json.ts';
import type { JsonDocuments, JsonEntry } from '../json-documents.ts';
import { toLowHalf } from './ids.ts';
import { toAttributes, toFields, toId, toKind, toMicros, toRecords, toText } from './span.ts';
import { readTaggedError, UNKNOWN_SERVICE, visitSpanLists } from './span.ts';
import type { Span, SpanEvent } from './span.ts';

export function compactJaeger(span: Fields): Fields {
  return { ...span, tags: toAttributes(span.tags) };
}

/** @param documents entries that `compactJaeger` has converted */
export function readJaeger(documents: JsonDocuments): Span[] {
  const spans: Span[] = [];
  visitSpanLists(documents, (entries, owner) => {
    const listed = Object.entries(toFields(owner.processes));
    const processes = new Map(listed.map(([id, process]) => [id, readProcess(process, id)]));
    for (const entry of entries) {
      const id = toText(entry.value.processID);
      const process = processes.get(id) ?? readProcess(entry.value.process ?? owner.process, id);
      spans.push(readSpan(entry, toId(entry.value.traceID ?? owner.traceID), process));
    }
  });
  return spans;
}

type Process = Pick<Span, 'service' | 'resource'>;

/** The processes follow the spans, so a cut-off file may have only their ids. */
function readProcess(process: Json | undefined, id: string): Process {
  const { serviceName, tags } = toFields(process);
  const service = toText(serviceName) || `${UNKNOWN_SERVICE} ${id}`.trimEnd();
  return { service, resource: toAttributes(tags) };
}

function readSpan({ value, line }: JsonEntry, trace: string, { service, resource }: Process): Span {
  const tags = toFields(value.tags);
  const references = toRecords(value.references).map(({ refType, traceID, spanID }) => {
    const isChild = toText(refType).toUpperCase() !== 'FOLLOWS_FROM';
    return { trace: toId(traceID) || trace, id: toId(spanID), isChild };
  });
  const inTrace = references.filter((reference) => toLowHalf(reference.trace) === toLowHalf(trace));
  const parent = inTrace.find(({ isChild }) => isChild) ?? inTrace[0];
  return {
    trace,
    id: toId(value.spanID),
    parentId: parent?.id ?? toId(value.parentSpanID),
    service,
    name: toText(value.operationName),
    kind: toKind(tags['span.kind']),
    start: toMicros(value.startTime) || null,
    duration: toMicros(value.duration),
    error: readTaggedError(tags),
    isShared: false,
    // A span that only follows from another hangs below it, and may still have waited for it.
    links: references.filter((reference) => reference !== parent || !parent.isChild),
    line,
    resource,
    attributes: tags,
    events: toRecords(value.logs).map(readLog),
  };
}

function readLog({ timestamp, fields }: Fields): SpanEvent {
  const attributes = toAttributes(fields);
  const name = attributes.event ?? attributes.message;
  return { at: toMicros(timestamp) || null, name: toText(name) || 'log', attributes };
}
