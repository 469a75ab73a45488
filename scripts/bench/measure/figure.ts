/** Benchmark figures: numbers by name. The name includes the unit. */
import { writeSync } from 'node:fs';

export type Figures = Readonly<Record<string, number>>;

/** Returns the value that the given fraction of all values does not exceed. */
export function percentile(values: readonly number[], fraction: number): number {
  const sorted = values.toSorted((a, b) => a - b);
  return sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * fraction))] ?? Number.NaN;
}

export function median(values: readonly number[]): number {
  return percentile(values, 0.5);
}

/** Rounds to three significant digits. The rest is noise, except in a count, which stays exact. */
export function roundFigure(value: number): number {
  return Number.isInteger(value) ? value : Number(value.toPrecision(3));
}

/** Sends figures from a benchmark program to `runProgram`, as one line of JSON. */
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
