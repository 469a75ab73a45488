/** Copies of runs that go on past the planned end, to find what happens only later. */
import { keyedRng } from '../../base/rng.ts';
import type { Micros } from '../../base/time.ts';
import type { Claim } from '../../checkers/claim.ts';
import { runWorld } from '../../kernel/run-world.ts';
import type { Cluster, GrowthWatcher, OpenEnd } from '../../lesson/scenario.ts';
import type { RunSpec } from '../../spec/spec.ts';
import { createWorldSpec } from '../run.ts';
import type { Probe } from './ending.ts';
import { createEndClaims, feedClaims, lookAhead } from './look-ahead.ts';
import type { LookAhead, WorldFactory } from './look-ahead.ts';
import { Relapses } from './relapses.ts';
import { isAboutStates, isPossibility, isSafety, watchClaims } from './watch-claims.ts';
import type { ClaimWatcher, Violation } from './watch-claims.ts';

/** The extra events of a run's own copy, without and with a limit to pass. */
const OWN_EVENTS = { usual: 2000, most: 20_000 };

/** The most events of a copy that all runs share. */
const MAX_SHARED_EVENTS = 80_000;

const MAX_SEEDS_TO_FAULT = 200;

/** No run waits for a possibility that one of this many seeds shows by the planned end. */
const WITNESS_SEEDS = 20;

interface Findings extends LookAhead {
  readonly violations: readonly Violation[];
  /** The number of limits that values approach, and that even a longer copy does not reach. */
  readonly farLimits: number;
}

export interface SharedProbe {
  readonly farLimits: number;
  /** The possibilities that have not happened, although work or a limit still lies ahead. */
  readonly awaited: readonly string[];
}

type Watch = (cluster: Cluster) => ClaimWatcher;
type Seed = Pick<RunSpec, 'seed' | 'interventions'>;

/** Returns the factory for a seeded run of another cluster. */
export function createSeed(cluster: Cluster, own: Seed): WorldFactory {
  const spec = { scenario: '', variant: '', parameters: {}, ...own };
  return (recorders) => createWorldSpec(cluster, spec, {}, recorders);
}

export function probeWithoutFaults(openEnd: OpenEnd): Probe & SharedProbe {
  const found = probeSeed(openEnd, { seed: 1, interventions: [{ do: 'noFaults' }] });
  const { ending, events, planner, violatesBy, farLimits, awaited } = found;
  const eventsToRest = ending.at === Infinity ? events : null;
  return { eventsToRest, violatesBy, habits: planner.habits, farLimits, awaited };
}

/**
 * The first seed with a fault gets a longer copy, for harm that a run's own copy does not reach.
 * `delay` is how long after its last fault it violates a claim, or 0.
 */
export function probeFaults(openEnd: OpenEnd): SharedProbe & { readonly delay: Micros } {
  const { drawFaults } = openEnd.createCluster();
  const seeds = Array.from({ length: MAX_SEEDS_TO_FAULT }, (_, index) => index + 1);
  const seed = seeds.find((one) => drawFaults?.(keyedRng(one)).length);
  if (seed === undefined) return { delay: 0, farLimits: 0, awaited: [] };
  const { planner, violatesBy, farLimits, awaited } = probeSeed(openEnd, {
    seed,
    interventions: [],
  });
  const delay = Math.max(0, violatesBy - (planner.work.faultAt ?? Infinity));
  return { delay, farLimits, awaited };
}

/** Takes a run's own copy. `violatesBy` is the time by which it violates a claim, or 0. */
export function probeRun(
  openEnd: OpenEnd,
  createWorld: WorldFactory,
  calm: Micros,
): { readonly violatesBy: Micros; readonly isCutShort: boolean } {
  const watch: Watch = ({ claims }) => watchClaims(claims.filter(isSafety), calm);
  const { violations, ending } = passLimits(OWN_EVENTS, openEnd, () => createWorld, watch);
  return { violatesBy: findLatest(violations), isCutShort: ending.isCutShort ?? false };
}

function probeSeed(
  openEnd: OpenEnd,
  seed: Seed,
): Findings & SharedProbe & Pick<Probe, 'violatesBy'> {
  const isWatched = (claim: Claim) => isAboutStates(claim) || isPossibility(claim);
  const watch: Watch = ({ claims, ends = 0 }) => watchClaims(claims.filter(isWatched), ends);
  const lengths = { usual: openEnd.maxEventsToRest, most: MAX_SHARED_EVENTS };
  const found = passLimits(lengths, openEnd, (one) => createSeed(one, seed), watch);
  const { violations, farLimits, leavesWork } = found;
  const { claims, ends = 0 } = openEnd.createCluster();
  const findTime = (name: string) => violations.find(({ claim }) => claim === name)?.at;
  const mayHappen = farLimits > 0 || leavesWork;
  const late = claims
    .filter(isPossibility)
    .map(({ name }) => name)
    .filter((name) => (findTime(name) ?? (mayHappen ? Infinity : 0)) > ends);
  const missed = listMissed(openEnd, late);
  const violatesBy = findLatest(
    violations.filter((one) => !isPossibility(one) || missed.includes(one.claim)),
  );
  return { ...found, violatesBy, awaited: missed.filter((one) => findTime(one) === undefined) };
}

/** Returns those of the possibilities that the first seeds do not show by the planned end. */
function listMissed(openEnd: OpenEnd, names: readonly string[]): readonly string[] {
  let missed = names;
  for (let seed = 1; seed <= WITNESS_SEEDS && missed.length > 0; seed++) {
    const cluster = openEnd.createCluster();
    const claims = cluster.claims.filter(({ name }) => missed.includes(name));
    const watcher = watchClaims(claims, Infinity);
    const { events } = runWorld(
      createSeed(cluster, { seed, interventions: [] })(watcher.recorders),
    );
    const seen = watcher.listViolations(events).map(({ claim }) => claim);
    missed = missed.filter((name) => !seen.includes(name));
  }
  return missed;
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
): Findings {
  const follow = (maxEventsToRest: number, growth?: GrowthWatcher) =>
    runProbe({ ...openEnd, maxEventsToRest }, getFactory, watch, growth);
  const growth = openEnd.createCluster().watchGrowth?.();
  const first = follow(usual, growth);
  const limits = first.ending.at === Infinity ? [] : (growth?.listLimits() ?? []);
  const needed = limits.map((factor) => (factor - 1) * first.events + usual);
  const length = Math.max(0, ...needed.filter((one) => one <= most));
  const { violations } = length > usual ? follow(length + OWN_EVENTS.usual) : first;
  return { ...first, violations, farLimits: needed.filter((one) => one > most).length };
}

/** Takes a long run, and finds the time by which it has violated each claim that it violates. */
function runProbe(
  openEnd: OpenEnd,
  getFactory: (cluster: Cluster) => WorldFactory,
  watch: Watch,
  growth?: GrowthWatcher,
): LookAhead & Pick<Findings, 'violations'> {
  const cluster = { ...openEnd.createCluster(), openEnd: { ...openEnd, claims: [] } };
  const endClaims = createEndClaims(openEnd);
  const relapses = new Relapses(endClaims);
  const watchers = endClaims.length > 0 ? [feedClaims(endClaims), relapses.recorder] : [];
  const watcher = watch(cluster);
  const createWorld = getFactory(cluster);
  const ahead = lookAhead(
    cluster,
    (recorders) => createWorld([...recorders, ...watcher.recorders, ...watchers]),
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
  const lasting = Math.min(events / 2, OWN_EVENTS.most);
  const falls = relapses.list(ending.at === Infinity ? Infinity : events - lasting);
  return { ...ahead, violations: [...watcher.listViolations(events), ...falls] };
}
