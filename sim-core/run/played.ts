/**
 * A run as a question reads it: its events from the first on, in order, and the moments among them
 * that it asks about.
 */
import { fieldsOf } from '../base/fields.ts';
import type { Verdict } from '../checkers/claim.ts';
import type { Measured } from '../checkers/measure.ts';
import { looksLike, watcherFor, type Pattern } from '../kernel/pattern.ts';
import type { Recorder } from '../kernel/recorder.ts';
import type { TraceEvent } from '../trace/event.ts';
import type { Parameters } from './scenario.ts';

export interface Played {
  readonly variant: string;
  /** Every number of the lesson: as it was set, or as usual. */
  readonly parameters: Parameters;
  readonly events: readonly TraceEvent[];
  /** None as long as the run goes on. */
  readonly verdicts: readonly Verdict[];
  readonly measured: readonly Measured[];
  /** The event that a pattern means, with its `nth` and `after`; null: it did not come. */
  first(pattern: Pattern): TraceEvent | null;
  /** All that look like it, in order; its `nth` is not asked. */
  all(pattern: Pattern): readonly TraceEvent[];
  last(pattern: Pattern): TraceEvent | null;
  /** The same run as far as it had come before this event. */
  before(event: TraceEvent): Played;
}

/** A run with more events is not asked about. */
const MOST_EVENTS = 50_000;

/** What is known of a run besides its events. */
type Told = Pick<Played, 'variant' | 'parameters' | 'verdicts' | 'measured'>;

export interface PlayedRecorder extends Recorder {
  /** Asked when the run is over; null if it was too long. */
  played(told: Told): Played | null;
}

export function recordPlayed(): PlayedRecorder {
  const events: TraceEvent[] = [];
  const entered = new Map<number, readonly string[]>();
  let isLong = false;
  return {
    event(event, states) {
      if (events.length === MOST_EVENTS) isLong = true;
      if (isLong) return;
      events.push(event);
      if (states && states.length > 0) entered.set(event.index, states);
    },
    played: (told) => (isLong ? null : playedOf(told, events, entered)),
  };
}

type Entered = ReadonlyMap<number, readonly string[]>;

function playedOf(told: Told, events: readonly TraceEvent[], entered: Entered): Played {
  const all = (pattern: Pattern): readonly TraceEvent[] => {
    const earlier = pattern.after ? first(pattern.after) : null;
    if (pattern.after && !earlier) return [];
    const from = earlier ? earlier.index : -1;
    return events.filter((event) => {
      return event.index > from && looksLike(pattern, event, entered.get(event.index));
    });
  };
  const first = (pattern: Pattern): TraceEvent | null => {
    const watch = watcherFor(pattern);
    return events.find((event) => watch(event, entered.get(event.index))) ?? null;
  };
  return {
    ...told,
    events,
    first,
    all,
    last: (pattern) => all(pattern).at(-1) ?? null,
    before: ({ index }) => {
      const soFar = { ...told, verdicts: [], measured: [] };
      return playedOf(soFar, events.slice(0, index), entered);
    },
  };
}

/**
 * What an event says under this name, in its data or in an operation's arguments: `roadster`. Empty
 * where it says nothing.
 */
export function saidIn(event: TraceEvent | null, field: string): string {
  const data = fieldsOf(event?.data ?? null);
  const value = data[field] ?? fieldsOf(data['args'] ?? null)[field] ?? null;
  return value === null ? '' : typeof value === 'object' ? JSON.stringify(value) : String(value);
}

/**
 * How long after `from` something came: "1.6 ms", to a tenth; from ten seconds on "12.4 s", and
 * below a tenth to the first digit that says something: "0.04 ms". Of the same moment it reads well
 * before any "before", "after" or "later".
 */
export function apart(from: TraceEvent | null, until: TraceEvent | null): string {
  const micros = Math.abs((until?.at ?? 0) - (from?.at ?? 0));
  if (micros >= 10_000_000) return `${Math.round(micros / 100_000) / 10} s`;
  if (micros === 0) return 'less than 0.001 ms';
  const step = micros >= 95 ? 100 : micros >= 10 ? 10 : 1;
  return `${(Math.round(micros / step) * step) / 1000} ms`;
}

/** Where one event lies, seen from another: "1.6 ms before", "at the same moment, just before". */
export function beforeOrAfter(event: TraceEvent | null, other: TraceEvent | null): string {
  const side = (event?.index ?? 0) < (other?.index ?? 0) ? 'before' : 'after';
  return event?.at === other?.at
    ? `at the same moment, just ${side}`
    : `${apart(event, other)} ${side}`;
}

/** In microseconds, and below 0 if it came before; null where one of the two never came. */
export function timeFrom(from: TraceEvent | null, until: TraceEvent | null): number | null {
  return from && until ? until.at - from.at : null;
}

/** Where a claim is seen to be violated; null where it holds. */
export function violationIn(run: Played, claim: string): TraceEvent | null {
  const verdict = run.verdicts.find((one) => one.claim === claim && one.outcome === 'violated');
  return run.events[verdict?.witness.at(-1) ?? -1] ?? null;
}

/** The one that comes first; null where neither came. */
export function earlierOf(one: TraceEvent | null, other: TraceEvent | null): TraceEvent | null {
  return (one?.index ?? Infinity) < (other?.index ?? Infinity) ? one : other;
}
