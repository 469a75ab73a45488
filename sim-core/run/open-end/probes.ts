/** Copies of runs that go on past the planned end, to find what happens only later. */
import type { Crossing, Trends } from '../../conventions/courses.ts';
import { keyedRng } from '../../base/random/rng.ts';
import type { Micros } from '../../base/time.ts';
import type { Claim } from '../../checkers/claims/claim.ts';
import { runWorld } from '../../kernel/run-world.ts';
import type { Cluster, OpenEnd } from '../../lesson/scenario.ts';
import type { RunSpec } from '../../spec/spec.ts';
import { LateGrowth } from '../growth/late-growth.ts';
import { createWorldSpec } from '../run.ts';
import type { Probe } from './ending.ts';
import { affects, toFarLimits, type FarLimit } from './far-limits.ts';
import { createEndClaims, feedClaims, lookAhead } from './look-ahead.ts';
import type { LookAhead, WorldFactory } from './look-ahead.ts';
import { Relapses } from './relapses.ts';
import { isAboutStates, isSafety, watchClaims } from './watch-claims.ts';
import type { ClaimWatcher, LongHistory, Violation } from './watch-claims.ts';

/** The extra events of a run's own copy, without and with a limit to pass. */
const OWN_EVENTS = { usual: 2000, most: 20_000 };

/** The most events of a copy that all runs share. */
const MAX_SHARED_EVENTS = 80_000;

/** A claim about the end that has been false for this many events has fallen for good. */
const LASTING_EVENTS = 5000;

/** One limit may start the count to the next, as when a suspect is evicted later. */
const MAX_STAGES = 4;

const MAX_SEEDS_TO_FAULT = 200;

/** No run waits for a possibility that one of this many seeds shows by the planned end. */
const WITNESS_SEEDS = 20;

interface Findings extends LookAhead {
  readonly violations: readonly Violation[];
  readonly history: LongHistory;
  /** Null if the run comes to rest. */
  readonly trends: Trends | null;
  /** The time in which the trends were measured. */
  readonly lasts: Micros;
}

interface LongFindings extends Findings {
  /** The limits that a longer copy has passed, and those that none reaches. */
  readonly passed: ReadonlySet<object>;
  readonly far: readonly FarLimit[];
  /** The claims that may be false for a longer history than a run can have. */
  readonly doubted: readonly string[];
}

/** What the copies of all runs share, mostly from the run without faults. */
export interface Baseline extends Pick<LongFindings, 'trends' | 'passed' | 'far' | 'doubted'> {
  /** The possibilities that a run waits for. */
  readonly rare: readonly string[];
}

export interface OwnCopy extends Pick<LongFindings, 'doubted'> {
  /** The time by which it violates a claim, or 0. */
  readonly violatesBy: Micros;
  readonly isCutShort: boolean;
  readonly limits: readonly FarLimit[];
  /** The limits that this copy or the run without faults has found, near or far. */
  readonly sites: ReadonlySet<object>;
}

type Watch = (cluster: Cluster) => ClaimWatcher;
type Seed = Pick<RunSpec, 'seed' | 'interventions'>;

/** Returns the factory for a seeded run of another cluster. */
export function createSeed(cluster: Cluster, own: Seed): WorldFactory {
  const spec = { scenario: '', variant: '', parameters: {}, ...own };
  return (recorders) => createWorldSpec(cluster, spec, {}, recorders);
}

export function probeWithoutFaults(openEnd: OpenEnd): Probe & Baseline {
  const rare = listRare(openEnd);
  const found = probeSeed(openEnd, { seed: 1, interventions: [{ do: 'noFaults' }] }, rare);
  const { ending, events, planner, violations, trends, passed, far, doubted } = found;
  const eventsToRest = ending.at === Infinity ? events : null;
  const violatesBy = findLatest(violations);
  return { eventsToRest, violatesBy, habits: planner.habits, rare, trends, passed, far, doubted };
}

/**
 * The first seed with a fault gets a longer copy, for harm that a run's own copy does not reach.
 * Returns how long after its last fault it violates a claim, or 0.
 */
export function probeFaults(openEnd: OpenEnd, { rare }: Baseline): Micros {
  const { drawFaults } = openEnd.createCluster();
  const seeds = Array.from({ length: MAX_SEEDS_TO_FAULT }, (_, index) => index + 1);
  const seed = seeds.find((one) => drawFaults?.(keyedRng(one)).length);
  if (seed === undefined) return 0;
  const { planner, violations } = probeSeed(openEnd, { seed, interventions: [] }, rare);
  return Math.max(0, findLatest(violations) - (planner.work.faultAt ?? Infinity));
}

export function probeRun(
  openEnd: OpenEnd,
  createWorld: WorldFactory,
  calm: Micros,
  { rare, trends: usual, passed, far: usualFar, doubted: usualDoubted }: Baseline,
): OwnCopy {
  const isWatched = (claim: Claim) => isSafety(claim) || rare.includes(claim.name);
  const watch: Watch = ({ claims }) => watchClaims(claims.filter(isWatched), calm);
  const found = passLimits(OWN_EVENTS, openEnd, () => createWorld, watch);
  const { violations, ending, planner, trends, far } = found;
  // The code of a deadline is the same in both runs, but here the last renewal stays behind.
  const still = planner.work.harmedAt === null ? [] : [...(trends?.still ?? [])];
  const hasStalled = still.some((name) => usual?.moving.has(name));
  const own = far.filter(({ site }) => hasStalled || !passed.has(site));
  // A limit that only the longer copy has passed may have started another one.
  const hasPassed = far.some(({ site }) => passed.has(site));
  // This copy is too short to show a limit that only a rare timer tests.
  const later = usualFar.filter(({ site }) => hasPassed || far.every((one) => one.site !== site));
  const isCutShort = ending.isCutShort ?? false;
  const limits = [...own, ...later];
  const sites = new Set([...passed, ...found.passed, ...limits.map(({ site }) => site)]);
  const doubted = [...found.doubted, ...usualDoubted];
  return { violatesBy: findLatest(violations), isCutShort, limits, sites, doubted };
}

function probeSeed(openEnd: OpenEnd, seed: Seed, rare: readonly string[]): LongFindings {
  const isWatched = (claim: Claim) => isAboutStates(claim) || rare.includes(claim.name);
  const watch: Watch = ({ claims, ends = 0 }) => watchClaims(claims.filter(isWatched), ends);
  const lengths = { usual: openEnd.maxEventsToRest, most: MAX_SHARED_EVENTS };
  return passLimits(lengths, openEnd, (one) => createSeed(one, seed), watch);
}

/** Lists the possibilities that the first seeds do not show by the planned end. */
function listRare(openEnd: OpenEnd): string[] {
  const cluster = openEnd.createCluster();
  let missed = cluster.claims.filter(({ kind }) => kind === 'never');
  for (let seed = 1; seed <= WITNESS_SEEDS && missed.length > 0; seed++) {
    const watcher = watchClaims(missed, Infinity);
    const createWorld = createSeed(cluster, { seed, interventions: [] });
    const seen = watcher.listViolations(runWorld(createWorld(watcher.recorders)).events);
    missed = missed.filter(({ name }) => !seen.some(({ claim }) => claim === name));
  }
  return missed.map(({ name }) => name);
}

function findLatest(violations: readonly Violation[]): Micros {
  return Math.max(0, ...violations.map(({ at }) => at));
}

/** Takes a copy. While a counter or a clock approaches a new limit, a longer one goes past it. */
function passLimits(
  { usual, most }: typeof OWN_EVENTS,
  openEnd: OpenEnd,
  getFactory: (cluster: Cluster) => WorldFactory,
  watch: Watch,
): LongFindings {
  const follow = (maxEventsToRest: number, from: number) =>
    runProbe({ ...openEnd, maxEventsToRest }, getFactory, watch, {
      from,
      followsRounds: most === MAX_SHARED_EVENTS,
    });
  const first = follow(usual, 0);
  const passed = new Set<object>();
  const far: FarLimit[] = [];
  const doubted = [...first.history.failed];
  let last = first;
  let from = 0;
  for (let stage = 1; last.trends; stage++) {
    const { trends, events, lasts } = last;
    const countEvents = ({ time }: Crossing) => from + ((time + 1) / 2) * (events - from);
    // A deadline may have been passed while a flag kept it from counting.
    const isNew = ({ site, wait }: Crossing) => !passed.has(site) || (wait !== null && stage === 2);
    const ahead = trends.crossings.filter(
      (one) => one.time > 1 && isNew(one) && (stage === 1 || one.isSteady),
    );
    const isNear = (one: Crossing) => countEvents(one) - first.events + usual <= most;
    const near = stage < MAX_STAGES ? ahead.filter(isNear) : [];
    const end = Math.max(0, ...near.map(countEvents));
    if (end > 0) last = follow(end - first.events + usual + OWN_EVENTS.usual, end);
    // A limit of the simulator may end that copy early.
    const reached = last.ending.isAtLimit ? last.events : Infinity;
    const rest = ahead.filter((one) => !near.includes(one) || countEvents(one) > reached);
    for (const { site } of near) passed.add(site);
    far.push(...toFarLimits(trends, rest, lasts));
    const { failed, unseen } = last.history;
    const isAffected = (claim: string) =>
      toFarLimits(trends, near, lasts).some((one) => affects(one, claim));
    doubted.push(...failed, ...unseen.filter(isAffected));
    if (!near.some(({ isSteady }) => isSteady) || last.ending.isAtLimit) break;
    from = end;
  }
  for (const { site } of far) passed.delete(site);
  return {
    ...first,
    violations: last.violations,
    passed,
    doubted,
    far: last.trends ? far : [],
  };
}

/**
 * Takes a long run, and finds the time by which it has violated each claim that it violates.
 * @param from the trends are those after this many events
 */
function runProbe(
  openEnd: OpenEnd,
  getFactory: (cluster: Cluster) => WorldFactory,
  watch: Watch,
  { from, followsRounds }: { readonly from: number; readonly followsRounds: boolean },
): Findings {
  const cluster = { ...openEnd.createCluster(), openEnd: { ...openEnd, claims: [] } };
  const endClaims = createEndClaims(openEnd);
  const relapses = new Relapses(endClaims);
  const watchers = endClaims.length > 0 ? [feedClaims(endClaims), relapses.recorder] : [];
  const watcher = watch(cluster);
  const createWorld = getFactory(cluster);
  const growth = new LateGrowth(cluster.watchGrowth?.(), from);
  const ahead = lookAhead(
    cluster,
    (recorders) => createWorld([...recorders, ...watcher.recorders, ...watchers, growth.recorder]),
    {
      isEndless: () => false,
      findOutlook: () => undefined,
      findHarm: () => 0,
      // A look ahead gives a run twice the events that it is expected to need. A late fall of a
      // claim prolongs it, to show whether the claim stays false.
      probe: () => {
        const fall = relapses.findLastFall();
        const eventsToRest = Math.max(openEnd.maxEventsToRest / 2, fall);
        return { eventsToRest, leastEvents: 2 * fall, followsRounds, violatesBy: 0, habits: null };
      },
    },
    growth,
  );
  const { ending, events } = ahead;
  const lasting = Math.min(events / 2, LASTING_EVENTS);
  const falls = relapses.list(ending.at === Infinity ? Infinity : events - lasting);
  const violations = [...watcher.listViolations(events), ...falls];
  const trends = ending.at === Infinity ? null : growth.findTrends();
  const history = watcher.judgeLongHistory(events);
  return { ...ahead, violations, history, trends, lasts: growth.lasts };
}
