/** Trials: repetitions of a run with other edits, which show what a violation needs. */
import { getItem } from '../../base/checked.ts';
import { seconds, type Micros } from '../../base/time.ts';
import type { Verdict } from '../../checkers/claims/claim.ts';
import { identifyViolation, type ViolationKeys } from '../../checkers/claims/same-violation.ts';
import { isBound } from '../../kernel/run-world.ts';
import { standardStepper } from '../../kernel/parts/stepper.ts';
import { buildGuide } from '../../lesson/build-guide.ts';
import { isLiveId } from '../../lesson/live.ts';
import type { Tolerance } from '../../lesson/tolerance.ts';
import type { Fault, Intervention } from '../../spec/spec.ts';
import type { Trace } from '../../trace/trace.ts';
import { nameEditedMessage, nameEditedTimer } from '../../trace/words/messages.ts';
import { openGuidedTrace } from '../steps/describe-steps.ts';
import { findLatestEnd } from '../early-end.ts';
import type { PreparedRun } from '../prepare.ts';
import { runCluster, type RunResult } from '../run.ts';
import { findBreaches, type Breach } from './breaches.ts';
import { listUserFaults, observeRun, recordFaults, type UserFault } from './user-faults.ts';

export type Edits = readonly Intervention[];

interface Violation extends ViolationKeys {
  /** The time of the last event of the witness. */
  readonly at: Micros;
  readonly breaches: readonly Breach[];
}

export type Replayer = (edits: Edits) => {
  /** By claim. */
  readonly violations: ReadonlyMap<string, Violation>;
  readonly faults: readonly UserFault[];
};

/** The trials of a run that never ends are cut off here. */
const ENDLESS_EVENTS = 100_000;

export function createReplayer(
  { scenario, cluster, spec }: PreparedRun,
  { ended }: RunResult,
  tolerance: Tolerance,
): Replayer {
  const bounds = { ...(ended === 'events' && { events: ENDLESS_EVENTS }), ...cluster.bounds };
  const options = { stepper: standardStepper(), skipFingerprint: true };
  // A live lesson is finished as soon as it rests. Without a fault, it may have more work to do.
  const hasRested = ended === 'quiet' && !spec.open && !isLiveId(spec.scenario);
  const later = hasRested &&
    spec.ends !== undefined && { ends: spec.ends + (cluster.ends ?? RECOVERY) };
  const known = new Map<string, ReturnType<Replayer>>();
  let trace: Trace | undefined;
  const getTrace = (): Trace => {
    const record = () =>
      runCluster({ ...cluster, bounds, claims: [] }, spec, { ...options, record: true });
    return (trace ??= openGuidedTrace(scenario, record()));
  };
  const simulate: Replayer = (interventions) => {
    const recorder = recordFaults({
      nameMessage: (message) => nameEditedMessage(getTrace(), message),
      nameTimer: (timer) => nameEditedTimer(timer, buildGuide(scenario).words),
    });
    const edited = { ...spec, ...later, interventions };
    const result = runCluster({ ...cluster, bounds }, edited, { ...options, recorder });
    const faults = listUserFaults(result, recorder);
    const run = observeRun(result, recorder);
    const { events } = run;
    const list = { length: events.length, event: (index: number) => getItem(events, index) };
    const examine = (verdict: Verdict): Violation => ({
      ...identifyViolation(verdict, list),
      at: events[verdict.witness.at(-1) ?? -1]?.at ?? Infinity,
      breaches: findBreaches(tolerance, verdict.claim, faults, { ...run, violation: verdict }),
    });
    const violations = new Map(listViolations(result).map((one) => [one.claim, examine(one)]));
    return { violations, faults };
  };
  return (edits) => {
    const key = JSON.stringify(edits);
    const replayed = known.get(key) ?? simulate(edits);
    known.set(key, replayed);
    return replayed;
  };
}

export function listViolations({ verdicts }: RunResult): Verdict[] {
  return verdicts.filter((one) => one.outcome === 'violated' && !one.lasso);
}

/**
 * True if the claim recovers in a longer run whose network and disks return to normal. Otherwise
 * something was lost, which slowness alone does not excuse. A run that was cut off is still trying.
 */
export function canRecover(
  { cluster, spec }: PreparedRun,
  { ends: at, ended }: RunResult,
  claim: string,
  edits: Edits,
): boolean {
  if (isBound(ended)) return true;
  const range = { low: 0, high: 0 };
  const repairs: Fault[] = [
    { type: 'weather', rules: [] },
    ...cluster.nodes.map(({ name }): Fault => ({ type: 'slowSync', node: name, range })),
  ];
  const added = repairs.map((fault): Intervention => ({ do: 'fault', at, fault }));
  const longer = { ...spec, interventions: [...edits, ...added], ends: at + RECOVERY };
  const claims = cluster.claims.filter(({ name }) => name === claim);
  const { verdicts } = runCluster({ ...cluster, claims }, longer, { skipFingerprint: true });
  return verdicts[0]?.outcome !== 'violated';
}

/** Returns the run with a later end, by which every edit is over. Null if it has no planned end. */
export function extendRun(prepared: PreparedRun, { ends, ended }: RunResult): PreparedRun | null {
  const { spec } = prepared;
  if (ended !== 'planned' || spec.open) return null;
  const calm = Math.max(ends, ...spec.interventions.map((edit) => findLatestEnd(edit, ends)));
  return { ...prepared, spec: { ...spec, ends: calm + Math.min(5 * ends, RECOVERY) } };
}

/** The run continues further by itself if this ends it too soon (`early-end.ts`). */
const RECOVERY = seconds(10);
