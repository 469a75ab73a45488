/**
 * Diagnosis of a fixed or correct variant that violates a claim. An edit is blamed only if the
 * violation needs it, so a harmless edit outside the fault model cannot excuse a bug.
 */
import { formatRoundedTime } from '../../base/time.ts';
import type { Verdict } from '../../checkers/claims/claim.ts';
import type { ViolationKeys } from '../../checkers/claims/same-violation.ts';
import { OURS, type Assumption } from '../../lesson/fault-model.ts';
import { isLiveSpec } from '../../lesson/live.ts';
import { findTolerance, RUN_IS_BOUNDED, type Tolerance } from '../../lesson/tolerance.ts';
import { restart } from '../../network/faults.ts';
import type { Intervention } from '../../spec/spec.ts';
import { listEffectiveEdits } from '../early-end.ts';
import type { PreparedRun } from '../prepare.ts';
import type { RunResult } from '../run.ts';
import { FAULTS_END, isOutage, type Breach } from './breaches.ts';
import { describeBreach, describeNoBreach, type Finding } from './findings.ts';
import {
  canRecover,
  createReplayer,
  extendRun,
  listViolations,
  type Edits,
  type Replayer,
} from './trials.ts';
import { isStillActive, type UserFault } from './user-faults.ts';

export interface Diagnosis extends Finding {
  /** The violated claims that have this cause. */
  readonly claims: readonly string[];
}

/** A breach, and the edits that are left once those that the violation does not need are gone. */
type Cause = Breach & { readonly edits: Edits };

/** Each trial is a run. Beyond this number, the remaining edits are blamed untested. */
const MAX_TRIALS = 12;
/** The events of all trials for one claim of a live run. */
const LIVE_EVENTS = 100_000;

/** Returns nothing if the variant has no fault model, or if all of its guarantees hold. */
export function diagnose(prepared: PreparedRun, result: RunResult): Diagnosis[] {
  const tolerance = findTolerance(prepared.scenario, prepared.spec.variant);
  if (tolerance === null) return [];
  const guaranteed = [...Object.values(tolerance.claims).flat(), RUN_IS_BOUNDED];
  const replay = createReplayer(prepared, result, tolerance);
  // An edit beyond the limit of simulated time would keep every trial going until that limit.
  const reached = listEffectiveEdits(result).filter((edit) => {
    return result.ended !== 'time' || !('at' in edit) || edit.at <= result.ends;
  });
  const bySentence = new Map<string, Diagnosis>();
  for (const verdict of listViolations(result).filter(({ claim }) => guaranteed.includes(claim))) {
    if (result.ended === 'time' && !replay(reached).violations.has(verdict.claim)) continue;
    const causes = isLiveSpec(prepared.spec)
      ? findLiveCauses(tolerance, verdict, result, replay)
      : findCauses(tolerance, verdict, reached, { replay, maxTrials: MAX_TRIALS });
    const [breach, ...others] = confirmSlowness(
      causes.length > 0 ? causes : findUnfinishedFaults(tolerance, verdict, prepared, result),
      (edits) => canRecover(prepared, result, verdict.claim, edits),
    );
    const finding = breach ? describeBreach(breach, others) : describeNoBreach(prepared);
    if (finding === null) continue;
    const earlier = bySentence.get(finding.sentence);
    const claims = [...(earlier?.claims ?? []), verdict.claim];
    bySentence.set(finding.sentence, { ...finding, ...earlier, claims });
  }
  return [...bySentence.values()];
}

/** Lists the breaches that the violation needs, the most likely cause first. */
function findCauses(
  tolerance: Tolerance,
  verdict: Verdict,
  all: Edits,
  { replay, maxTrials }: { readonly replay: Replayer; readonly maxTrials: number },
): Cause[] {
  const { claim } = verdict;
  const findViolation = (edits: Edits) => replay(edits).violations.get(claim);
  const listBreaches = (edits: Edits) => findViolation(edits)?.breaches ?? [];
  const blamed = listBreaches(all).flatMap(({ faults }) => faults.map(({ edit }) => edit));
  const suspects = [...new Set(blamed)].filter((edit) => edit.do !== 'steps').slice(0, maxTrials);
  const reductions = [
    ...suspects.map((suspect) => (edits: Edits) => edits.filter((edit) => edit !== suspect)),
    (edits: Edits) => edits.map(keepDisk),
  ];
  const reduce = (from: Edits, isEnough: (edits: Edits) => boolean) =>
    reductions.reduce(
      (edits, shorten) => (isEnough(shorten(edits)) ? shorten(edits) : edits),
      from,
    );
  const isViolated = (edits: Edits) => findViolation(edits) !== undefined;
  if (listBreaches(reduce(all, isViolated)).length === 0) return [];
  // The evidence must come from the user's run, not from a trial.
  const listConfirmed = (edits: Edits): Breach[] =>
    listBreaches(edits).flatMap(({ assumption, faults }) => {
      const actual = listBreaches(all).find((one) => one.assumption === assumption);
      return actual ? { ...actual, faults } : [];
    });
  const hasOtherCause = (edits: Edits): boolean =>
    listConfirmed(edits).length < listBreaches(edits).length &&
    listConfirmed(edits).every(isSlowness);
  const keeps = (key: keyof ViolationKeys) => (edits: Edits) =>
    isViolated(edits) &&
    findViolation(edits)?.[key] === findViolation(all)?.[key] &&
    !hasOtherCause(edits) &&
    !hasLostRepair(replay(edits).faults, replay(all).faults);
  // Fewer edits may violate the claim in another way, which would not explain this run. The edits
  // without any effect on the violation go first, so that none can stand in for the real cause.
  const fewest = reduce(reduce(all, keeps('exact')), keeps('similar'));
  const guarantee = tolerance.claims.safety.includes(claim) ? 'safety' : 'progress';
  const rank = ({ assumption, faults }: Breach) =>
    // Every list of steps ignores time, so a fault of a node or a link says more.
    4 * Number(faults.some((one) => one.node ?? one.links)) +
    2 * Number(assumption.claims !== undefined) +
    (assumption === FAULTS_END ? 0 : Number(assumption.neededFor === guarantee));
  return omitCrashRules(listConfirmed(fewest))
    .toSorted((a, b) => rank(b) - rank(a))
    .map((breach) => ({ ...breach, edits: fewest }));
}

/**
 * A live run may have hundreds of actions, and each trial repeats all of it. Only the actions
 * before the violation are suspects, and the latest are named first.
 */
function findLiveCauses(
  tolerance: Tolerance,
  verdict: Verdict,
  run: RunResult,
  replay: Replayer,
): Cause[] {
  const all = listEffectiveEdits(run);
  const until = replay(all).violations.get(verdict.claim)?.at ?? Infinity;
  const isLater = (edit: Intervention): boolean => 'at' in edit && edit.at > until;
  const isFinal = run.spec.open === true;
  const earlier = isFinal ? all.filter((edit) => !isLater(edit)) : all;
  const maxTrials = Math.min(MAX_TRIALS, Math.floor(LIVE_EVENTS / run.events));
  return findCauses(tolerance, verdict, earlier, { replay, maxTrials }).map((breach) => {
    return { ...breach, faults: breach.faults.toReversed() };
  });
}

const FAULTS_END_IN_TIME: Assumption = {
  sentence: 'Progress assumes that each fault ends before the run does.',
  source: OURS,
  neededFor: 'progress',
  faults: [...FAULTS_END.faults, 'restart'],
  lesson: FAULTS_END.lesson,
};

/**
 * A lesson may end during a fault. That explains a stall only if a longer run has an explanation
 * too, because the protocol might otherwise never recover.
 */
function findUnfinishedFaults(
  tolerance: Tolerance,
  verdict: Verdict,
  prepared: PreparedRun,
  result: RunResult,
): Cause[] {
  const longer = extendRun(prepared, result);
  if (!longer || isLiveSpec(prepared.spec) || !tolerance.claims.progress.includes(verdict.claim))
    return [];
  const edits = listEffectiveEdits(result);
  const replay = createReplayer(prepared, result, tolerance);
  const faults = replay(edits).faults.filter((fault) => {
    return fault.lasts !== Infinity && isStillActive(fault, result.ends);
  });
  const trials = { replay: createReplayer(longer, result, tolerance), maxTrials: MAX_TRIALS };
  if (faults.length === 0 || findCauses(tolerance, verdict, edits, trials).length === 0) return [];
  const evidence = `The run ended at ${formatRoundedTime(result.ends)}, during that fault.`;
  return [{ assumption: FAULTS_END_IN_TIME, faults, evidence, edits }];
}

/** A slow or lossy network, or a slow disk, explains only a stall that would end with it. */
function confirmSlowness(
  breaches: readonly Cause[],
  recovers: (edits: Edits) => boolean,
): readonly Breach[] {
  const slow = breaches.find(isSlowness);
  return !slow || recovers(slow.edits) ? breaches : breaches.filter((one) => !isSlowness(one));
}

function isSlowness({ assumption, faults }: Breach): boolean {
  return assumption.isLasting === true && !faults.some(isOutage);
}

/** A lasting pause counts as a crash, but a rule that pauses must end describes it better. */
function omitCrashRules(breaches: readonly Breach[]): Breach[] {
  const hasPauseRule = breaches.some(({ assumption }) => assumption === FAULTS_END);
  return breaches.flatMap((breach) => {
    const { assumption, faults, evidence } = breach;
    const isPause = faults.every(({ kinds }) => kinds.includes('pause'));
    const isAboutNumbers = assumption.isLasting || assumption.upTo !== undefined;
    if (!isPause || isAboutNumbers || assumption.faults.includes('pause')) return breach;
    return hasPauseRule
      ? []
      : { ...breach, evidence: evidence ?? 'A lasting pause acts as a crash.' };
  });
}

/** True if the trial makes a temporary fault permanent, such as by removing a restart. */
function hasLostRepair(trial: readonly UserFault[], original: readonly UserFault[]): boolean {
  const isEndless = ({ lasts }: UserFault): boolean => lasts === Infinity;
  return trial.filter(isEndless).some(({ edit }) => {
    return !original.some((one) => one.edit === edit && isEndless(one));
  });
}

/** Replaces a restart with an empty disk by an ordinary restart. */
function keepDisk(edit: Intervention): Intervention {
  const isRestart = 'fault' in edit && edit.fault.type === 'restart';
  return isRestart && 'node' in edit.fault ? { ...edit, fault: restart(edit.fault.node) } : edit;
}
