/**
 * Measures, for lessons about cost. A claim says whether a run was correct, and a measure gives a
 * number for it: messages sent, time until the last node was notified, or duplicated work.
 */
import { count } from '../../base/text/format.ts';
import { formatTime, type Micros } from '../../base/time.ts';
import {
  isLeftOpen,
  type EventKinds,
  type Recorder,
  type RecorderNeeds,
  type TraceEvent,
} from '../../trace/event.ts';

export const NOTHING_TO_MEASURE = 'nothing to measure';

export interface MeasureInfo {
  /** A short hyphenated id, such as `messages-sent`. */
  readonly name: string;
  /** A column heading, such as "Time until the last node knew". */
  readonly title: string;
  /** `µs` for a duration. Otherwise the counted noun in the singular, such as `message`. */
  readonly unit: string;
  /** Text for a null value, such as "forever". The default is "nothing to measure". */
  readonly otherwise?: string;
}

export interface Measure extends MeasureInfo {
  /** Creates a gauge for one run. */
  gauge(): Gauge;
}

/** A gauge may say which events it needs, as a recorder does. The others must not affect it. */
interface Gauge extends RecorderNeeds {
  see(event: TraceEvent): void;
  /**
   * Called once, at the end of the run. Without a number, it returns null for the measure's
   * `otherwise`, or words that apply to this run.
   */
  value(end: RunEnd): number | string | null;
}

export interface RunEnd {
  readonly at: Micros;
  /** True if nothing was left to happen, so that whatever still waits will wait forever. */
  readonly isAtRest: boolean;
}

/** The value of a measure in one run. */
export interface Measurement extends MeasureInfo {
  readonly value: number | null;
}

/** Creates gauges for several measures. Pass every event to `see`, then call `measured`. */
export function createGauges(measures: readonly Measure[]) {
  const gauges = measures.map(({ gauge, ...info }) => ({ words: info, gauge: gauge() }));
  return {
    see(event: TraceEvent): void {
      for (const { gauge } of gauges) gauge.see(event);
    },
    /** Returns an alternative to `see`: one recorder per gauge, which needs only its events. */
    listRecorders: (): Recorder[] =>
      gauges.map(({ gauge }) => {
        const { eventKinds, ignoresPayloadText } = gauge;
        return { eventKinds, ignoresPayloadText, event: (event) => gauge.see(event) };
      }),
    measured: (end: RunEnd): readonly Measurement[] =>
      gauges.map(({ words, gauge }) => {
        const value = gauge.value(end);
        return typeof value === 'string'
          ? { ...words, value: null, otherwise: value }
          : { ...words, value };
      }),
  };
}

/** Formats a measurement: "12.4 ms", "45 messages", "nothing to measure". */
export function formatMeasurement({
  value,
  unit,
  otherwise = NOTHING_TO_MEASURE,
}: Pick<Measurement, 'value' | 'unit' | 'otherwise'>): string {
  if (value === null) return otherwise;
  return unit === 'µs' ? formatTime(value) : count(value, unit);
}

/** Disables a measure for a variant that is not comparable. @param why a two-word reason */
export function notApplicable(measure: Measure, why: string): Measure {
  return {
    ...measure,
    otherwise: why,
    gauge: () => ({ eventKinds: [], see: () => undefined, value: () => null }),
  };
}

/**
 * Counts the matching events.
 * @param eventKinds the events that the predicate can match
 */
export function eventCount(
  info: MeasureInfo,
  matches: (event: TraceEvent) => boolean,
  eventKinds?: EventKinds,
): Measure {
  return {
    ...info,
    gauge() {
      let times = 0;
      return {
        eventKinds,
        see(event) {
          if (matches(event)) times++;
        },
        value: () => times,
      };
    },
  };
}

/**
 * The value of a duration that has not ended with the run. A run at rest gives the measure's
 * `otherwise`, and any other run only a lower bound.
 */
export function describeUnfinished(soFar: Micros, { isAtRest }: RunEnd): string | null {
  if (isAtRest) return null;
  return soFar > 0 ? `at least ${formatTime(soFar)}` : 'not finished';
}

/**
 * Measures from the first `begins` event until a goal is first reached, in microseconds.
 * @param watchGoal creates a predicate for one run, which gets that event and all later ones
 */
export function timeUntil(
  info: Omit<MeasureInfo, 'unit'>,
  begins: (event: TraceEvent) => boolean,
  watchGoal: () => (event: TraceEvent) => boolean,
): Measure {
  return {
    otherwise: 'forever',
    ...info,
    unit: 'µs',
    gauge() {
      const reachesGoal = watchGoal();
      let since: Micros | null = null;
      let elapsed: Micros | null = null;
      return {
        see(event) {
          if (since === null && begins(event)) since = event.at;
          if (since !== null && elapsed === null && reachesGoal(event)) elapsed = event.at - since;
        },
        value(end) {
          if (since === null) return NOTHING_TO_MEASURE;
          return elapsed ?? describeUnfinished(end.at - since, end);
        },
      };
    },
  };
}

/**
 * Measures the longest wait for one of the matching operations, in microseconds. A wait ends when
 * its caller gets a reply, gives up or crashes.
 * @param startsClock if given, the time before the first such event does not count
 */
export function longestWait(
  info: Omit<MeasureInfo, 'unit'>,
  matches: (event: TraceEvent) => boolean,
  startsClock?: (event: TraceEvent) => boolean,
): Measure {
  return {
    otherwise: 'forever',
    ...info,
    unit: 'µs',
    gauge() {
      const open = new Map<string, Micros>();
      let start: Micros | null = startsClock ? null : 0;
      let longest: Micros | null = null;
      return {
        eventKinds: startsClock ? undefined : ['begin', 'end'],
        see(event) {
          if (start === null && startsClock?.(event)) start = event.at;
          if (event.kind !== 'begin' && event.kind !== 'end') return;
          const operation = `${event.node}#${event.n}`;
          if (event.kind === 'begin' && matches(event)) open.set(operation, event.at);
          const since = event.kind === 'end' ? open.get(operation) : undefined;
          if (since === undefined || isLeftOpen(event)) return;
          open.delete(operation);
          if (start !== null) longest = Math.max(longest ?? 0, event.at - Math.max(since, start));
        },
        value(end) {
          if (start === null || open.size === 0) return longest ?? NOTHING_TO_MEASURE;
          const soFar = end.at - Math.max(Math.min(...open.values()), start);
          const isOutdone = longest !== null && soFar <= longest && !end.isAtRest;
          return isOutdone ? longest : describeUnfinished(soFar, end);
        },
      };
    },
  };
}
