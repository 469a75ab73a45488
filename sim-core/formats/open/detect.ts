/** Recognition of a file's format by its content. The first test that fits decides. */
import { decodeLoosely } from '../../base/text/file-text.ts';
import { EVENT_KINDS } from '../../trace/event.ts';
import { findHeader, hasInvocationRow } from '../imports/csv/header.ts';
import { hasHistoryLines } from '../imports/history/lines.ts';
import type { HistorySyntax } from '../imports/history/read.ts';
import { isShivizLog } from '../imports/shiviz/detect.ts';
import type { Refusal } from '../imports/refusals.ts';
import type { SpanFile } from '../imports/spans/read-file.ts';
import { isGzip } from '../imports/unpack.ts';

export type Detected =
  | { readonly is: 'recording' | 'journal' | 'maelstrom-results' | 'shiviz' }
  | { readonly is: 'history'; readonly syntax: HistorySyntax }
  | { readonly is: 'spans'; readonly format: SpanFile['format'] }
  | { readonly is: 'refused'; readonly reason: Refusal };

/** @param bytes a file's decompressed content, or its start */
export function detectFormat(bytes: Uint8Array): Detected {
  const magic = String.fromCharCode(...bytes.subarray(0, 262));
  // The struct type `ev` with four fields, in Fressian.
  if (magic.startsWith('\xef\xdcev\x04')) return { is: 'journal' };
  if (magic.startsWith('JEPSEN\0')) return refuse('jepsen-store');
  const isArchive = ['PK\x03\x04', '\x28\xb5\x2f\xfd', '\xfd7zXZ', 'BZh9'].some((start) =>
    magic.startsWith(start),
  );
  if (isArchive || isGzip(bytes) || magic.endsWith('ustar')) return refuse('archive');
  const text = decodeLoosely(bytes);
  if (text.trim() === '') return refuse('empty');
  if (/^\s*\[\s*\]\s*$/.test(text)) return refuse('empty-list');
  return detectStructured(text) ?? detectLog(text);
}

function refuse(reason: Refusal): Detected {
  return { is: 'refused', reason };
}

function detectStructured(text: string): Detected | null {
  const start = text.slice(0, 65_536);
  if (/^\s*(?:\/[/*]|(?:\[\s*)*(?:\{\s*["}/]|\]\s*$|\/[/*]))/.test(start)) return detectJson(text);
  const edn = start.replace(/^[ \t[(]*;.*/gm, '');
  const firstKey = /^[\s,[(]*(?:#[\w./:-]+\s*)?\{\s*:([\w?-]+)/.exec(edn)?.[1];
  if (firstKey === undefined) return null;
  const isOperation = ['type', 'f', 'process', 'index', 'time', 'value'].includes(firstKey);
  if (!isOperation && text.includes(':valid?')) {
    return text.includes(':send-count') ? { is: 'maelstrom-results' } : refuse('jepsen-results');
  }
  return isOperation || /:type\s/.test(text) ? { is: 'history', syntax: 'edn' } : null;
}

const RECORDED_KIND = new RegExp(`"kind"\\s*:\\s*"(?:${EVENT_KINDS.join('|')})"`);

function detectJson(text: string): Detected | null {
  const has = (field: string): boolean => new RegExp(`"${field}"\\s*:`).test(text);
  const ours = /"format"\s*:\s*"lightcone-(recording|history|run|pack|answers)"/i.exec(text)?.[1];
  if (ours?.toLowerCase() === 'history') return { is: 'history', syntax: 'lightcone' };
  if (ours !== undefined) return ours === 'recording' ? { is: 'recording' } : refuse('lightcone');
  if (has('at') && RECORDED_KIND.test(text)) return { is: 'recording' };
  if (
    /"type"\s*:\s*":?(?:invoke|ok|fail|info)"/i.test(text) &&
    (has('(?:process|f|operation)') || hasJsonSteps(text)) &&
    !has('(?:spanID|spanId|traceId)')
  ) {
    const isOurs = !has('f') && (has('operation') || (has('model') && !hasJsonSteps(text)));
    return { is: 'history', syntax: isOurs ? 'lightcone' : 'json' };
  }
  const spans = detectSpans(text);
  if (spans) return spans;
  if (has('(?:resource_?(?:[Ss]pans|[Mm]etrics|[Ll]ogs)|batches)')) return toSpans('otlp');
  if (/^\s*\{\s*"data"[^{]*"total"[^{]*"errors"/.test(text)) return toSpans('jaeger');
  if (has('traceId') && has('id')) return toSpans('zipkin');
  if (has('(?:SpanContext|span_id)')) return refuse('console-spans');
  if ((has('vars') || has('#meta')) && has('states')) return refuse('itf');
  if (has('event') && has('nid')) return refuse('etcd-raft');
  if (/"(?:state|action)"\s*:\s*\[\s*\[\s*(?:\[\s*)?\d+\s*,\s*\{/.test(text)) return refuse('tlc');
  return has('at') && has('kind') ? { is: 'recording' } : null;
}

/** True if JSON has a step of a transaction. Such an entry needs no `f` and no `process`. */
export function hasJsonSteps(text: string): boolean {
  return /\[\s*\[\s*":?(?:r|w|append|read|write|send|poll)"\s*[,\]]/.test(text);
}

/** Recognises spans by fields that a log does not have, so other output may surround them. */
function detectSpans(text: string): Detected | null {
  const has = (field: string): boolean => new RegExp(`"${field}"\\s*:`).test(text);
  if (has('(?:resource_?[Ss]pans|scopeSpans|instrumentationLibrarySpans)')) return toSpans('otlp');
  if (has('spanID') && has('spans')) return toSpans('jaeger');
  if (has('traceId') && has('(?:localEndpoint|binaryAnnotations)')) return toSpans('zipkin');
  if (has('traceId') && has('annotations') && has('endpoint')) return toSpans('zipkin');
  const isConsole =
    (has('SpanContext') && has('StartTime')) ||
    (has('context') && has('span_id') && has('start_time')) ||
    (has('traceId') && has('id') && has('links') && /"kind"\s*:\s*\d/.test(text)) ||
    (/ {2}traceId: '/.test(text) && / {2}kind: \d/.test(text));
  return isConsole ? toSpans('printed') : null;
}

function toSpans(format: SpanFile['format']): Detected {
  return { is: 'spans', format };
}

/** The console exporters of .NET, Java, Ruby, Rust and C++, and the collector's debug exporter. */
const PRINTED_SPAN =
  /Activity\.TraceId:|\[tracer: |SDK::Trace::SpanData|\bSpan #\d+\r?$|^ {2}parent_span_id: /m;

function detectLog(text: string): Detected {
  if (findHeader(text)) return { is: 'history', syntax: 'csv' };
  if (hasHistoryLines(text)) return { is: 'history', syntax: 'lines' };
  const hasHeader = text.trimStart().split('\n', 1)[0]!.includes('(?<clock>');
  const isTlc = /TLC2 Version|^(?:State )?1: <Initial predicate>/m.test(text);
  if (isTlc && !hasHeader) return refuse('tlc');
  const spans = hasHeader ? null : detectSpans(text);
  if (spans) return spans;
  if (isShivizLog(text)) return { is: 'shiviz' };
  if (PRINTED_SPAN.test(text)) return refuse('console-spans');
  if (hasInvocationRow(text)) return refuse('no-header');
  const isProtobuf = text.startsWith('\n') && text.includes('\x0cservice.name\x12');
  return refuse(isProtobuf ? 'protobuf' : 'unknown');
}
