/** Copies of runs that go on past the planned end, to find what happens only later. */
import type { Crossing, Trends } from '../../base/courses.ts';
import { keyedRng } from '../../base/rng.ts';
import { DAY, type Micros } from '../../base/time.ts';
import type { Claim } from '../../checkers/claim.ts';
import type { Recorder } from '../../kernel/recorder.ts';
import { runWorld } from '../../kernel/run-world.ts';
import type { Cluster, GrowthWatcher, OpenEnd } from '../../lesson/scenario.ts';
import type { RunSpec } from '../../spec/spec.ts';
import { createWorldSpec } from '../run.ts';
import type { Probe } from './ending.ts';
import type { FarLimit } from './far-limits.ts';
import { createEndClaims, feedClaims, lookAhead } from './look-ahead.ts';
import type { LookAhead, WorldFactory } from './look-ahead.ts';
import { Relapses } from './relapses.ts';
import { isAboutStates, isSafety, watchClaims } from './watch-claims.ts';
import type { ClaimWatcher, Violation } from './watch-claims.ts';

/** The extra events of a run's own copy, without and with a limit to pass. */
const OWN_EVENTS = { usual: 2000, most: 20_000 };

/** The most events of a copy that all runs share. */
const MAX_SHARED_EVENTS = 80_000;

/** A claim about the end that has been false for this many events has fallen for good. */
const LASTING_EVENTS = 5000;

/** A limit that is further off is taken to be a guard or an initial value, such as `1e9`. */
const HORIZON = 365 * DAY;

const MAX_SEEDS_TO_FAULT = 200;

/** No run waits for a possibility that one of this many seeds shows by the planned end. */
const WITNESS_SEEDS = 20;

interface Findings extends LookAhead {
  readonly violations: readonly Violation[];
  readonly lasts: Micros;
}

interface LongFindings extends Findings {
  /** Null if the run comes to rest. */
  readonly trends: Trends | null;
  /** The crossings that even a longer copy does not reach. */
  readonly far: readonly Crossing[];
}

/** What the copies of all runs share. */
export interface Baseline {
  /** The possibilities that a run waits for. */
  readonly rare: readonly string[];
  /** These two are those of the run without faults. */
  readonly trends: Trends | null;
  readonly far: readonly Crossing[];
}

export interface OwnCopy {
  /** The time by which it violates a claim, or 0. */
  readonly violatesBy: Micros;
  readonly isCutShort: boolean;
  readonly limits: readonly FarLimit[];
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
  const { ending, events, planner, violations, trends, far } = found;
  const eventsToRest = ending.at === Infinity ? events : null;
  const violatesBy = findLatest(violations);
  return { eventsToRest, violatesBy, habits: planner.habits, rare, trends, far };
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
  { rare, trends: usual, far: usualFar }: Baseline,
): OwnCopy {
  const isWatched = (claim: Claim) => isSafety(claim) || rare.includes(claim.name);
  const watch: Watch = ({ claims }) => watchClaims(claims.filter(isWatched), calm);
  const found = passLimits(OWN_EVENTS, openEnd, () => createWorld, watch);
  const { violations, ending, planner, trends, far, lasts } = found;
  const isPassed = (crossing: Crossing) =>
    isAmong(crossing, usual?.crossings ?? []) && !isAmong(crossing, usualFar);
  // The code of a deadline is the same in both runs, but here the last renewal stays behind.
  const still = planner.work.harmedAt === null ? [] : [...(trends?.still ?? [])];
  const hasStalled = still.some((name) => usual?.moving.has(name));
  const isDoubtful = (one: Crossing) => one.isFixed && (hasStalled || !isPassed(one));
  return {
    violatesBy: findLatest(violations),
    isCutShort: ending.isCutShort ?? false,
    limits: far.filter(isDoubtful).flatMap((one) => {
      const at = Math.ceil(((one.time + 1) / 2) * lasts);
      const clock = one.isClock ? { at, lasts } : null;
      return trends && at <= HORIZON ? { ...trends.findEffect(one), clock } : [];
    }),
  };
}

function isAmong({ site }: Crossing, others: readonly Crossing[]): boolean {
  return others.some((one) => one.site === site);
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

/** Takes a copy. If a counter or a clock is then on its way to a limit, a second one goes past. */
function passLimits(
  { usual, most }: typeof OWN_EVENTS,
  openEnd: OpenEnd,
  getFactory: (cluster: Cluster) => WorldFactory,
  watch: Watch,
): LongFindings {
  const follow = (maxEventsToRest: number, growth?: GrowthWatcher) =>
    runProbe({ ...openEnd, maxEventsToRest }, getFactory, watch, growth);
  const growth = openEnd.createCluster().watchGrowth?.();
  const first = follow(usual, growth);
  const trends = first.ending.at === Infinity ? null : (growth?.findTrends() ?? null);
  const countEvents = ({ time }: Crossing) => ((time - 1) / 2) * first.events + usual;
  const crossings = trends?.crossings ?? [];
  const length = Math.max(0, ...crossings.map(countEvents).filter((one) => one <= most));
  const { violations, ending, events } = length > usual ? follow(length + OWN_EVENTS.usual) : first;
  const reached = ending.isAtLimit ? (2 * events) / first.events - 1 : Infinity;
  const far = crossings.filter((one) => countEvents(one) > most || one.time > reached);
  return { ...first, violations, trends, far };
}

/** Takes a long run, and finds the time by which it has violated each claim that it violates. */
function runProbe(
  openEnd: OpenEnd,
  getFactory: (cluster: Cluster) => WorldFactory,
  watch: Watch,
  growth?: GrowthWatcher,
): Findings {
  const cluster = { ...openEnd.createCluster(), openEnd: { ...openEnd, claims: [] } };
  const endClaims = createEndClaims(openEnd);
  const relapses = new Relapses(endClaims);
  const watchers = endClaims.length > 0 ? [feedClaims(endClaims), relapses.recorder] : [];
  const watcher = watch(cluster);
  const createWorld = getFactory(cluster);
  let lasts = 0;
  const clock: Recorder = { event: ({ at }) => void (lasts = at) };
  const ahead = lookAhead(
    cluster,
    (recorders) => createWorld([...recorders, ...watcher.recorders, ...watchers, clock]),
    {
      isEndless: () => false,
      findOutlook: () => undefined,
      findHarm: () => 0,
      // A look ahead gives a run twice the events that it is expected to need. A late fall of a
      // claim prolongs it, to show whether the claim stays false.
      probe: () => {
        const fall = relapses.findLastFall();
        const eventsToRest = Math.max(openEnd.maxEventsToRest / 2, fall);
        return { eventsToRest, leastEvents: 2 * fall, violatesBy: 0, habits: null };
      },
    },
    growth,
  );
  const { ending, events } = ahead;
  const lasting = Math.min(events / 2, LASTING_EVENTS);
  const falls = relapses.list(ending.at === Infinity ? Infinity : events - lasting);
  return { ...ahead, lasts, violations: [...watcher.listViolations(events), ...falls] };
}
