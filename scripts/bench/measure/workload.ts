/**
 * Workload sizes. With `--tiny`, every benchmark runs the same code on a small input, which tests
 * the benchmark itself. The setting is in the environment, so processes and threads inherit it.
 */
const VARIABLE = 'LIGHTCONE_TINY_BENCH';

export function enableTinyWorkloads(): void {
  process.env[VARIABLE] = '1';
}

export function pickSize<T>(full: T, tiny: T): T {
  return VARIABLE in process.env ? tiny : full;
}

/** Returns all cases, or only the first for a tiny workload. */
export function pickCases<T>(cases: readonly T[]): readonly T[] {
  return pickSize(cases, cases.slice(0, 1));
}
