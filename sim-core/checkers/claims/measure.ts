/**
 * Measures, for lessons about cost. A claim says whether a run was correct, and a measure gives a
 * number for it: messages sent, time until the last node was notified, or duplicated work.
 */
import { count } from '../../base/text/format.ts';
import { formatTime } from '../../base/time.ts';
import type { EventKinds, Recorder, RecorderNeeds, TraceEvent } from '../../trace/event.ts';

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
  /** Called once, at the end of the run. Returns null if there was nothing to measure. */
  value(): number | null;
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
    measured: (): readonly Measurement[] =>
      gauges.map(({ words, gauge }) => ({ ...words, value: gauge.value() })),
  };
}

/** Formats a measurement: "12.4 ms", "45 messages", "nothing to measure". */
export function formatMeasurement({
  value,
  unit,
  otherwise = 'nothing to measure',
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
 * Measures from the first `begins` event to the last `ends` event, in microseconds.
 * @param eventKinds the events that the two predicates can match
 */
export function timeBetween(
  info: Omit<MeasureInfo, 'unit'>,
  begins: (event: TraceEvent) => boolean,
  ends: (event: TraceEvent) => boolean,
  eventKinds?: EventKinds,
): Measure {
  return {
    ...info,
    unit: 'µs',
    gauge() {
      let first = -1;
      let last = -1;
      return {
        eventKinds,
        see(event) {
          if (first < 0 && begins(event)) first = event.at;
          if (first >= 0 && ends(event)) last = event.at;
        },
        value: () => (last < 0 ? null : last - first),
      };
    },
  };
}

/** Measures the longest latency of the matching operations, in microseconds. */
export function longestWait(
  info: Omit<MeasureInfo, 'unit'>,
  matches: (event: TraceEvent) => boolean,
): Measure {
  return {
    ...info,
    unit: 'µs',
    gauge() {
      const begun = new Map<string, number>();
      let longest: number | null = null;
      return {
        eventKinds: ['begin', 'end'],
        see(event) {
          if (!matches(event)) return;
          const operation = `${event.node}#${event.n}`;
          if (event.kind === 'begin') begun.set(operation, event.at);
          const since = event.kind === 'end' ? begun.get(operation) : undefined;
          if (since !== undefined) longest = Math.max(longest ?? 0, event.at - since);
        },
        value: () => longest,
      };
    },
  };
}
