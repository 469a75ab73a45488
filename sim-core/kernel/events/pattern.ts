/**
 * Event patterns. A pattern identifies the n-th matching event, optionally after another pattern.
 * Stories, fault triggers and searches all use patterns.
 */
import { getFields } from '../../base/text/fields.ts';
import type { Json } from '../../base/json.ts';
import type { EventKind, TraceEvent } from './event.ts';

export interface Pattern {
  readonly kind: EventKind;
  readonly node?: string;
  /** The part of the node in which the event happens, such as one thread of a process. */
  readonly part?: string;
  readonly peer?: string;
  /** Message type, or name of the operation, fact or timer. */
  readonly type?: string;
  /**
   * For a `step`, a state that the part enters and was not already in. Nested states are given by
   * path, such as `serving.busy`.
   */
  readonly enters?: string;
  /** Outcome of an operation, or reason for a loss. */
  readonly why?: string;
  /** Fields that the event's data must have, with these values. */
  readonly data?: { readonly [field: string]: Json };
  /** Selects the n-th match, from 1. */
  readonly nth?: number;
  /** Counts only events after the one that this pattern matches. */
  readonly after?: Pattern;
}

/** Called with each event and, for a step, the states that it entered. */
export type PatternMatcher = (event: TraceEvent, entered?: readonly string[]) => boolean;

const NONE: readonly string[] = [];

/**
 * Creates a matcher that is called with a run's events in order. It returns true exactly once, for
 * the event that the pattern identifies.
 */
export function createMatcher(pattern: Pattern): PatternMatcher {
  const length = countRequiredMatches(pattern);
  let counted = 0;
  return (event, entered) => {
    return (
      counted < length && isNextMatch(pattern, counted, event, entered) && ++counted === length
    );
  };
}

/** Returns the number of matches that a pattern needs, including those of its `after` chain. */
export function countRequiredMatches({ nth = 1, after }: Pattern): number {
  return after ? nth + countRequiredMatches(after) : nth;
}

/** Returns the kinds of the events that a pattern and its `after` chain can match. */
export function listPatternKinds({ kind, after }: Pattern): EventKind[] {
  return after ? [kind, ...listPatternKinds(after)] : [kind];
}

/** True if the event is the pattern's next match, given `counted` matches so far. */
export function isNextMatch(
  pattern: Pattern,
  counted: number,
  event: TraceEvent,
  entered: readonly string[] = NONE,
): boolean {
  const { after } = pattern;
  if (after && counted < countRequiredMatches(after))
    return isNextMatch(after, counted, event, entered);
  return matchesFields(pattern, event, entered);
}

/** True if the event matches the pattern's fields, ignoring `nth` and `after`. */
export function matchesFields(
  pattern: Pattern,
  event: TraceEvent,
  entered: readonly string[] = NONE,
): boolean {
  return (
    event.kind === pattern.kind &&
    (pattern.enters === undefined || entered.includes(pattern.enters)) &&
    (pattern.node ?? event.node) === event.node &&
    (pattern.part ?? event.part) === event.part &&
    (pattern.peer ?? event.peer) === event.peer &&
    (pattern.type ?? event.type) === event.type &&
    (pattern.why ?? event.why) === event.why &&
    (!pattern.data || hasFields(event.data, pattern.data))
  );
}

/** Also searches `args`, so that a pattern can match an operation's arguments. */
function hasFields(data: Json, wanted: { readonly [field: string]: Json }): boolean {
  const fields = getFields(data);
  const args = getFields(fields['args'] ?? null);
  return Object.entries(wanted).every(([name, value]) => (fields[name] ?? args[name]) === value);
}
