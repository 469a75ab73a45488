/**
 * A finished run as a plain list of events, for the reference computations. They look at the whole
 * list, where a gauge sees one event at a time, and they import nothing that a gauge uses.
 */
import { formatTime } from '../../../sim-core/base/time.ts';
import type { EventKind, TraceEvent } from '../../../sim-core/trace/event.ts';

export interface Transcript {
  readonly variant: string;
  readonly events: readonly TraceEvent[];
  readonly ends: number;
  readonly isAtRest: boolean;
}

/** Returns a measure's number, or else the words that the reader should see in its place. */
type Reference = (run: Transcript) => number | string;

/** By lesson, and then by the measure's name. */
export type References = Readonly<Record<string, Readonly<Record<string, Reference>>>>;

export interface Span {
  readonly from: number;
  /** Null if it has not ended. */
  readonly until: number | null;
}

export interface Call extends Span {
  readonly begin: TraceEvent;
  readonly end: TraceEvent | undefined;
}

export const NOTHING = 'nothing to measure';

/** The values that an event must have, by field or by path: `{ node: 'A', 'data.phase': 1 }`. */
export type Fields = Readonly<Record<string, string | number | boolean>>;

export function select(run: Transcript, kind: EventKind, fields: Fields = {}): TraceEvent[] {
  const wanted = Object.entries(fields);
  return run.events.filter((event) => {
    return event.kind === kind && wanted.every(([key, value]) => read(event, key) === value);
  });
}

/** Reads a nested field, such as `data.args.value`. */
export function read(value: unknown, path: string): unknown {
  return path.split('.').reduce((inner, key) => Reflect.get(Object(inner), key), value);
}

export function findAfter(events: readonly TraceEvent[], { index }: TraceEvent) {
  return events.find((event) => event.index > index);
}

export function findBefore(events: readonly TraceEvent[], { index }: TraceEvent) {
  return events.findLast((event) => event.index < index);
}

/** A part has one operation at a time, so a call ends with the next `end` of its part. */
export function listCalls(run: Transcript, fields: Fields = {}): Call[] {
  const ends = select(run, 'end').filter(({ text }) => !text.includes('still open at the end'));
  return select(run, 'begin', fields).map((begin) => {
    const own = ends.filter(({ node, part }) => node === begin.node && part === begin.part);
    const end = findAfter(own, begin);
    return { begin, end, from: begin.at, until: end?.at ?? null };
  });
}

export function isDown(run: Transcript, node: string, at: TraceEvent): boolean {
  const crash = findBefore(select(run, 'crash', { node }), at);
  const restart = findBefore(select(run, 'restart', { node }), at);
  return (crash?.index ?? -1) > (restart?.index ?? -1);
}

export function countDistinct(values: readonly unknown[]): number {
  return new Set(values).size;
}

export function stillOpen(run: Transcript, soFar: number, never = 'forever'): string {
  if (run.isAtRest) return never;
  return soFar === 0 ? 'not finished' : `at least ${formatTime(soFar)}`;
}

export function longest(run: Transcript, spans: readonly Span[]): number | string {
  if (spans.length === 0) return NOTHING;
  const most = Math.max(...spans.map((span) => getLength(run, span)));
  const isFinal = spans.some((span) => span.until !== null && getLength(run, span) === most);
  const isEndless = run.isAtRest && spans.some(({ until }) => until === null);
  return isFinal && !isEndless ? most : stillOpen(run, most);
}

export function total(run: Transcript, spans: readonly Span[], never?: string): number | string {
  const sum = spans.reduce((all, span) => all + getLength(run, span), 0);
  return spans.every(({ until }) => until !== null) ? sum : stillOpen(run, sum, never);
}

/** The time from an event until the last of several, each of which may be missing. */
export function untilAll(
  run: Transcript,
  start: TraceEvent | undefined,
  goals: readonly (TraceEvent | undefined)[],
  never?: string,
): number | string {
  if (!start) return NOTHING;
  const until = Math.max(...goals.map((goal) => goal?.at ?? Infinity));
  return total(run, [{ from: start.at, until: until === Infinity ? null : until }], never);
}

function getLength(run: Transcript, { from, until }: Span): number {
  return (until ?? run.ends) - from;
}
