/**
 * The end of a live lesson or protocol. Finish ends it where the ordinary run with the same edits
 * ends, so that both have the same verdicts. Only an action that needs more time moves the end.
 */
import type { Micros } from '../../base/time.ts';
import type { Verdict } from '../../checkers/claims/claim.ts';
import { isBound } from '../../kernel/run-world.ts';
import { isLiveId } from '../../lesson/live.ts';
import type { Cluster } from '../../lesson/scenario.ts';
import { withoutEdits, type RunSpec } from '../../spec/spec.ts';
import { runCluster } from '../run.ts';

/**
 * Returns null if the cluster must settle instead.
 * @param live its `ends` is the present
 */
export function findOrdinaryEnd(cluster: Cluster, live: RunSpec): Micros | null {
  const { ends: now = 0, open: _, ...spec } = live;
  if (isLiveId(spec.scenario)) return null;
  if (cluster.openEnd) {
    const going = { ...cluster, ends: Math.max(now, cluster.ends ?? 0) };
    const { ends, ended } = runCluster(going, spec, { skipFingerprint: true });
    return isBound(ended) ? null : Math.max(now, ends);
  }
  const { ends, ended, verdicts } = runCluster(cluster, spec, { skipFingerprint: true });
  if (ended === 'quiet') return Math.max(now, ends);
  if (ends < now || (ended !== 'planned' && ended !== 'repeats')) return null;
  const actions = spec.interventions.filter((one) => 'at' in one && one.at <= now);
  const unmet = verdicts.filter(({ code }) => code === 'ended-early' || code === 'still-busy');
  if (!actions.some((one) => one.do === 'command' || unmet.length > 0)) return ends;
  return hasMissedOwnDeadline(cluster, spec, unmet) ? ends : null;
}

/** True if a claim is unmet without the edits too. More time would hide the lesson's own bug. */
function hasMissedOwnDeadline(cluster: Cluster, spec: RunSpec, unmet: readonly Verdict[]): boolean {
  // A user's protocol may wait for the commands that meet its claims.
  if (unmet.length === 0 || spec.code !== undefined) return false;
  const { verdicts } = runCluster(cluster, withoutEdits(spec), { skipFingerprint: true });
  return verdicts.some(({ claim, outcome }) => {
    return outcome === 'violated' && unmet.some((one) => one.claim === claim);
  });
}
