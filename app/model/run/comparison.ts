/**
 * Run comparison. Pairs each event of one run with its counterpart in the other.
 *
 * Before the runs diverge, events are paired in order. After that, an event is matched by its
 * identity and not by its time or index:
 *
 *     send            its node, peer and type, and its ordinal for its request or on its link
 *     deliver, lose   its send and its copy number
 *     timer           its name and key, and how many times it has been set
 *     begin, end      its client and the ordinal of the operation
 *     all others      its location, its cause, and its ordinal among that cause's effects
 *
 * If a lost message merely postpones an event, that event is therefore still paired, at a later
 * time. An event that occurs only because of the loss has no counterpart.
 */
import type { NarrowArray } from '../../../sim-core/trace/columns.ts';
import { firstDifference } from '../../../sim-core/trace/difference.ts';
import { isInTransit, isSilent, type EventKind } from '../../../sim-core/trace/event.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';

/** The event is the same in the other run. Notes, facts and waits never count as differences. */
export const SAME = 0;
/** The event has no counterpart. */
export const ABSENT = 1;
/** The counterpart has a different time, different data or a different cause. */
export const CHANGED = 2;

export interface Comparison {
  /** Index in each run at which the runs diverge, or the run's length if it has ended by then. */
  readonly first: readonly [a: number, b: number] | null;
  /** SAME, ABSENT or CHANGED for each event of the run. */
  readonly differsA: Uint8Array;
  readonly differsB: Uint8Array;
  /** For each event of `a`, the index of its counterpart in `b`, or -1. */
  readonly pairs: Int32Array;
}

/** Compares two runs in O(events). Events before the divergence cost little. */
export function compareRuns(a: Trace, b: Trace): Comparison {
  const difference = firstDifference(a, b);
  const first =
    difference && ([difference.a?.index ?? a.length, difference.b?.index ?? b.length] as const);
  const [i, j] = first ?? [a.length, b.length];
  const pairs = new Int32Array(a.length).fill(-1);
  pairBefore(a, b, [i, j], pairs);
  if (first) pairAfter(a, b, [i, j], pairs);
  const differsA = classifyEvents(a, b, i, pairs);
  const differsB = new Uint8Array(b.length).fill(ABSENT, j);
  pairs.forEach((other, index) => {
    if (other >= 0) differsB[other] = differsA[index] ?? SAME;
  });
  for (let index = j; index < b.length; index++) {
    if (isSilent(b.kind(index))) differsB[index] = SAME;
  }
  return { first, differsA, differsB, pairs };
}

type Divergence = readonly [a: number, b: number];

/**
 * Pairs the events before the divergence. In that range, only silent events (notes, facts and
 * waits) can be missing from one run.
 */
function pairBefore(a: Trace, b: Trace, [i, j]: Divergence, pairs: Int32Array): void {
  let one = 0;
  let other = 0;
  while (one < i && other < j) {
    const matches = a.kind(one) === b.kind(other) && a.type(one) === b.type(other);
    if (matches) pairs[one++] = other++;
    else if (isSilent(a.kind(one))) one++;
    else other++;
  }
}

function pairAfter(a: Trace, b: Trace, [i, j]: Divergence, pairs: Int32Array): void {
  const interner = new Interner();
  const shared = new Map<number, number>();
  for (let index = 0; index < i; index++) {
    const other = pairs[index] ?? -1;
    if (other >= 0) shared.set(other, index);
  }
  const identitiesA = computeIdentities(a, i, interner, (index) => index);
  const identitiesB = computeIdentities(b, j, interner, (index) => shared.get(index) ?? -1);
  const places = new Map<number, number>();
  identitiesB.forEach((identity, place) => places.set(identity, j + place));
  identitiesA.forEach((identity, place) => {
    pairs[i + place] = places.get(identity) ?? -1;
  });
}

/**
 * Interns strings and number pairs as ids that both runs share. Ids stay below 2^26, so pairs fit.
 */
class Interner {
  private readonly texts = new Map<string, number>();
  private readonly couples = new Map<number, number>();

  text(text: string): number {
    const number = this.texts.get(text) ?? this.texts.size;
    this.texts.set(text, number);
    return number;
  }

  couple(one: number, other: number): number {
    const key = one * 0x4000000 + other;
    const known = this.couples.get(key);
    if (known !== undefined) return known;
    this.couples.set(key, this.couples.size);
    return this.couples.size - 1;
  }
}

/**
 * Returns the identity of each event from `start` on, as an id that both runs share. Identities are
 * unique within a run. @param before returns the identity of an earlier event
 */
function computeIdentities(
  trace: Trace,
  start: number,
  interner: Interner,
  before: (index: number) => number,
): Int32Array {
  const { data } = trace;
  const [places, types] = [data.places, data.types].map((names) =>
    Int32Array.from(names, (name) => interner.text(name)),
  );
  const found = new Int32Array(trace.length - start);
  const counts = new Map<number, number>();
  const place = (column: NarrowArray, index: number): number => places?.[column[index] ?? 0] ?? 0;
  for (let index = start; index < trace.length; index++) {
    const origin = getOrigin(trace, index);
    const from = origin < start ? 2 * before(origin) + 3 : 2 * (found[origin - start] ?? 0);
    const locationKey = interner.couple(place(data.place, index), place(data.peer, index));
    const type = interner.couple(locationKey, types?.[data.type[index] ?? 0] ?? 0);
    const kindKey = interner.couple(type, (data.kind[index] ?? 0) * MAX_COPIES + trace.copy(index));
    const identity = interner.couple(kindKey, getOwnKey(trace, index, interner) ?? from);
    const count = counts.get(identity) ?? 0;
    counts.set(identity, count + 1);
    found[index - start] = interner.couple(identity, count);
  }
  return found;
}

/** Upper bound on the number of copies of one message. */
const MAX_COPIES = 0x10000;

/** Event kinds that have their own sequence number. */
const COUNTED: ReadonlySet<EventKind> = new Set<EventKind>([
  ...(['timerSet', 'timerFired', 'timerCancelled', 'begin', 'end'] as const),
]);

/**
 * Returns a key from the event's sequence number or request id. Returns null for an event that is
 * identified by its cause.
 */
function getOwnKey(trace: Trace, index: number, interner: Interner): number | null {
  const kind = trace.kind(index);
  const n = trace.data.n[index] ?? 0;
  if (COUNTED.has(kind)) return n;
  if (kind !== 'send') return null;
  const { request } = trace.event(index);
  return request === '' ? 2 * n : 2 * interner.text(request) + 1;
}

/** Returns the event's cause, skipping an in-transit event so that a delivery maps to its send. */
function getOrigin(trace: Trace, index: number): number {
  const cause = trace.cause(index);
  return cause >= 0 && isInTransit(trace.kind(cause)) ? trace.cause(cause) : cause;
}

/**
 * Classifies the events of `a` from the divergence on. An event with a changed cause is CHANGED.
 */
function classifyEvents(a: Trace, b: Trace, start: number, pairs: Int32Array): Uint8Array {
  const differs = new Uint8Array(a.length);
  const ownStatus = new Uint8Array(a.length);
  for (let index = start; index < a.length; index++) {
    const other = pairs[index] ?? -1;
    ownStatus[index] = other < 0 ? ABSENT : isSame(a, b, index, other) ? SAME : CHANGED;
    if (isSilent(a.kind(index))) continue;
    const cause = a.cause(index);
    const counterpart = cause < 0 ? -1 : (pairs[cause] ?? -1);
    const isMoved =
      other >= 0 && (b.cause(other) !== counterpart || (ownStatus[cause] ?? SAME) !== SAME);
    differs[index] = ownStatus[index] === SAME && isMoved ? CHANGED : (ownStatus[index] ?? SAME);
  }
  return differs;
}

/** Compares two events that are known to have the same location and type. */
function isSame(a: Trace, b: Trace, index: number, other: number): boolean {
  if (a.at(index) !== b.at(other) || a.data.n[index] !== b.data.n[other]) return false;
  const one = a.event(index);
  const counterpart = b.event(other);
  return (
    one.why === counterpart.why &&
    one.text === counterpart.text &&
    one.request === counterpart.request
  );
}
