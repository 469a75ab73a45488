/** Figures of a bench: by name, the number, and the unit in which it is read. */
import { writeSync } from 'node:fs';

export type Figures = Readonly<Record<string, number>>;

/** The value that a share of all values does not exceed. */
export function percentile(values: readonly number[], share: number): number {
  const sorted = values.toSorted((a, b) => a - b);
  return sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * share))] ?? Number.NaN;
}

export function median(values: readonly number[]): number {
  return percentile(values, 0.5);
}

/** Three digits that say something; the rest is noise. */
export function rounded(value: number): number {
  return Number(value.toPrecision(3));
}

/** Sends figures from a programme to `runProgramme`, as one line of JSON. */
export function printFigures(figures: Figures): void {
  writeSync(1, `${JSON.stringify(figures)}\n`);
}

/** Counts CPU seconds of all threads, including those that compile and collect garbage. */
export function cpuStopwatch(): () => number {
  const started = process.cpuUsage();
  return () => {
    const { user, system } = process.cpuUsage(started);
    return (user + system) / 1e6;
  };
}
