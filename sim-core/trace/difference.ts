/** Run divergence. Finds the first event at which two runs differ. */
import { bisect } from '../base/lists.ts';
import { isSilent, type EventKind, type TraceEvent } from './event.ts';

/** The part of a run that is compared: a trace, or any other ordered source of events. */
export interface ComparableRun {
  readonly length: number;
  kind(index: number): EventKind;
  event(index: number): TraceEvent;
  readonly data: { readonly marks: ArrayLike<number> };
}

export interface Difference {
  /** Null if that run has already ended. */
  readonly a: TraceEvent | null;
  readonly b: TraceEvent | null;
  /** The causes of the two events. Null for an event without a cause. */
  readonly causes: readonly [a: TraceEvent | null, b: TraceEvent | null];
}

/**
 * Returns the first differing event of two runs, or null if they have the same events. Notes and
 * facts are ignored. The hash checkpoints are bisected first, so only one interval is compared
 * event by event.
 */
export function firstDifference(a: ComparableRun, b: ComparableRun): Difference | null {
  let [i, j] = lastCommonMark(a, b);
  for (;;) {
    i = skipSilent(a, i);
    j = skipSilent(b, j);
    const left = i < a.length ? a.event(i) : null;
    const right = j < b.length ? b.event(j) : null;
    if (!left && !right) return null;
    const causes = [getCause(a, left), getCause(b, right)] as const;
    const difference = { a: left, b: right, causes };
    if (findDifferingFields(difference).length > 0) return difference;
    i++;
    j++;
  }
}

/** The event fields that are fingerprinted, apart from the cause. */
const FIELDS = [
  ...(['at', 'kind', 'node', 'part', 'peer', 'peerPart', 'type'] as const),
  ...(['n', 'copy', 'request', 'why', 'text'] as const),
];

type Field = (typeof FIELDS)[number] | 'cause';

/** Lists the fields that differ. Causes are compared by content and not by index. */
export function findDifferingFields({ a, b, causes: [left, right] }: Difference): readonly Field[] {
  if (!a || !b) return FIELDS;
  const fields: Field[] = FIELDS.filter((field) => !isSame(a, b, field));
  const sameCause =
    left && right ? FIELDS.every((field) => isSame(left, right, field)) : left === right;
  return sameCause ? fields : [...fields, 'cause'];
}

/** Compares by value, because a state machine may use a request id that is not a string. */
function isSame(a: TraceEvent, b: TraceEvent, field: (typeof FIELDS)[number]): boolean {
  return a[field] === b[field] || JSON.stringify(a[field]) === JSON.stringify(b[field]);
}

function getCause(run: ComparableRun, event: TraceEvent | null): TraceEvent | null {
  return event && event.cause >= 0 ? run.event(event.cause) : null;
}

/**
 * Returns, for each run, the event index just after the last checkpoint at which the hashes agree.
 */
function lastCommonMark(a: ComparableRun, b: ComparableRun): [number, number] {
  const left = a.data.marks;
  const right = b.data.marks;
  const low = bisect(
    Math.min(left.length, right.length) / 3,
    (mark) =>
      left[3 * mark + 1] === right[3 * mark + 1] && left[3 * mark + 2] === right[3 * mark + 2],
  );
  if (low === 0) return [0, 0];
  return [(left[3 * low - 3] ?? -1) + 1, (right[3 * low - 3] ?? -1) + 1];
}

function skipSilent(run: ComparableRun, from: number): number {
  let index = from;
  while (index < run.length && isSilent(run.kind(index))) index++;
  return index;
}
