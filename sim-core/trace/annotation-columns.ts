/** Packing of annotations into columns, and reading them back. */
import { strFromU8, strToU8 } from 'fflate';
import type { Json } from '../base/json.ts';
import {
  readText,
  SPAN_KINDS,
  type Annotation,
  type Annotations,
  type TextColumn,
} from './annotations.ts';
import type { TraceData } from './columns.ts';

/** Runs some work, at once or later. */
export type Schedule = (work: () => void) => void;

const PAGE_EVENTS = 256;

let lastPage: { readonly bytes: Uint8Array; readonly lines: readonly string[] } | null = null;

/** Returns an event's details as JSON, or ''. Reading in order decodes each page once. */
export function readDetails({ details }: Annotations, event: number): string {
  const bytes = details[Math.floor(event / PAGE_EVENTS)];
  if (!bytes) return '';
  if (lastPage?.bytes !== bytes) lastPage = { bytes, lines: strFromU8(bytes).split('\n') };
  return lastPage.lines[event % PAGE_EVENTS] ?? '';
}

/** Returns all annotations of an event. A loop over many events should read the columns instead. */
export function readAnnotation({ annotations }: TraceData, event: number): Annotation {
  if (!annotations) return {};
  const { line, guessed, moved, span, parent, links } = annotations;
  const label = readText(annotations.label, event);
  const trace = readText(annotations.trace, event);
  const details = readDetails(annotations, event);
  const kind = SPAN_KINDS[(span[event] ?? 0) - 1];
  const linked = links.get(event);
  return {
    ...(line[event] ? { line: line[event] } : {}),
    ...(label ? { label } : {}),
    ...(guessed[event] ? { guessed: true } : {}),
    ...(moved[event] ? { moved: moved[event] } : {}),
    ...(kind ? { span: kind } : {}),
    ...(trace ? { trace } : {}),
    ...((parent[event] ?? -1) >= 0 ? { parent: parent[event]! } : {}),
    ...(linked ? { links: linked } : {}),
    // `packAnnotations` wrote this text from an object.
    ...(details ? { details: JSON.parse(details) as { [name: string]: Json } } : {}),
  };
}

/**
 * @param events the annotations of each event, in the trace's order
 * @param locate converts a `parent` or a link to an index in the trace, or to -1
 * @param schedule may postpone the packing of the details, which a diagram does not need
 */
export function packAnnotations(
  { content, isLogical }: Pick<Annotations, 'content' | 'isLogical'>,
  events: readonly Annotation[],
  locate: (reference: number) => number,
  schedule: Schedule = (work) => work(),
): Annotations {
  const details: Uint8Array[] = [];
  schedule(() => packDetails(events, details));
  const { length } = events;
  const columns = {
    line: new Uint32Array(length),
    guessed: new Uint8Array(length),
    moved: new Float64Array(length),
    span: new Uint8Array(length),
    parent: new Int32Array(length),
    links: new Map<number, readonly number[]>(),
  };
  events.forEach(({ line = 0, guessed, moved = 0, span, parent, links }, event) => {
    columns.line[event] = line;
    columns.guessed[event] = guessed ? 1 : 0;
    columns.moved[event] = moved;
    columns.span[event] = span ? SPAN_KINDS.indexOf(span) + 1 : 0;
    columns.parent[event] = parent === undefined ? -1 : locate(parent);
    const linked = links?.map(locate).filter((index) => index >= 0);
    if (linked?.length) columns.links.set(event, linked);
  });
  return {
    content,
    isLogical,
    ...columns,
    label: packTexts(events.map(({ label = '' }) => label)),
    trace: packTexts(events.map(({ trace = '' }) => trace)),
    details,
  };
}

/** Details are most of a file of spans. Bytes can be transferred, whereas a string is copied. */
function packDetails(events: readonly Annotation[], pages: Uint8Array[]): void {
  for (let first = 0; first < events.length; first += PAGE_EVENTS) {
    const onPage = events.slice(first, first + PAGE_EVENTS);
    const lines = onPage.map(({ details }) => (details ? JSON.stringify(details) : ''));
    pages.push(strToU8(lines.join('\n')));
  }
}

function packTexts(texts: readonly string[]): TextColumn {
  const starts = new Uint32Array(texts.length + 1);
  texts.forEach(({ length }, event) => (starts[event + 1] = starts[event]! + length));
  return { text: texts.join(''), starts };
}
