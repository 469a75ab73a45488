/**
 * A second computation of the quantities by which the questions arrange their runs. Most titles
 * name two events, and the quantity is null in a run that lacks one of them.
 */
import type { EventKind, TraceEvent } from '../../../sim-core/trace/event.ts';
import { select, type Fields, type Transcript } from './transcript.ts';

export type Quantity = (run: Transcript) => number | null;

/** By lesson. */
export type Quantities = Readonly<Record<string, Quantity>>;

type Found = TraceEvent | undefined;

/** The time of an event, relative to another. */
export function relate(event: Found, origin: Found): number | null {
  return event && origin ? event.at - origin.at : null;
}

/** Relates the first event of one list to the first of another. */
export function relateFirsts(events: Selector, origins: Selector): Quantity {
  return (run) => relate(events(run)[0], origins(run)[0]);
}

export type Selector = (run: Transcript) => TraceEvent[];

export function all(kind: EventKind, fields: Fields = {}): Selector {
  return (run) => select(run, kind, fields);
}

export function arrivals(node: string, fields: Fields = {}): Selector {
  return all('deliver', { node, ...fields });
}

export function facts(type: string, fields: Fields = {}): Selector {
  return all('fact', { type, ...fields });
}

export function skip(count: number, events: Selector): Selector {
  return (run) => events(run).slice(count);
}

/** Lists the events between two others. A missing end is the end of the run. */
export function between(events: readonly TraceEvent[], from: Found, until: Found): TraceEvent[] {
  return events.filter(
    ({ index }) => (from?.index ?? -1) < index && index < (until?.index ?? Infinity),
  );
}

/** Returns null if any of the values is. */
export function combine(pick: typeof Math.min, values: readonly (number | null)[]): number | null {
  const known = values.filter((value) => value !== null);
  return known.length === values.length && known.length > 0 ? pick(...known) : null;
}
