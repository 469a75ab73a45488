/**
 * Recording writer, with one event per line. Fields that the reader can infer are omitted, which
 * keeps the file short and readable. Reading and rewriting a file gives identical bytes.
 */
import { canonical, type Json } from '../../base/json.ts';
import { ok, wrong, type Result } from '../../base/result.ts';
import { utf8Length } from '../../base/utf8.ts';
import type { NodeInfo } from '../../trace/columns.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { spansOf } from '../../trace/spans.ts';
import { openTrace, type Trace } from '../../trace/trace.ts';
import type { Fields } from '../../base/fields.ts';
import { objectText, type Field } from './json-fields.ts';
import { FORMAT, LARGEST_RECORDING, VERSION, type Recording } from './recording.ts';
import { EVENTS, MEASURED, VERDICT, type Shape } from './shapes.ts';
import { Defaults } from './defaults.ts';
import { StateWriter } from './write-states.ts';

/** Returns the file's text, or an error if the file would be too large to read back. */
export function writeRecording(recording: Recording): Result<string> {
  const { title, links, begins, trace: data, verdicts, measured } = recording;
  const trace = openTrace(data);
  const head: readonly Field[] = [
    ['format', JSON.stringify(FORMAT)],
    ['version', String(VERSION)],
    ...(title === '' ? [] : [['title', JSON.stringify(title)] as const]),
    ['links', JSON.stringify(links)],
    ['begins', String(begins)],
    ['ends', String(begins + trace.ends)],
    ['nodes', listText(trace.nodes.map(nodeText))],
    ...listed(
      'verdicts',
      verdicts.map((verdict) => shapeText(VERDICT, verdict)),
    ),
    ...listed(
      'measured',
      measured.map((one) => shapeText(MEASURED, one)),
    ),
  ];
  const lines = head.map(([name, text]) => `  "${name}": ${text},\n`).join('');
  const events = eventTexts(trace, begins);
  const text = `{\n${lines}  "events": ${listText(events)}\n}`;
  if (events.length === trace.length && isSmall(text)) return ok(text);
  const most = `the limit is ${LARGEST_RECORDING} bytes`;
  return wrong(`This run is too long to save as a recording: ${most}.`);
}

/** In UTF-8, a character takes at most three bytes, and a surrogate pair takes four. */
function isSmall(text: string): boolean {
  return 3 * text.length <= LARGEST_RECORDING || utf8Length(text) <= LARGEST_RECORDING;
}

function listed(name: string, items: readonly string[]): readonly Field[] {
  return items.length === 0 ? [] : [[name, listText(items)]];
}

function listText(items: readonly string[]): string {
  return items.length === 0 ? '[]' : `[\n    ${items.join(',\n    ')}\n  ]`;
}

function nodeText({ name, group, parts, threads }: NodeInfo): string {
  const hasThreads = threads.some((thread) => thread !== '');
  const fields: readonly Field[] = [
    ['name', JSON.stringify(name)],
    ...(group === '' ? [] : [['group', JSON.stringify(group)] as const]),
    ...(parts.length === 0 ? [] : [['parts', JSON.stringify(parts)] as const]),
    ...(hasThreads ? [['threads', JSON.stringify(threads)] as const] : []),
  ];
  return fields.length === 1 ? JSON.stringify(name) : objectText(fields);
}

/** Serialises the fields of a shape, in the shape's order. */
function shapeText({ fields }: Shape, value: object): string {
  const given = Object.keys(fields).flatMap((field): Field[] => {
    const one: Json | undefined = Reflect.get(value, field);
    return one === undefined ? [] : [[field, canonical(one)]];
  });
  return objectText(given);
}

/** Serialises events until the size limit is reached. */
function eventTexts(trace: Trace, begins: number): readonly string[] {
  const defaults = new Defaults();
  const states = new StateWriter(trace);
  const underway = new Set<number>();
  for (const { from, sent, fate } of spansOf(trace).messages) {
    if (fate === 'underway' && from === sent) underway.add(from);
  }
  const texts: string[] = [];
  let room = LARGEST_RECORDING;
  for (let index = 0; index < trace.length && room > 0; index++) {
    const event = trace.event(index);
    const fields = [
      ...fieldsOf(event, event.cause < 0 ? undefined : trace.event(event.cause), defaults),
      ...(underway.has(index) ? [['underway', 'true'] as const] : []),
      ...states.serialize(event),
    ];
    const text = `{"id":${index},"at":${begins + event.at},${objectText(fields).slice(1)}`;
    texts.push(text);
    room -= text.length;
  }
  return texts;
}

/** Returns the event's fields that the reader cannot infer, except for its id and time. */
function fieldsOf(
  event: TraceEvent,
  cause: TraceEvent | undefined,
  defaults: Defaults,
): readonly Field[] {
  const { kind, node, why, n, copy } = event;
  const source = defaults.findSource(event, cause);
  const inherited = defaults.inherited(kind, source);
  const fields: Field[] = [['kind', `"${kind}"`]];
  const needs = EVENTS.get(kind)?.required ?? [];
  const add = (name: string, is: string | number, usual: string | number): void => {
    if (is !== usual || needs.includes(name)) fields.push([name, JSON.stringify(is)]);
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

function callFields({ data }: TraceEvent, usualProcess: number): readonly Field[] {
  const { process = 0, key = '', args = {} } = data as Fields;
  return [
    ...(key === '' ? [] : [['key', canonical(key)] as const]),
    ...(canonical(args) === '{}' ? [] : [['args', canonical(args)] as const]),
    ...(process === usualProcess ? [] : [['process', canonical(process)] as const]),
  ];
}

function ownFields(data: Json): readonly Field[] {
  return Object.entries(data as Fields).map(([name, value]) => [name, canonical(value)]);
}
