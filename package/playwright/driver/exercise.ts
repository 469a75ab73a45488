/**
 * Claims that hold because nothing put them to the test. A verdict counts a claim's premises, but
 * a user's claim about states has none: it is true in a run that does nothing.
 */
import { formatTime } from '../../../sim-core/base/time.ts';
import { isExercised } from '../../../sim-core/checkers/claims/claim.ts';
import { findIdleClaims } from '../../../sim-core/run/live/idle-claims.ts';
import type { Intervention } from '../../../sim-core/spec/spec.ts';
import type { TestRun } from './test-run.ts';

/** The claims that some end of the run has exercised. */
const exercised = new WeakMap<TestRun, Set<string>>();

/**
 * Says why the first claim is not exercised even if the run goes on to its end. Returns null if any
 * of the claims is exercised.
 * @param isSoFar true in what may be a loop, which must not copy the run each time
 */
export function findIdleClaim(
  run: TestRun,
  claims: readonly string[],
  isSoFar: boolean,
): string | null {
  const reasons = claims.map((claim) => {
    const verdict = run.getVerdict(claim);
    return isExercised(verdict) ? verdict.vacuity : verdict.sentence;
  });
  const open = claims.filter((_, index) => reasons[index] === undefined);
  if (open.length === 0) return reasons[0] ?? null;
  const known = exercised.get(run) ?? new Set();
  exercised.set(run, known);
  if (run.getSpec().code === undefined || (isSoFar && open.some((one) => known.has(one))))
    return null;
  const idle = findIdleClaims(run.prepared, run.previewEnd().record(), open);
  const busy = open.filter((claim) => !idle.has(claim));
  for (const claim of busy) known.add(claim);
  return busy.length > 0 ? null : (reasons[0] ?? idle.get(open[0] ?? '') ?? null);
}

/** Says which fault came after the end of the run and had no work to disturb, or returns null. */
export function findLateFault(present: TestRun): string | null {
  const timed = present.getSpec().interventions.filter((one) => 'at' in one);
  const asked = timed.findLast((one) => one.do === 'command' || one.do === 'hurry')?.at ?? 0;
  const end = present.endTimes.find((time) => time >= asked) ?? Infinity;
  const fault = timed.find((one) => one.at > end && isFault(one));
  if (!fault) return null;
  const { sends, operations, trace } = present.previewEnd().readLog();
  const times = [...sends.values()].map((indexes) => trace.at(indexes.at(-1) ?? 0));
  if ([...times, operations.at(-1)?.begun ?? 0].some((time) => time >= fault.at)) return null;
  return `A fault came after the run had ended at ${formatTime(end)}, and no work followed.`;
}

function isFault(one: Intervention): boolean {
  return one.do === 'fault' && !['heal', 'restart', 'resume'].includes(one.fault.type);
}
