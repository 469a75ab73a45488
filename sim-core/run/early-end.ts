/**
 * Runs that end too soon after a fault. A lesson's end time suits its own faults, so a user's fault
 * may leave no time to recover. Such a run is continued, to tell a late recovery from a stall.
 */
import { formatRoundedTime, ms, type Micros } from '../base/time.ts';
import { unknown, type Verdict } from '../checkers/claims/claim.ts';
import { isJudgedAtEnd } from '../checkers/claims/memory.ts';
import { isBound } from '../kernel/run-world.ts';
import type { EndReason } from '../kernel/world/world.ts';
import { isLiveId } from '../lesson/live.ts';
import type { Cluster } from '../lesson/scenario.ts';
import type { Intervention, RunSpec } from '../spec/spec.ts';
import { getDescriptor, getFaultDuration } from '../trace/faults/descriptors.ts';

interface EndedRun {
  readonly spec: RunSpec;
  readonly verdicts: readonly Verdict[];
  readonly notApplied: readonly Intervention[];
  readonly events: number;
  readonly ended: EndReason;
  readonly ends: Micros;
}

/** The time to recover, in multiples of the cluster's length. The second is for long backoffs. */
const RECOVERY_FACTORS = [1, 5];
const MIN_RECOVERY = ms(500);
/** A trial may have this many events, or twice as many as the run. */
const MAX_EVENTS = 200_000;

/**
 * Changes a violation to unknown if the claim holds both without the edits and in a longer run.
 * @param cluster with its own end, which the spec may replace
 * @param judge returns another run, without this correction
 */
export function excuseEarlyEnd(
  run: EndedRun,
  cluster: Cluster,
  judge: (cluster: Cluster, spec: RunSpec) => EndedRun,
): readonly Verdict[] {
  const { verdicts, spec } = run;
  const ends = spec.ends ?? cluster.ends;
  const edits = listEffectiveEdits(run);
  const hasSteps = spec.interventions.some((one) => one.do === 'steps');
  if (ends === undefined || edits.length === 0 || hasSteps) return verdicts;
  let claims = cluster.claims.filter((claim, index) => {
    return isJudgedAtEnd(claim) && !claim.allowsRecovery && verdicts[index]?.outcome === 'violated';
  });
  const listHolding = (changes: Partial<Cluster>, interventions: readonly Intervention[]) => {
    if (claims.length === 0) return [];
    const trial = judge({ ...cluster, claims, ends, ...changes }, { ...spec, interventions });
    // A trial that was cut off may not even have reached the edits.
    if (isBound(trial.ended) && interventions.length > 0 && trial.ends < ends) return [];
    return claims.filter((_, index) => trial.verdicts[index]?.outcome === 'holds');
  };
  // A live cluster is healthy without edits. Its runs can be long, so it gets only one trial.
  const isLive = isLiveId(spec.scenario);
  if (!isLive) claims = listHolding({}, []);
  const calm = Math.max(ends, ...edits.map((edit) => findLatestEnd(edit, ends)));
  const bounds = { events: Math.max(MAX_EVENTS, 2 * run.events), ...cluster.bounds };
  const length = Math.max(Math.min(ends, cluster.ends ?? ends), MIN_RECOVERY);
  const holdsAt = new Map<string, Micros>();
  for (const factor of RECOVERY_FACTORS.slice(isLive ? -1 : 0)) {
    const until = calm + factor * length;
    for (const { name } of listHolding({ ends: until, bounds }, edits)) holdsAt.set(name, until);
    claims = claims.filter(({ name }) => !holdsAt.has(name));
  }
  return verdicts.map((verdict) => {
    const { claim, kind } = verdict;
    const until = holdsAt.get(claim);
    if (until === undefined) return verdict;
    const sentence =
      `The run ended at ${formatRoundedTime(ends)}, too soon after a fault to decide. ` +
      `The claim holds if the run continues until ${formatRoundedTime(until)}.`;
    return { claim, kind, ...unknown(sentence), code: 'ended-early' };
  });
}

/** Leaves out the faults that a run never reached, because a changed run might reach them. */
export function listEffectiveEdits({
  spec,
  notApplied,
}: Pick<EndedRun, 'spec' | 'notApplied'>): Intervention[] {
  return spec.interventions.filter((edit) => !notApplied.includes(edit) || isRepair(edit));
}

/** A restart or a heal may be due after the end of the run. */
export function listDueFaults({
  spec,
  ends,
}: Pick<EndedRun, 'spec' | 'ends'>): Extract<Intervention, { do: 'fault' }>[] {
  const timed = spec.interventions.filter((one) => one.do === 'fault');
  return timed.filter(({ at }) => at > ends).toSorted((a, b) => a.at - b.at);
}

export function isRepair(edit: Intervention): boolean {
  return 'fault' in edit && !getDescriptor(edit.fault).interrupts;
}

/** Returns a time by which the edit is over, if it starts within the run. */
export function findLatestEnd(edit: Intervention, ends: Micros): Micros {
  if ('until' in edit) return edit.until;
  const lasts = 'fault' in edit ? getFaultDuration(edit.fault) : 0;
  if ('at' in edit) return edit.at + lasts;
  return ends + lasts + ('by' in edit ? edit.by : 'after' in edit ? (edit.after ?? 0) : 0);
}
