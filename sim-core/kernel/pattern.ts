/**
 * A moment, as data: the n-th event that looks like this, after another one. Stories point to
 * moments with it, faults wait for it, and searches use it.
 */
import { fieldsOf } from '../base/fields.ts';
import type { Json } from '../base/json.ts';
import type { EventKind, TraceEvent } from './event.ts';

export interface Pattern {
  readonly kind: EventKind;
  readonly node?: string;
  /** The part of the node that it happens in: of a process, one of its threads. */
  readonly part?: string;
  readonly peer?: string;
  /** Message type, operation, fact, timer. */
  readonly type?: string;
  /**
   * For a `step`: a state that its part is in from then on and was not before, by name; one within
   * another by its path, `serving.busy`.
   */
  readonly enters?: string;
  /** Outcome of an operation, reason of a loss. */
  readonly why?: string;
  /** Fields that the event's data must have, with these values. */
  readonly data?: { readonly [field: string]: Json };
  /** Which of these events, from 1. */
  readonly nth?: number;
  /** Only events after the one that this finds. */
  readonly after?: Pattern;
}

/** Shown an event, and the states that a step has entered. */
export type PatternWatcher = (event: TraceEvent, entered?: readonly string[]) => boolean;

const NONE: readonly string[] = [];

/**
 * A watcher: shown a run's events in order, it says yes once, at the event that the pattern means.
 */
export function watcherFor(pattern: Pattern): PatternWatcher {
  const length = lengthOf(pattern);
  let counted = 0;
  return (event, entered) => {
    return counted < length && isCounted(pattern, counted, event, entered) && ++counted === length;
  };
}

/** How many events a pattern counts, with those of the patterns that it comes after. */
export function lengthOf({ nth = 1, after }: Pattern): number {
  return after ? nth + lengthOf(after) : nth;
}

/** Whether an event is the next one that a pattern counts, when it has counted so many. */
export function isCounted(
  pattern: Pattern,
  counted: number,
  event: TraceEvent,
  entered: readonly string[] = NONE,
): boolean {
  const { after } = pattern;
  if (after && counted < lengthOf(after)) return isCounted(after, counted, event, entered);
  return looksLike(pattern, event, entered);
}

/** Whether an event is one of those that a pattern counts, whichever of them it means. */
export function looksLike(
  pattern: Pattern,
  event: TraceEvent,
  entered: readonly string[] = NONE,
): boolean {
  return (
    (pattern.enters === undefined || entered.includes(pattern.enters)) &&
    event.kind === pattern.kind &&
    (pattern.node ?? event.node) === event.node &&
    (pattern.part ?? event.part) === event.part &&
    (pattern.peer ?? event.peer) === event.peer &&
    (pattern.type ?? event.type) === event.type &&
    (pattern.why ?? event.why) === event.why &&
    hasFields(event.data, pattern.data ?? {})
  );
}

/** Looks into `args` too, so that a pattern can name what an operation was called with. */
function hasFields(data: Json, wanted: { readonly [field: string]: Json }): boolean {
  const fields = fieldsOf(data);
  const args = fieldsOf(fields['args'] ?? null);
  return Object.entries(wanted).every(([name, value]) => (fields[name] ?? args[name]) === value);
}
