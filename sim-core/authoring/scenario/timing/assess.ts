/** Decides whether one timeline fits the declared timing. */
import { getItem } from '../../../base/checked.ts';
import type { Micros } from '../../../base/time.ts';
import type { TimingConflict } from '../../../lesson/timed-run.ts';
import type { Declaration } from '../../program/declaration.ts';
import { findMismatch, findMissingCrash, getCrashRequirements } from './crashes.ts';
import { listCrashes, listMatchings, MAX_MATCHINGS, type Matching } from './crashes.ts';
import { before, WaitRules } from './rules.ts';
import type { Episode, Omission, Reason, Requirements } from './rules.ts';
import type { Moment, Rule, Solver } from './solve.ts';
import type { Timeline, Wait } from './timeline.ts';
import { describeConflict, describeOverrun } from './wording.ts';

export type Assessment =
  | ({ readonly fits: true } & Fit)
  | { readonly fits: false; readonly timing: TimingConflict; readonly overdue?: Overdue };

/** Times that meet all rules, and the moments that are not steps. */
export interface Fit {
  readonly times: readonly Micros[];
  readonly arrivals: ReadonlyMap<Wait, Moment>;
  readonly episodes: readonly Episode[];
  readonly matching: Matching;
}

/** The first omission that does not fit, and times that meet all rules before it. */
export interface Overdue {
  readonly omission: Omission;
  readonly times: readonly Micros[];
}

export interface AssessedClaim {
  readonly declaration: Declaration;
  readonly solver: Solver;
  /** What the claim sees of the order of different nodes' events. */
  readonly reads: 'states' | 'operations' | 'marks';
}

/** Returns null if the timeline has too many possibilities to decide. */
export function assess(timeline: Timeline, claim: AssessedClaim): Assessment | null {
  const crashes = listCrashes(claim.declaration);
  const failures: Extract<Assessment, { fits: false }>[] = [];
  const matchings = listMatchings(crashes, timeline);
  for (const matching of matchings) {
    const mismatch = findMismatch(matching, timeline);
    if (mismatch) {
      failures.push({ fits: false, timing: mismatch });
      continue;
    }
    const waits = new WaitRules(claim.declaration, timeline);
    const ofCrashes = getCrashRequirements(crashes, matching, timeline, waits);
    const result = assessRules(timeline, claim, waits, {
      rules: [...waits.rules, ...ofCrashes.rules, getHistoryOrder(timeline, claim)],
      omissions: [...waits.omissions, ...ofCrashes.omissions],
      matching,
    });
    if (result === null) return null;
    if (result.fits) {
      const missing = findMissingCrash(crashes, timeline);
      return missing ? { fits: false, timing: missing } : result;
    }
    failures.push(result);
  }
  const failure = failures.find(({ overdue }) => overdue) ?? getItem(failures, 0);
  // A matching that was not tried may fit.
  return failure.overdue || matchings.length < MAX_MATCHINGS ? failure : null;
}

function assessRules(
  timeline: Timeline,
  claim: AssessedClaim,
  { moments, withoutTies, arrivals, episodes }: WaitRules,
  { rules, omissions, matching }: Requirements & Pick<Fit, 'matching'>,
): Assessment | null {
  const { solver, declaration } = claim;
  const all = [...rules];
  const taken = solver.solve(moments, all);
  if (taken === null) return null;
  if ('cycle' in taken) return { fits: false, timing: describeConflict(taken.cycle) };
  let { times } = taken;
  const needed = getItem(times, timeline.end);
  const { duration, isOpenEnded } = declaration;
  if (needed > duration && !isOpenEnded)
    return { fits: false, timing: describeOverrun(needed, duration) };
  const getDeadline = ({ from, within }: Omission): Micros => getItem(taken.times, from) + within;
  for (const omission of omissions.toSorted((a, b) => getDeadline(a) - getDeadline(b))) {
    all.push(...omission.rules);
    const next = solver.solve(moments, all);
    if (next === null) return null;
    if ('cycle' in next) {
      return { fits: false, timing: describeConflict(next.cycle), overdue: { omission, times } };
    }
    ({ times } = next);
  }
  for (const group of [withoutTies, ...listSeparations(timeline, claim, omissions)]) {
    const apart = solver.solve(moments, [...all, ...group]);
    if (apart === null || 'cycle' in apart) continue;
    all.push(...group);
    ({ times } = apart);
  }
  return { fits: true, times, arrivals, episodes: [...episodes.values()], matching };
}

/** The kernel has its own order within an instant, so these rules avoid ties where they can. */
function listSeparations(
  timeline: Timeline,
  claim: AssessedClaim,
  omissions: readonly Omission[],
): Rule<Reason>[][] {
  const faults = timeline.outages.flatMap(({ from, restart }) => [from, restart]);
  const aroundFaults = faults.flatMap((moment) =>
    [0, 1].map((side) =>
      timeline.order
        .filter((pair) => pair[side] === moment && pair[0] !== pair[1])
        .map(([earlier, later]) => before(earlier, later)),
    ),
  );
  const [history = []] = getHistoryOrder(timeline, claim);
  const toDeadlines = (margin: Micros) =>
    omissions.map(({ from, within, until }) => before(until, from, margin - within));
  // A drifting clock rounds its timers, so a larger margin comes last.
  const ordered = history.filter((one) => one.earlier !== one.later);
  return [...aroundFaults, ordered, toDeadlines(0), toDeadlines(2)].map((bounds) => [
    [bounds.map((bound) => ({ ...bound, gap: bound.gap + 1 }))],
  ]);
}

/** An operation that has ended precedes those that begin later. Marks keep their whole order. */
function getHistoryOrder({ outputs }: Timeline, { reads }: AssessedClaim): Rule<Reason> {
  const ofKind = (kind: string) => outputs.filter(({ event }) => event.kind === kind);
  const begins = ofKind('begin');
  const ends = reads === 'states' ? [] : ofKind('end');
  const marks = ofKind('fact').filter(({ event }) => reads === 'marks' && event.type === 'marked');
  const pairs = ends.flatMap((end) =>
    begins.filter(({ at }) => at > end.at).map(({ at }) => before(end.at, at)),
  );
  return [[...pairs, ...marks.map(({ at }, index) => before(marks[index - 1]?.at ?? 0, at))]];
}
