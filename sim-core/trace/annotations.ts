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
  /** Pages of UTF-8, with one line of JSON or one empty line per event. See `readDetails`. */
  readonly details: Uint8Array[];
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
