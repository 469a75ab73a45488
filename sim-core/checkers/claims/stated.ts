/** Typed access to facts. Checkers read facts only through this module. */
import type { Fact, FactName, TraceEvent } from '../../trace/event.ts';

/** The fields of the fact with this name. */
export type FactFields<Name extends FactName> = Omit<
  Extract<Fact, { readonly fact: Name }>,
  'fact'
>;

/** Returns the event's fields if it is a fact with this name, or else null. */
export function readFact<Name extends FactName>(
  { kind, type, data }: TraceEvent,
  name: Name,
): FactFields<Name> | null {
  // The cast is safe because the recorder took the name and the fields from the same union.
  return kind === 'fact' && type === name ? (data as unknown as FactFields<Name>) : null;
}

/** Sorts and deduplicates event indexes, as a witness requires. */
export function toWitness(events: Iterable<number>): number[] {
  return [...new Set(events)].sort((a, b) => a - b);
}
