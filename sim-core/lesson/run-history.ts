/**
 * Run history for lesson questions: all events in order, with queries to find those of interest.
 */
import { getFields } from '../base/text/fields.ts';
import { formatMargin } from '../base/time.ts';
import type { Verdict } from '../checkers/claims/claim.ts';
import type { Measurement } from '../checkers/claims/measure.ts';
import { matchesFields, createMatcher, type Pattern } from '../kernel/events/pattern.ts';
import type { Recorder } from '../kernel/events/recorder.ts';
import type { SystemView, TraceEvent } from '../trace/event.ts';
import type { Parameters } from './scenario.ts';

export interface RunHistory {
  readonly variant: string;
  /** All numeric parameters of the lesson, with defaults filled in. */
  readonly parameters: Parameters;
  readonly events: readonly TraceEvent[];
  /** Empty while the run is in progress. */
  readonly verdicts: readonly Verdict[];
  readonly measured: readonly Measurement[];
  /** The nodes and messages when the run has ended. */
  readonly system?: SystemView | undefined;
  /** Returns the event that matches the pattern, including `nth` and `after`, or null. */
  first(pattern: Pattern): TraceEvent | null;
  /** Returns all matching events in order, ignoring `nth`. */
  all(pattern: Pattern): readonly TraceEvent[];
  last(pattern: Pattern): TraceEvent | null;
  /** Returns the prefix of the run before this event. */
  before(event: TraceEvent): RunHistory;
}

/** Longer runs get no question. */
const MAX_EVENTS = 50_000;

/** The data of a run other than its events. */
type RunSummary = Pick<RunHistory, 'variant' | 'parameters' | 'verdicts' | 'measured'>;

export interface HistoryRecorder extends Recorder {
  /** Call this after the run ends. Returns null if the run was too long. */
  played(summary: RunSummary): RunHistory | null;
}

export function recordRunHistory(): HistoryRecorder {
  const events: TraceEvent[] = [];
  const entered = new Map<number, readonly string[]>();
  let isLong = false;
  let system: SystemView | undefined;
  return {
    changed: (_, view) => void (system = view),
    event(event, states) {
      if (events.length === MAX_EVENTS) isLong = true;
      if (isLong) return;
      events.push(event);
      if (states && states.length > 0) entered.set(event.index, states);
    },
    played: (summary) =>
      isLong ? null : createRunHistory({ ...summary, system }, events, entered),
  };
}

type EnteredStates = ReadonlyMap<number, readonly string[]>;

function createRunHistory(
  summary: RunSummary & Pick<RunHistory, 'system'>,
  events: readonly TraceEvent[],
  entered: EnteredStates,
): RunHistory {
  const all = (pattern: Pattern): readonly TraceEvent[] => {
    const earlier = pattern.after ? first(pattern.after) : null;
    if (pattern.after && !earlier) return [];
    const from = earlier ? earlier.index : -1;
    const { kind } = pattern;
    return events.filter((event) => {
      if (event.kind !== kind || event.index <= from) return false;
      return matchesFields(pattern, event, getEntered(event));
    });
  };
  const first = (pattern: Pattern): TraceEvent | null => {
    const watch = createMatcher(pattern);
    return events.find((event) => watch(event, getEntered(event))) ?? null;
  };
  const getEntered = ({ kind, index }: TraceEvent) =>
    kind === 'step' ? entered.get(index) : undefined;
  return {
    ...summary,
    events,
    first,
    all,
    last: (pattern) => all(pattern).at(-1) ?? null,
    before: ({ index }) => {
      const soFar = { ...summary, verdicts: [], measured: [], system: undefined };
      return createRunHistory(soFar, events.slice(0, index), entered);
    },
  };
}

/**
 * Returns a field of an event's data or of its operation's arguments as text, such as `roadster`.
 * Returns '' if there is no such field.
 */
export function getField(event: TraceEvent | null, field: string): string {
  const data = getFields(event?.data ?? null);
  const value = data[field] ?? getFields(data['args'] ?? null)[field] ?? null;
  return value === null ? '' : typeof value === 'object' ? JSON.stringify(value) : String(value);
}

/**
 * Formats the time between two events: "1.6 ms", "12.4 s" from ten seconds on, and one significant
 * digit below 0.1 ms ("0.04 ms"). The result can always precede "before", "after" or "later", even
 * for simultaneous events.
 */
export function formatGap(from: TraceEvent | null, until: TraceEvent | null): string {
  return formatMargin(Math.abs((until?.at ?? 0) - (from?.at ?? 0)));
}

/** Describes one event relative to another: "1.6 ms before", "at the same moment, just before". */
export function beforeOrAfter(event: TraceEvent | null, other: TraceEvent | null): string {
  const side = (event?.index ?? 0) < (other?.index ?? 0) ? 'before' : 'after';
  return event?.at === other?.at
    ? `at the same moment, just ${side}`
    : `${formatGap(event, other)} ${side}`;
}

/** Returns the signed time between two events in microseconds, or null if either is missing. */
export function timeFrom(from: TraceEvent | null, until: TraceEvent | null): number | null {
  return from && until ? until.at - from.at : null;
}

/** Returns the event at which a claim's violation is detected, or null if there is none. */
export function findViolation(run: RunHistory, claim: string): TraceEvent | null {
  const verdict = run.verdicts.find((one) => one.claim === claim && one.outcome === 'violated');
  return run.events[verdict?.witness.at(-1) ?? -1] ?? null;
}

/** Returns the earlier event, or null if both are missing. */
export function pickEarlier(one: TraceEvent | null, other: TraceEvent | null): TraceEvent | null {
  return (one?.index ?? Infinity) < (other?.index ?? Infinity) ? one : other;
}
