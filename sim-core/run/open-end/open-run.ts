/** A run without a deadline (`end-planner.ts`): its hook for the kernel, and its verdicts. */
import { NO_ERRORS } from '../../conventions/no-errors.ts';
import { formatRoundedTime, MAX_RUN_TIME, type Micros } from '../../base/time.ts';
import {
  holds,
  unknown,
  type Claim,
  type Monitor,
  type Verdict,
} from '../../checkers/claims/claim.ts';
import type { Recorder } from '../../kernel/events/recorder.ts';
import type { World, WorldSpec } from '../../kernel/world/world.ts';
import { NOT_STUCK, type OpenEndedRun } from '../../lesson/scenario.ts';
import { Deadlines } from './deadlines.ts';
import type { EndPlanner } from './end-planner.ts';
import type { Ending, Outlook, Precedents } from './ending.ts';
import { affects, type FarLimit } from './far-limits.ts';
import { followFarWork, NO_WORK, type FarWork } from './far-work.ts';
import { createEndClaims, createPlanner, lookAhead, toRecorder } from './look-ahead.ts';
import type { OpenCluster, WorldFactory } from './look-ahead.ts';
import { getPrecedents } from './precedents.ts';
import { probeRun, type OwnCopy } from './probes.ts';

export class OpenRun implements OpenEndedRun {
  readonly claims: readonly Claim[];
  readonly recorder: Recorder;
  private readonly planner: EndPlanner;
  private readonly precedents: Precedents;
  private readonly trials: Map<string, Outlook>;
  private readonly stuck: Monitor | undefined;
  private ending: Ending | null = null;
  private farWork = NO_WORK;
  private ownCopy: OwnCopy | undefined;
  /** What a copy has found that skips to the deadlines on the clocks. */
  private journey: (FarWork & Pick<Deadlines, 'left'>) | undefined;

  /** @param isTrial true for one of the many edited runs that a search tries */
  constructor(
    private readonly cluster: OpenCluster,
    private readonly createWorld: WorldFactory,
    private readonly isTrial: boolean,
  ) {
    const { openEnd, claims } = cluster;
    const watched = createEndClaims(openEnd);
    const { trials, probed, ...seeds } = getPrecedents(openEnd);
    const findOutlook = (claim: string) => trials.get(claim) ?? seeds.findOutlook(claim);
    const findHarm: Precedents['findHarm'] = (calm, work) => {
      const start = work.harmedAt ?? 0;
      if (!isTrial) this.ownCopy ??= probeRun(openEnd, createWorld, calm, seeds.probe());
      const harm = this.ownCopy?.violatesBy ?? start + probed.delay;
      if (!isTrial) probed.delay = Math.max(probed.delay, harm - start);
      return Math.max(harm, seeds.findHarm(calm, work));
    };
    this.precedents = { ...seeds, findHarm, ...(isTrial && { findOutlook }) };
    this.trials = trials;
    this.stuck = watched.find(({ claim }) => claim.name === NOT_STUCK)?.monitor;
    this.planner = createPlanner(cluster, watched, this.precedents, null);
    this.claims = claims.map((claim) => {
      const { monitor } = watched.find((one) => one.claim === claim) ?? {};
      return monitor ? { ...claim, monitor: () => monitor } : claim;
    });
    // A run ends at the same time whichever claims are asked for.
    const others = watched.filter(({ claim }) => !claims.includes(claim));
    this.recorder = toRecorder(this.planner, others);
  }

  get end(): Pick<WorldSpec, 'ends' | 'postponeEnd'> {
    if (this.cluster.beyondEnd) return { ends: this.cluster.ends, postponeEnd: undefined };
    return { ends: this.planner.first, postponeEnd: (world, now) => this.postpone(world, now) };
  }

  judge(verdict: Verdict, ends: Micros): Verdict {
    const { claim, kind, outcome, code, sentence } = verdict;
    const doubt = outcome === 'holds' ? this.findDoubt(verdict, ends) : null;
    if (doubt !== null) {
      const start = kind === 'never' ? 'It does not happen' : 'The claim holds';
      const text = `${start} until ${formatRoundedTime(ends)}. ${doubt}`;
      return { claim, kind, ...unknown(text), code: 'ended-early' };
    }
    if (claim === NO_ERRORS && outcome === 'holds') return this.judgeDeadlock(verdict);
    if (!this.isAboutEnd(claim) || outcome !== 'violated' || code !== undefined) return verdict;
    const outlook = this.ending?.outlooks.get(claim) ?? 'undecided';
    if (outlook === 'stays false') return { ...verdict, sentence: `${sentence} ${STAYS_FALSE}` };
    const start = `The claim is still false at ${formatRoundedTime(ends)}`;
    if (outlook === 'recovers')
      return { claim, kind, ...holds(`${start}, but becomes true later.`, 1) };
    return { claim, kind, ...unknown(`${start}. ${UNDECIDED}`), code: 'ended-early' };
  }

  private isAboutEnd(claim: string): boolean {
    return this.cluster.openEnd.claims.some(({ name }) => name === claim);
  }

  /** Returns why a claim that holds so far may not hold in a longer run. */
  private findDoubt({ claim: name, kind }: Verdict, ends: Micros): string | null {
    if (this.farWork.threatened.includes(name)) return THREATENED;
    const { ending, ownCopy } = this;
    const isPossibility = kind === 'never';
    if (isPossibility ? !this.isRare(name) : kind !== 'always' && !this.isAboutEnd(name))
      return null;
    if (ownCopy?.doubted.includes(name)) return LONG_HISTORY;
    const isCutShort = ending?.isCutShort || ownCopy?.isCutShort;
    if (isCutShort && !isPossibility && name !== NO_ERRORS) return CUT_SHORT;
    const limit = this.findLimit(name, ends) ?? this.findRoundLimit(name, this.farWork);
    return limit ? describeLimit(limit.line) : null;
  }

  /** Returns a limit beyond the reach of the copies, after which the claim may be false. */
  private findLimit(claim: string, ends: Micros): FarLimit | undefined {
    const all = this.ownCopy?.limits ?? [];
    const limits = all.filter((one) => affects(one, claim));
    const counted = limits.find(({ isClock }) => !isClock);
    const { watchGrowth } = this.cluster;
    if (counted || limits.length === 0 || !watchGrowth) return counted;
    if (!this.journey) {
      const deadlines = new Deadlines(all, watchGrowth);
      this.journey = { ...this.skip(ends, deadlines), left: deadlines.left };
    }
    const { threatened, left } = this.journey;
    return !left || threatened.includes(claim)
      ? limits[0]
      : (left.find((one) => affects(one, claim)) ?? this.findRoundLimit(claim, this.journey));
  }

  private findRoundLimit(claim: string, { limits }: FarWork): FarLimit | undefined {
    return limits.find((one) => affects(one, claim) && !this.ownCopy?.sites.has(one.site));
  }

  /** Takes a copy that skips to far timers, and to these deadlines. */
  private skip(ends: Micros, deadlines?: Deadlines): FarWork {
    const { claims, openEnd, watchGrowth } = this.cluster;
    const watched = claims.filter(
      ({ name, kind }) => kind === 'always' || (kind === 'never' && this.isRare(name)),
    );
    // Deadlines get too few rounds to leave out half of them.
    const growth = this.isTrial ? undefined : watchGrowth?.(deadlines ? 1 : 1 / 2);
    return followFarWork(watched, openEnd, this.createWorld, { ends, deadlines, growth });
  }

  private isRare(possibility: string): boolean {
    return getPrecedents(this.cluster.openEnd).probe().rare.includes(possibility);
  }

  private judgeDeadlock(verdict: Verdict): Verdict {
    const found = this.stuck?.verdict({ events: 0, cut: false });
    if (found?.outcome !== 'violated') return verdict;
    // A run with a deadline has not looked ahead yet.
    const { at, outlooks } =
      this.ending ?? lookAhead(this.cluster, this.createWorld, this.precedents).ending;
    const outlook = outlooks.get(NOT_STUCK) ?? 'undecided';
    if (outlook === 'recovers' || at === Infinity) return verdict;
    const { claim, kind } = verdict;
    if (outlook === 'stays false') return { claim, kind, ...found, code: 'deadlock' };
    if (this.cluster.beyondEnd) return verdict;
    return { claim, kind, ...unknown(MAY_BE_STUCK), code: 'ended-early' };
  }

  private postpone(world: World, now: Micros): Micros {
    const next =
      this.ending ??
      this.planner.plan(world, now) ??
      lookAhead(this.cluster, this.createWorld, this.precedents).ending;
    if (typeof next === 'number') return next;
    this.ending = next;
    for (const [claim, outlook] of this.isTrial ? next.outlooks : [])
      if (outlook !== 'recovers' && this.trials.get(claim) !== 'stays false')
        this.trials.set(claim, outlook);
    if (next.at <= now && this.planner.leavesWork(world, now)) this.farWork = this.skip(now);
    return Math.min(next.at, MAX_RUN_TIME);
  }
}

const STAYS_FALSE =
  'The run never comes to rest, and the claim stays false as far as Lightcone can look ahead.';

const MAY_BE_STUCK =
  'The run never comes to rest, and Lightcone cannot tell whether a waiting script ever goes on. ' +
  'To set a deadline, use sim.duration.';

const THREATENED =
  'That may change after a timer that is too far ahead for such a busy run. Shorten that ' +
  'timer, or set sim.duration.';

const LONG_HISTORY =
  'That may change in a history that is too long to check at each step. To test a longer run, ' +
  'set sim.duration.';

const CUT_SHORT =
  'The run is too close to a limit to show the effects of its last fault. Make the fault ' +
  'earlier, or write a script’s endless loop with repeat.';

const UNDECIDED =
  'The run never comes to rest, and Lightcone cannot tell whether the claim becomes true later. ' +
  'To set a deadline, use sim.duration.';

function describeLimit(line: number | null): string {
  const limit = line === null ? 'a limit that' : `the limit in line ${line}, which`;
  return (
    `That may change when a counter or a clock reaches ${limit} is too far ahead for such a ` +
    'busy run. Shorten that limit, or set sim.duration.'
  );
}
