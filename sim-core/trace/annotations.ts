/**
 * Annotations: what a recording says about its events beyond a simulated trace, such as the line in
 * the source file or a span's parent. They are stored in columns, so that a worker can post tens of
 * thousands cheaply.
 */
import type { Json } from '../base/json.ts';
import type { TraceData } from './columns.ts';

/**
 * What the events of a recording describe.
 *
 * - `messages`: nodes that exchange messages, as in a simulated run.
 * - `history`: client operations without messages. Causality between lanes is unknown.
 * - `spans`: a distributed trace. A lane is a service, so its events are not one thread.
 * - `log`: log entries with vector clocks. An entry is a `note`. The `deliver` and `send` events
 *   at the same time on its lane are its edges, and belong to it.
 */
export const CONTENTS = ['messages', 'history', 'spans', 'log'] as const;
export type Content = (typeof CONTENTS)[number];

export const SPAN_KINDS = ['internal', 'server', 'client', 'producer', 'consumer'] as const;
export type SpanKind = (typeof SPAN_KINDS)[number];

/** The microseconds of trace time that stand for one step of logical time. */
export const STEP = 1000;

/** Returns the step of logical time that contains a trace time. */
export function toStep(at: number): number {
  return Math.floor(at / STEP);
}

/** The annotations of one event. Events are referred to by index. */
export interface Annotation {
  /** The line of the source file, from 1. */
  readonly line?: number;
  /** A short text for the diagram, such as "cas 1→4". */
  readonly label?: string;
  /** A table for the inspector and the search. It never appears in the diagram. */
  readonly details?: { readonly [name: string]: Json };
  /** True if the event's cause is a guess. */
  readonly guessed?: boolean;
  /** Microseconds that were added to the logged time to correct clock skew. */
  readonly moved?: number;
  /** For a span's `begin`: its kind, its trace's id, and the `begin` of its parent and links. */
  readonly span?: SpanKind;
  readonly trace?: string;
  readonly parent?: number;
  readonly links?: readonly number[];
}

export interface Annotations {
  readonly content: Content;
  /** True if times count steps (see `STEP`), so that the page shows no units and no durations. */
  readonly isLogical: boolean;
  /** 0 if unknown. */
  readonly line: Uint32Array;
  readonly guessed: Uint8Array;
  readonly moved: Float64Array;
  /** 1 + the index into `SPAN_KINDS`, or 0. */
  readonly span: Uint8Array;
  /** -1 for no parent. */
  readonly parent: Int32Array;
  readonly links: ReadonlyMap<number, readonly number[]>;
  readonly label: TextColumn;
  readonly trace: TextColumn;
  /** JSON texts. */
  readonly details: TextColumn;
}

/** One text per event. The text of event i spans `starts[i]` to `starts[i + 1]`. */
export interface TextColumn {
  readonly text: string;
  readonly starts: Uint32Array;
}

export function getContent({ annotations }: TraceData): Content {
  return annotations?.content ?? 'messages';
}

export function hasLogicalTime({ annotations }: TraceData): boolean {
  return annotations?.isLogical ?? false;
}

export function readText({ text, starts }: TextColumn, event: number): string {
  return text.slice(starts[event] ?? 0, starts[event + 1] ?? 0);
}

/** Returns all annotations of an event. A loop over many events should read the columns instead. */
export function readAnnotation({ annotations }: TraceData, event: number): Annotation {
  if (!annotations) return {};
  const { line, guessed, moved, span, parent, links } = annotations;
  const label = readText(annotations.label, event);
  const trace = readText(annotations.trace, event);
  const details = readText(annotations.details, event);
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
 */
export function packAnnotations(
  { content, isLogical }: Pick<Annotations, 'content' | 'isLogical'>,
  events: readonly Annotation[],
  locate: (reference: number) => number,
): Annotations {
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
    details: packTexts(events.map(({ details }) => (details ? JSON.stringify(details) : ''))),
  };
}

function packTexts(texts: readonly string[]): TextColumn {
  const starts = new Uint32Array(texts.length + 1);
  texts.forEach(({ length }, event) => (starts[event + 1] = starts[event]! + length));
  return { text: texts.join(''), starts };
}
