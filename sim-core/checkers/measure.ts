/**
 * A measure: a number of one run, for lessons about what something costs. Where a claim says
 * whether a run was right, a measure says what it cost: messages sent, time until the last one
 * knew, work done twice.
 */
import { count } from '../base/numbers-in-words.ts';
import { timeWords } from '../base/time.ts';
import type { TraceEvent } from '../trace/event.ts';

export interface MeasureWords {
  /** Short, with hyphens: `messages-sent`. */
  readonly name: string;
  /** What is measured, as it would head a column: "Until the last one knew". */
  readonly title: string;
  /** `µs` for a length of time; else what is counted, in the singular: `message`. */
  readonly unit: string;
  /** What null means: "for ever". Left out: there was nothing to measure. */
  readonly otherwise?: string;
}

export interface Measure extends MeasureWords {
  /** A fresh gauge, for one run. */
  gauge(): Gauge;
}

interface Gauge {
  see(event: TraceEvent): void;
  /** Asked once, when the run is over. Null where there was nothing to measure. */
  value(): number | null;
}

/** What a measure came to in one run. */
export interface Measured extends MeasureWords {
  readonly value: number | null;
}

/** Measures a run by several measures at once: show it every event, then ask. */
export function gaugeAll(measures: readonly Measure[]) {
  const gauges = measures.map(({ gauge, ...words }) => ({ words, gauge: gauge() }));
  return {
    see(event: TraceEvent): void {
      for (const { gauge } of gauges) gauge.see(event);
    },
    measured: (): readonly Measured[] =>
      gauges.map(({ words, gauge }) => ({ ...words, value: gauge.value() })),
  };
}

/** "12.4 ms", "45 messages", "nothing to measure". */
export function measuredWords({
  value,
  unit,
  otherwise = 'nothing to measure',
}: Pick<Measured, 'value' | 'unit' | 'otherwise'>): string {
  if (value === null) return otherwise;
  return unit === 'µs' ? timeWords(value) : count(value, unit);
}

/** For a variant in which it would compare what cannot be compared. @param why in two words */
export function leftOut(measure: Measure, why: string): Measure {
  return { ...measure, otherwise: why, gauge: () => ({ see: () => undefined, value: () => null }) };
}

/** How many events there were of those that are meant. */
export function howMany(words: MeasureWords, isMeant: (event: TraceEvent) => boolean): Measure {
  return {
    ...words,
    gauge() {
      let times = 0;
      return {
        see(event) {
          if (isMeant(event)) times++;
        },
        value: () => times,
      };
    },
  };
}

/** From the first event that begins it to the last one that ends it, in microseconds. */
export function howLong(
  words: Omit<MeasureWords, 'unit'>,
  begins: (event: TraceEvent) => boolean,
  ends: (event: TraceEvent) => boolean,
): Measure {
  return {
    ...words,
    unit: 'µs',
    gauge() {
      let [first, last] = [-1, -1];
      return {
        see(event) {
          if (first < 0 && begins(event)) first = event.at;
          if (first >= 0 && ends(event)) last = event.at;
        },
        value: () => (last < 0 ? null : last - first),
      };
    },
  };
}

/** The longest that a client waited for one of the operations that are meant, in microseconds. */
export function longestWait(
  words: Omit<MeasureWords, 'unit'>,
  isMeant: (event: TraceEvent) => boolean,
): Measure {
  return {
    ...words,
    unit: 'µs',
    gauge() {
      const begun = new Map<string, number>();
      let longest: number | null = null;
      return {
        see(event) {
          if (!isMeant(event)) return;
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
