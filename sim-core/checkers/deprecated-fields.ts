/**
 * Readers for two fields that were renamed. Outside families may still write `looksAt` for
 * `eventKinds`, and `kept()` for `state()`.
 */
import type { EventKind, FactName } from '../trace/event.ts';

type EventKinds = readonly (EventKind | FactName)[];

/** Returns the event kinds of an observer or a claim's memory, under either name. */
export function getEventKinds(source: { readonly eventKinds: EventKinds }): EventKinds {
  return 'looksAt' in source ? (source.looksAt as EventKinds) : source.eventKinds;
}

/**
 * Returns the object's bound `state()` method, under either name, or null if it has none. The
 * former name takes precedence, because code that uses it may use `state` for something else.
 */
export function findStateMethod<State>(source: { state?(): State }): (() => State) | null {
  const { kept } = source as { readonly kept?: unknown };
  const method = typeof kept === 'function' ? kept : source.state;
  return typeof method === 'function' ? (method.bind(source) as () => State) : null;
}
