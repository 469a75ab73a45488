/**
 * Claims that hold because nothing put them to the test. A verdict counts a claim's premises, but
 * a user's claim about states has none: it is true in a run that does nothing.
 */
import { formatList } from '../../sim-core/base/format.ts';
import { NO_ERRORS } from '../../sim-core/base/no-errors.ts';
import { formatTime } from '../../sim-core/base/time.ts';
import { runCluster } from '../../sim-core/run/run.ts';
import type { Intervention } from '../../sim-core/spec/spec.ts';
import type { TestRun } from './test-run.ts';

/** The claims that some end of the run has exercised. */
const exercised = new WeakMap<TestRun, Set<string>>();

/**
 * Says why a user's claim is not exercised even if the run goes on to its end, or returns null.
 * @param isSoFar true in what may be a loop, which must not copy the run each time
 */
export function findIdleClaim(run: TestRun, claim: string, isSoFar: boolean): string | null {
  if (run.getSpec().code === undefined) return null;
  const known = exercised.get(run) ?? new Set();
  exercised.set(run, known);
  const isBusy = run.readLog().activeLanes.size === run.prepared.cluster.nodes.length;
  if (isBusy || (isSoFar && known.has(claim))) return null;
  const idle = listIdleSubjects(run.previewEnd(), claim);
  if (idle === null) known.add(claim);
  return (
    idle && `Nothing happens at ${formatList(idle)}: no input is handled, and no state changes.`
  );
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

/** Returns the nodes that a claim is about if all of them are idle, or else null. */
function listIdleSubjects(run: TestRun, name: string): readonly string[] | null {
  const { cluster } = run.prepared;
  const { activeLanes, trace, sends } = run.readLog();
  const claim = cluster.claims.find((one) => one.name === name);
  const monitor = claim?.monitor();
  if (name === NO_ERRORS && activeLanes.size === 0) return cluster.nodes.map((one) => one.name);
  if (!claim || !monitor?.listUnchangedSubjects) return null;
  const claims = [{ ...claim, monitor: () => monitor }];
  runCluster({ ...cluster, claims }, run.getSpec(), { skipFingerprint: true });
  const subjects = monitor.listUnchangedSubjects();
  // A test may lose a message just to show that an event needs it.
  const offered = claim.kind === 'never' ? [...sends.values()].flat() : [];
  const lanes = new Set([...activeLanes, ...offered.map((send) => trace.peerLane(send))]);
  const isIdle = trace.nodes.every(
    (node, lane) => !lanes.has(lane) || !subjects?.includes(node.name),
  );
  return isIdle ? subjects : null;
}

function isFault(one: Intervention): boolean {
  return one.do === 'fault' && !['heal', 'restart', 'resume'].includes(one.fault.type);
}
