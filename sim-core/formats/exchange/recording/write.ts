/**
 * Recording writer, with one event per line. Fields that the reader can infer are omitted, which
 * keeps the file short and readable. Reading and rewriting a file gives identical bytes.
 */
import { canonical, type Json } from '../../../base/json.ts';
import { ok, err, type Result } from '../../../base/result.ts';
import { utf8Length } from '../../../base/text/utf8-length.ts';
import { readAnnotation } from '../../../trace/annotation-columns.ts';
import { getContent, hasLogicalTime, STEP } from '../../../trace/annotations.ts';
import { getEndMargin, type NodeInfo } from '../../../trace/columns.ts';
import type { TraceEvent } from '../../../trace/event.ts';
import { computeSpans } from '../../../trace/spans.ts';
import { openTrace, type Trace } from '../../../trace/trace.ts';
import type { Fields } from '../../../base/text/fields.ts';
import { formatObject, type Field } from './json-fields.ts';
import { FORMAT, MAX_DURATION, MAX_RECORDING_BYTES, VERSION, type Recording } from './recording.ts';
import { EVENTS, MEASURED, VERDICT, type Shape } from './shapes.ts';
import { Defaults } from './defaults.ts';
import { StateWriter } from './write-states.ts';

/** Returns the file's text, or an error if the file would be too large to read back. */
export function writeRecording(recording: Recording): Result<string> {
  const { title, summary, links, begins, trace: data, verdicts, measured } = recording;
  const trace = openTrace(data);
  const content = getContent(data);
  const formatAt = (at: number): string =>
    String((begins + at) / (hasLogicalTime(data) ? STEP : 1));
  const header: readonly Field[] = [
    ['format', JSON.stringify(FORMAT)],
    ['version', String(VERSION)],
    ...(title === '' ? [] : [['title', JSON.stringify(title)] as const]),
    ...(summary ? [['summary', JSON.stringify(summary)] as const] : []),
    ...(content === 'messages' ? [] : [['content', JSON.stringify(content)] as const]),
    ...(hasLogicalTime(data) ? [['time', '"logical"'] as const] : []),
    ...(trace.ends > MAX_DURATION ? [['unit', '"us"'] as const] : []),
    ['links', JSON.stringify(links)],
    ['begins', formatAt(0)],
    ['ends', formatAt(trace.ends - getEndMargin(data))],
    ['nodes', formatList(trace.nodes.map(formatNode))],
    ...listField(
      'verdicts',
      verdicts.map((verdict) => formatShape(VERDICT, verdict)),
    ),
    ...listField(
      'measured',
      measured.map((one) => formatShape(MEASURED, one)),
    ),
  ];
  const lines = header.map(([name, text]) => `  "${name}": ${text},\n`).join('');
  const events = formatEvents(trace, formatAt);
  const text = `{\n${lines}  "events": ${formatList(events)}\n}`;
  if (events.length === trace.length && isWithinLimit(text)) return ok(text);
  const limit = `the limit is ${MAX_RECORDING_BYTES} bytes`;
  return err(`This run is too long to save as a recording: ${limit}.`);
}

/** In UTF-8, a character takes at most three bytes, and a surrogate pair takes four. */
function isWithinLimit(text: string): boolean {
  return 3 * text.length <= MAX_RECORDING_BYTES || utf8Length(text) <= MAX_RECORDING_BYTES;
}

function listField(name: string, items: readonly string[]): readonly Field[] {
  return items.length === 0 ? [] : [[name, formatList(items)]];
}

function formatList(items: readonly string[]): string {
  return items.length === 0 ? '[]' : `[\n    ${items.join(',\n    ')}\n  ]`;
}

function formatNode({ name, group, parts, threads }: NodeInfo): string {
  const hasThreads = threads.some((thread) => thread !== '');
  const fields: readonly Field[] = [
    ['name', JSON.stringify(name)],
    ...(group === '' ? [] : [['group', JSON.stringify(group)] as const]),
    ...(parts.length === 0 ? [] : [['parts', JSON.stringify(parts)] as const]),
    ...(hasThreads ? [['threads', JSON.stringify(threads)] as const] : []),
  ];
  return fields.length === 1 ? JSON.stringify(name) : formatObject(fields);
}

/** Serialises the fields of a shape, in the shape's order. */
function formatShape({ fields }: Shape, value: object): string {
  const given = Object.keys(fields).flatMap((field): Field[] => {
    const one: Json | undefined = Reflect.get(value, field);
    return one === undefined ? [] : [[field, canonical(one)]];
  });
  return formatObject(given);
}

/** Serialises events until the size limit is reached. */
function formatEvents(trace: Trace, formatAt: (at: number) => string): readonly string[] {
  const defaults = new Defaults();
  const states = new StateWriter(trace);
  const inFlight = new Set<number>();
  for (const { from, sent, fate } of computeSpans(trace).messages) {
    if (fate === 'underway' && from === sent) inFlight.add(from);
  }
  const texts: string[] = [];
  let room = MAX_RECORDING_BYTES;
  for (let index = 0; index < trace.length && room > 0; index++) {
    const event = trace.event(index);
    const fields = [
      ...serializeEvent(event, event.cause < 0 ? undefined : trace.event(event.cause), defaults),
      ...(inFlight.has(index) ? [['underway', 'true'] as const] : []),
      ...states.serialize(event),
      ...Object.entries(readAnnotation(trace.data, index)).map(([name, value]): Field => {
        return [name, JSON.stringify(value)];
      }),
    ];
    const text = `{"id":${index},"at":${formatAt(event.at)},${formatObject(fields).slice(1)}`;
    texts.push(text);
    room -= text.length;
  }
  return texts;
}

/** Returns the event's fields that the reader cannot infer, except for its id and time. */
function serializeEvent(
  event: TraceEvent,
  cause: TraceEvent | undefined,
  defaults: Defaults,
): readonly Field[] {
  const { kind, node, why, n, copy } = event;
  const source = defaults.findSource(event, cause);
  const inherited = defaults.inherited(kind, source);
  const fields: Field[] = [['kind', `"${kind}"`]];
  const needs = EVENTS.get(kind)?.required ?? [];
  const add = (name: string, is: string | number, fallback: string | number): void => {
    if (is !== fallback || needs.includes(name)) fields.push([name, JSON.stringify(is)]);
  };
  add('node', node, '');
  add('part', event.part, inherited.part);
  add('cause', event.cause, -1);
  add('type', event.type, inherited.type);
  add('peer', event.peer, inherited.peer);
  add('peerPart', event.peerPart, inherited.peerPart);
  add('n', n, defaults.getSequenceNumber(event, source));
  add('copy', copy, 0);
  add('request', event.request, inherited.request);
  add(kind === 'end' ? 'outcome' : 'why', why, '');
  if (kind === 'begin') fields.push(...callFields(event, defaults.getProcess(node)));
  else if (kind === 'end') fields.push(...ownFields(event.data));
  else if (event.text !== inherited.text) fields.push(['data', event.text || 'null']);
  defaults.record(event, source);
  return fields;
}

function callFields({ data }: TraceEvent, defaultProcess: number): readonly Field[] {
  const { process = 0, key = '', args = {} } = data as Fields;
  return [
    ...(key === '' ? [] : [['key', canonical(key)] as const]),
    ...(canonical(args) === '{}' ? [] : [['args', canonical(args)] as const]),
    ...(process === defaultProcess ? [] : [['process', canonical(process)] as const]),
  ];
}

function ownFields(data: Json): readonly Field[] {
  return Object.entries(data as Fields).map(([name, value]) => [name, canonical(value)]);
}
