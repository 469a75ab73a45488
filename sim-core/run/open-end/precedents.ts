/** Long runs of a protocol, which tell its ordinary runs how long to go on. */
import { keyedRng } from '../../base/rng.ts';
import type { Micros } from '../../base/time.ts';
import { createMonitors, type Claim } from '../../checkers/claim.ts';
import type { Recorder } from '../../kernel/recorder.ts';
import type { Cluster, GrowthWatcher, OpenEnd } from '../../lesson/scenario.ts';
import type { RunSpec } from '../../spec/spec.ts';
import { createWorldSpec } from '../run.ts';
import type { Ending, Outlook, Precedents, Probe } from './end-planner.ts';
import type { WorldFactory } from './far-work.ts';
import { createEndClaims, feedClaims, lookAhead } from './look-ahead.ts';
import type { LookAhead, OpenCluster } from './look-ahead.ts';
import { Relapses } from './relapses.ts';

/** The search for a precedent stops after this many events. A long run counts as a third. */
const PRECEDENT_EVENTS = 30_000;

/** The extra events of a run's own copy, without and with a limit to pass. */
const OWN_EVENTS = { usual: 2000, most: 20_000 };

const MAX_SEEDS_TO_FAULT = 200;

/**
 * The seeds' precedents depend only on the protocol, so no run's verdict depends on earlier runs.
 * Only a trial may also rely on the long run of an earlier trial. A search repeats the trial that
 * it reports as an ordinary run.
 */
type Memory = Precedents & {
  readonly trials: Map<string, Outlook>;
  /** The longest delay that a run's own copy has shown. */
  readonly probed: { delay: Micros };
};

const known = new WeakMap<object, Memory>();

export function getPrecedents(openEnd: OpenEnd): Memory {
  const precedents = known.get(openEnd.key) ?? {
    ...createPrecedents(openEnd),
    trials: new Map(),
    probed: { delay: 0 },
  };
  known.set(openEnd.key, precedents);
  return precedents;
}

function createPrecedents(openEnd: OpenEnd): Precedents {
  const endings: Ending[] = [];
  let first: Probe | undefined;
  let spent = 0;
  let delay: Micros | undefined;
  const probes: Pick<Precedents, 'probe' | 'findHarm'> = {
    probe: () => (first ??= probeWithoutFaults(openEnd)),
    findHarm: (_, { faultAt }) =>
      faultAt === null ? 0 : faultAt + (delay ??= probeFaults(openEnd)),
  };
  const earlier = { ...readPrecedents((matches) => endings.find(matches)), ...probes };
  const find: EndingFinder = (matches) => {
    while (!endings.some(matches) && spent < PRECEDENT_EVENTS) {
      const cluster = { ...openEnd.createCluster(), openEnd };
      const createWorld = createSeed(cluster, { seed: endings.length + 1, interventions: [] });
      const { ending, events } = lookAhead(cluster, createWorld, earlier);
      const isFirst = ending.isEndless && endings.every((one) => one.routine !== ending.routine);
      const isHarmful = isFirst && violatesLate(cluster, createWorld, earlier);
      endings.push(isHarmful ? { ...ending, isEndless: false } : ending);
      spent += Math.min(Math.max(events, PRECEDENT_EVENTS / 100), PRECEDENT_EVENTS / 3);
    }
    return endings.find(matches);
  };
  return { ...readPrecedents(find), ...probes };
}

/** Returns the factory for a seeded run of another cluster. */
function createSeed(cluster: Cluster, own: Pick<RunSpec, 'seed' | 'interventions'>): WorldFactory {
  const spec = { scenario: '', variant: '', parameters: {}, ...own };
  return (recorders) => createWorldSpec(cluster, spec, {}, recorders);
}

function probeWithoutFaults(openEnd: OpenEnd): Probe {
  const own = { seed: 1, interventions: [{ do: 'noFaults' }] } as const;
  const { ending, events, planner, violatesBy } = runProbe(openEnd, (one) => createSeed(one, own));
  const eventsToRest = ending.at === Infinity ? events : null;
  return { eventsToRest, violatesBy, habits: planner.habits };
}

/**
 * The first seed with a fault gets a longer copy, for harm that a run's own copy does not reach.
 * Returns how long after its last fault it violates a claim, or 0.
 */
function probeFaults(openEnd: OpenEnd): Micros {
  const { drawFaults } = openEnd.createCluster();
  const seeds = Array.from({ length: MAX_SEEDS_TO_FAULT }, (_, index) => index + 1);
  const seed = seeds.find((one) => drawFaults?.(keyedRng(one)).length);
  if (seed === undefined) return 0;
  const own = { seed, interventions: [] };
  const { planner, violatesBy } = runProbe(openEnd, (one) => createSeed(one, own));
  return Math.max(0, violatesBy - (planner.work.faultAt ?? Infinity));
}

/**
 * Returns the time by which a copy of this run violates a claim, or 0. If a counter or a clock is
 * then on its way to a limit, a second copy goes past that limit.
 */
export function probeRun(openEnd: OpenEnd, createWorld: WorldFactory, calm: Micros): Micros {
  const watch = ({ claims }: Cluster) => watchSafety(claims.filter(isSafety), calm);
  const follow = (maxEventsToRest: number, growth?: GrowthWatcher) =>
    runProbe({ ...openEnd, maxEventsToRest }, () => createWorld, watch, growth);
  const growth = openEnd.createCluster().watchGrowth?.();
  const { ending, events, violatesBy } = follow(OWN_EVENTS.usual, growth);
  const limits = ending.at === Infinity ? [] : (growth?.listLimits() ?? []);
  const needed = limits.map((factor) => (factor - 1) * events + OWN_EVENTS.usual);
  const length = Math.max(0, ...needed.filter((one) => one <= OWN_EVENTS.most));
  return length > OWN_EVENTS.usual ? follow(length + OWN_EVENTS.usual).violatesBy : violatesBy;
}

/** Takes a long run, and finds the time by which it has violated each claim that it violates. */
function runProbe(
  openEnd: OpenEnd,
  getFactory: (cluster: Cluster) => WorldFactory,
  watch = watchStates,
  growth?: GrowthWatcher,
): LookAhead & Pick<Probe, 'violatesBy'> {
  const cluster = { ...openEnd.createCluster(), openEnd: { ...openEnd, claims: [] } };
  const endClaims = createEndClaims(openEnd);
  const relapses = new Relapses(endClaims);
  const watchers = endClaims.length > 0 ? [feedClaims(endClaims), relapses.recorder] : [];
  const safety = watch(cluster);
  const createWorld = getFactory(cluster);
  const { ending, events, planner } = lookAhead(
    cluster,
    (recorders) => createWorld([...recorders, ...safety.recorders, ...watchers]),
    {
      ...readPrecedents(() => undefined),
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
  const falls = relapses.listTimes(ending.at === Infinity ? Infinity : events / 2);
  const violatesBy = Math.max(0, ...safety.listTimes(events), ...falls);
  return { ending, events, planner, violatesBy };
}

/** True if a look ahead violates a claim about states after the planned end. */
function violatesLate(
  cluster: OpenCluster,
  createWorld: WorldFactory,
  precedents: Precedents,
): boolean {
  if (!cluster.claims.some(isAboutStates)) return false;
  const safety = watchStates(cluster);
  const createWatched: WorldFactory = (others) => createWorld([...others, ...safety.recorders]);
  const { events } = lookAhead(cluster, createWatched, precedents);
  return safety.listTimes(events).some((at) => at > (cluster.ends ?? 0));
}

interface SafetyWatcher {
  readonly recorders: readonly Recorder[];
  /** Lists the times at which the run has violated the claims. */
  listTimes(events: number): Micros[];
}

function watchStates({ claims, ends = 0 }: Cluster): SafetyWatcher {
  return watchSafety(claims.filter(isAboutStates), ends);
}

function watchSafety(claims: readonly Claim[], ends: Micros): SafetyWatcher {
  const monitors = createMonitors(claims);
  const times: Micros[] = [];
  const clock: Recorder = { event: ({ index, at }) => void (times[index] = at) };
  return {
    recorders: [limitHistory(monitors.recorder, ends), clock],
    listTimes: (events) =>
      monitors
        .verdicts({ events, cut: true })
        .flatMap(({ outcome, witness }) => (outcome === 'violated' ? witness.slice(-1) : []))
        .map((index) => times[index] ?? 0),
  };
}

/** A claim may compare all pairs of marks at each step, so it sees only this many later ones. */
const MAX_LATE_MARKS = 200;

function limitHistory(recorder: Recorder, planned: Micros): Recorder {
  let marks = 0;
  return {
    event(event) {
      if (event.kind === 'fact' && event.type === 'marked' && event.at > planned) marks++;
      if (marks <= MAX_LATE_MARKS) recorder.event(event);
    },
    changed(event, system) {
      if (marks <= MAX_LATE_MARKS) recorder.changed?.(event, system);
    },
  };
}

function isSafety({ kind }: Claim): boolean {
  return kind === 'always';
}

/** A claim about the history may need a long search, so the longest runs leave it out. */
function isAboutStates({ kind, historyModel }: Claim): boolean {
  return kind === 'always' && !historyModel;
}

/** Returns the ending of the first seed that matches. */
type EndingFinder = (matches: (ending: Ending) => boolean) => Ending | undefined;

function readPrecedents(find: EndingFinder): Omit<Precedents, 'probe' | 'findHarm'> {
  return {
    isEndless: (routine) => find((one) => one.routine === routine)?.isEndless ?? false,
    findOutlook: (claim) =>
      find(({ outlooks }) => (outlooks.get(claim) ?? 'recovers') !== 'recovers')?.outlooks.get(
        claim,
      ),
  };
}
