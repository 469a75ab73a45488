/** Small histories for the tests of workloads, and their comparison with a reference. */
import * as fc from 'fast-check';
import { expect } from 'vitest';
import type { Json } from '../../../base/json.ts';
import type { Workload, WorkloadOperation, WorkloadResult } from '../workload.ts';

export interface Call extends Partial<WorkloadOperation> {
  readonly name: string;
  /** The number of later calls that begin before this one ends. */
  readonly overlaps?: number;
}

export const FINAL = { details: { 'final?': true } };
export const FAILED = { outcome: 'fail' } as const;
export const UNKNOWN = { outcome: 'info' } as const;

/** Call number `n` begins after `n` seconds. Without overlaps, it takes at most a millisecond. */
export function buildHistory(calls: readonly Call[]): WorkloadOperation[] {
  return calls.map(({ overlaps = 0, lane = 'p0', outcome = 'ok', value = null, ...call }, n) => {
    const begun = 1000 * n;
    const ended = 1000 * (n + overlaps) + 1 + (n % 999);
    const times = { begun, ended, begunAt: 1000 * begun, endedAt: 1e6 * (n + overlaps) + 1000 };
    const result = { outcome, value: outcome === 'ok' ? value : null };
    return { lane, process: lane, input: null, details: {}, ...times, ...result, ...call };
  });
}

/** Checks the calls, and that the result is well formed. */
export function check(workload: Workload, calls: readonly Call[], initial?: Json): WorkloadResult {
  const history = buildHistory(calls);
  const result = workload.check(history, { initial });
  const isWellFormed =
    history.every((operation) => workload.fits(operation)) &&
    (result.outcome === 'violated') === result.findings.length > 0 &&
    result.findings.every(
      ({ culprit, witness }) => witness.includes(culprit) && witness.length < 4,
    );
  if (!isWellFormed) expect.fail(JSON.stringify({ calls, result }));
  return result;
}

export function listTypes({ findings }: WorkloadResult): string[] {
  return findings.map(({ type }) => type);
}

/** A lane, an outcome and a duration. */
const anyCircumstances: fc.Arbitrary<Omit<Call, 'name'>> = fc.record({
  lane: fc.constantFrom('p0', 'p1'),
  outcome: fc.constantFrom('ok', 'ok', 'ok', 'ok', 'info', 'fail'),
  overlaps: fc.constantFrom(0, 0, 0, 1, 3),
});

export function anyCall(call: fc.Arbitrary<Call>): fc.Arbitrary<Call> {
  return fc
    .tuple(anyCircumstances, call)
    .map(([circumstances, one]) => ({ ...circumstances, ...one }));
}

const RUNS = 500;

/** Compares a workload with a reference, and requires each verdict in a tenth of the cases. */
export async function compareVerdicts(
  workload: Workload,
  anyCalls: fc.Arbitrary<readonly Call[]>,
  isCorrect: (history: readonly WorkloadOperation[]) => boolean,
  initial?: Json,
): Promise<void> {
  let violated = 0;
  const agrees = (calls: readonly Call[]): boolean => {
    const isViolated = check(workload, calls, initial).outcome === 'violated';
    if (isViolated) violated++;
    return isViolated !== isCorrect(buildHistory(calls));
  };
  await fc.assert(fc.property(anyCalls, agrees), { numRuns: RUNS });
  expect(Math.min(violated, RUNS - violated)).toBeGreaterThan(RUNS / 10);
}

export function listSubsets<Item>(items: readonly Item[]): Item[][] {
  return items.reduce<Item[][]>((all, item) => all.flatMap((set) => [set, [...set, item]]), [[]]);
}

/** Returns the operations with this name, and with one of these outcomes. */
export function select(
  history: readonly WorkloadOperation[],
  name: string,
  ...outcomes: readonly string[]
): WorkloadOperation[] {
  return history.filter((one) => one.name === name && outcomes.includes(one.outcome));
}
