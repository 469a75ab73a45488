/**
 * Claims that hold because nothing put them to the test. A verdict counts a claim's premises, but
 * a user's claim about states has none: it is true in a run that does nothing.
 */
import { formatList } from '../../sim-core/base/format.ts';
import { formatTime } from '../../sim-core/base/time.ts';
import { findIdleSubjects } from '../../sim-core/run/live/accidents.ts';
import type { Intervention } from '../../sim-core/spec/spec.ts';
import type { TestRun } from './test-run.ts';

/** The claims that some end of the run has exercised. */
const exercised = new WeakMap<TestRun, Set<string>>();

/**
 * Says why a claim is not exercised even if the run goes on to its end, or returns null.
 * @param isSoFar true in what may be a loop, which must not copy the run each time
 */
export function findIdleClaim(run: TestRun, claim: string, isSoFar: boolean): string | null {
  const { vacuity } = run.getVerdict(claim);
  if (vacuity !== undefined) return vacuity;
  if (run.getSpec().code === undefined) return null;
  const known = exercised.get(run) ?? new Set();
  exercised.set(run, known);
  const isBusy = run.readLog().activeLanes.size === run.prepared.cluster.nodes.length;
  if (isBusy || (isSoFar && known.has(claim))) return null;
  const ended = run.previewEnd().record();
  const idle = findIdleSubjects(run.prepared.cluster, ended, [claim]).get(claim);
  if (idle)
    return `Nothing happens at ${formatList(idle)}: no input is handled, and no state changes.`;
  known.add(claim);
  return null;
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
