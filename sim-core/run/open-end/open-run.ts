/** A run without a deadline (`end-planner.ts`): its hook for the kernel, and its verdicts. */
import { NO_ERRORS } from '../../base/no-errors.ts';
import { formatRoundedTime, MAX_RUN_TIME, type Micros } from '../../base/time.ts';
import { createMonitors, holds, unknown } from '../../checkers/claim.ts';
import type { Claim, Monitor, Verdict } from '../../checkers/claim.ts';
import type { Recorder } from '../../kernel/recorder.ts';
import { runWorld } from '../../kernel/run-world.ts';
import type { World, WorldSpec } from '../../kernel/world.ts';
import { NOT_STUCK } from '../../lesson/scenario.ts';
import type { Cluster, GrowthWatcher, OpenEnd, OpenEndedRun } from '../../lesson/scenario.ts';
import type { RunSpec } from '../../spec/spec.ts';
import { createWorldSpec } from '../run.ts';
import { EndPlanner } from './end-planner.ts';
import type { EndClaim, Ending, Outlook, Precedents, Probe } from './end-planner.ts';
import { listThreatened, type WorldFactory } from './far-work.ts';
import { Relapses } from './relapses.ts';
import type { SlowWork } from './slow-work.ts';

/** The search for a precedent stops after this many events. A long run counts as a third. */
const PRECEDENT_EVENTS = 30_000;

const MAX_COPY_EVENTS = 100_000;

const MAX_PROBED_SEEDS = 5;

/** Each edit in the page waits for this many more events. */
const EDITED_EVENTS = 2000;

export class OpenRun implements OpenEndedRun {
  readonly claims: readonly Claim[];
  readonly recorder: Recorder;
  private readonly planner: EndPlanner;
  private readonly precedents: Precedents;
  private readonly trials: Map<string, Outlook>;
  private readonly stuck: Monitor | undefined;
  private ending: Ending | null = null;
  private threatened: readonly string[] = [];

  /** @param isTrial true for one of the many edited runs that a search tries */
  constructor(
    private readonly cluster: Cluster & { readonly openEnd: OpenEnd },
    private readonly createWorld: WorldFactory,
    private readonly isTrial: boolean,
  ) {
    const { openEnd, claims } = cluster;
    const watched = createEndClaims(openEnd);
    const { trials, edits, ...seeds } = getPrecedents(openEnd);
    const findOutlook = (claim: string) => trials.get(claim) ?? seeds.findOutlook(claim);
    let ownDelay: Micros | undefined;
    const findDelay = (): Micros => {
      ownDelay ??= isTrial ? edits.delay : probeEdits(openEnd, createWorld);
      edits.delay = Math.max(edits.delay, ownDelay);
      return Math.max(ownDelay, seeds.findDelay());
    };
    this.precedents = { ...seeds, findDelay, ...(isTrial && { findOutlook }) };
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
    if (outcome === 'holds' && this.threatened.includes(claim)) {
      const start = `The claim holds until ${formatRoundedTime(ends)}.`;
      return { claim, kind, ...unknown(`${start} ${THREATENED}`), code: 'ended-early' };
    }
    if (claim === NO_ERRORS && outcome === 'holds') return this.judgeDeadlock(verdict);
    const isAboutEnd = this.cluster.openEnd.claims.some(({ name }) => name === claim);
    if (!isAboutEnd || outcome !== 'violated' || code !== undefined) return verdict;
    const outlook = this.ending?.outlooks.get(claim) ?? 'undecided';
    if (outlook === 'stays false') return { ...verdict, sentence: `${sentence} ${STAYS_FALSE}` };
    const start = `The claim is still false at ${formatRoundedTime(ends)}`;
    if (outlook === 'recovers')
      return { claim, kind, ...holds(`${start}, but becomes true later.`, 1) };
    return { claim, kind, ...unknown(`${start}. ${UNDECIDED}`), code: 'ended-early' };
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
    if (next.at <= now && this.planner.leavesWork(world, now))
      this.threatened = listThreatened(this.cluster.claims, this.createWorld, now);
    return Math.min(next.at, MAX_RUN_TIME);
  }
}

const STAYS_FALSE =
  'The run never comes to rest, and the claim stays false as far as Lightcone can look ahead.';

const MAY_BE_STUCK =
  'The run never comes to rest, and Lightcone cannot tell whether a waiting script ever goes on. ' +
  'To set a deadline, use sim.duration.';

const THREATENED =
  'It may be violated after a timer that is too far ahead for such a busy run. Shorten that ' +
  'timer, or set sim.duration.';

const UNDECIDED =
  'The run never comes to rest, and Lightcone cannot tell whether the claim becomes true later. ' +
  'To set a deadline, use sim.duration.';

type OpenCluster = ConstructorParameters<typeof OpenRun>[0];

function createEndClaims({ claims }: OpenEnd): EndClaim[] {
  return claims.map((claim) => ({ claim, monitor: claim.monitor() }));
}

/** @param copy null for the run itself, which does not look ahead */
function createPlanner(
  { ends = 0, openEnd: { isFull } }: OpenCluster,
  claims: readonly EndClaim[],
  precedents: Precedents,
  copy: { readonly growth: GrowthWatcher | undefined } | null,
): EndPlanner {
  const mayProgress = () => copy?.growth?.mayProgress() ?? false;
  return new EndPlanner(ends, claims, { ...precedents, isFull, mayProgress }, copy !== null);
}

function toRecorder({ work }: EndPlanner, claims: readonly EndClaim[]): Recorder {
  if (claims.length === 0) return { ignoresPayloadText: true, event: (event) => work.see(event) };
  return feedClaims(claims, work);
}

function feedClaims(claims: readonly EndClaim[], work?: SlowWork): Recorder {
  return {
    event(event) {
      work?.see(event);
      for (const { monitor } of claims) monitor.see(event);
    },
    changed(event, system) {
      for (const { monitor } of claims) monitor.seeSystem?.(event, system);
    },
  };
}

interface LookAhead {
  readonly ending: Ending;
  readonly events: number;
  readonly planner: EndPlanner;
}

/** Runs a copy from the start, until its planner has decided. */
function lookAhead(
  cluster: OpenCluster,
  createWorld: WorldFactory,
  precedents: Precedents,
): LookAhead {
  const claims = createEndClaims(cluster.openEnd);
  const growth = claims.length > 0 ? cluster.watchGrowth?.() : undefined;
  const planner = createPlanner(cluster, claims, precedents, { growth });
  const { repetition, rareTimers } = planner;
  const spec = createWorld([
    toRecorder(planner, claims),
    { event: (one) => repetition.see(one) },
    ...(claims.length > 0 ? [rareTimers.recorder] : []),
  ]);
  const found: { ending?: Ending; world?: World } = {};
  const { ended, events } = runWorld({
    ...spec,
    bounds: { ...spec.bounds, events: MAX_COPY_EVENTS },
    stepper: repetition.watch(growth?.watch(spec.stepper) ?? spec.stepper),
    ends: planner.first,
    postponeEnd(world, now) {
      const next = planner.plan(world, now);
      found.world = world;
      if (typeof next === 'number') return next;
      if (next) found.ending = next;
      return now;
    },
  });
  const ending = found.ending ?? (found.world && planner.finish(found.world, ended === 'quiet'));
  const atRest: Ending = { at: Infinity, outlooks: new Map(), routine: null, isEndless: false };
  return { ending: ending ?? atRest, events, planner };
}

/**
 * The seeds' precedents depend only on the protocol, so no run's verdict depends on earlier runs.
 * Only a trial may also rely on the long run of an earlier trial. A search repeats the trial that
 * it reports as an ordinary run.
 */
type Memory = Precedents & {
  readonly trials: Map<string, Outlook>;
  /** The longest delay that an edited run has shown. */
  readonly edits: { delay: Micros };
};

const known = new WeakMap<object, Memory>();

function getPrecedents(openEnd: OpenEnd): Memory {
  const precedents = known.get(openEnd.key) ?? {
    ...createPrecedents(openEnd),
    trials: new Map(),
    edits: { delay: 0 },
  };
  known.set(openEnd.key, precedents);
  return precedents;
}

function createPrecedents(openEnd: OpenEnd): Precedents {
  const endings: Ending[] = [];
  let probed: Probe | undefined;
  let spent = 0;
  let delay: Micros | undefined;
  const probes = {
    probe: (): Probe => (probed ??= probeWithoutFaults(openEnd)),
    findDelay: (): Micros => (delay ??= probeFaults(openEnd)),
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

/** Gives the first seeds with faults the events of one long run. */
function probeFaults(openEnd: OpenEnd): Micros {
  let [delay, spent] = [0, 0];
  const seeds = openEnd.createCluster().drawFaults ? MAX_PROBED_SEEDS : 0;
  for (let seed = 1; seed <= seeds && spent < openEnd.maxEventsToRest; seed++) {
    const own = { seed, interventions: [] };
    const { events, planner, violatesBy } = runProbe(openEnd, (one) => createSeed(one, own));
    const { faultAt } = planner.work;
    delay = Math.max(delay, violatesBy - (faultAt ?? Infinity));
    spent += faultAt === null ? events / 2 : events;
  }
  return delay;
}

/** No seed has the faults that a user has added, so a copy of that run follows them. */
function probeEdits(openEnd: OpenEnd, createWorld: WorldFactory): Micros {
  if (!createWorld([]).interventions?.some((one) => one.do === 'fault')) return 0;
  const short = { ...openEnd, maxEventsToRest: EDITED_EVENTS };
  const { planner, violatesBy } = runProbe(short, () => createWorld);
  return Math.max(0, violatesBy - (planner.work.faultAt ?? Infinity));
}

/** Takes a long run, and finds the time by which it has violated each claim that it violates. */
function runProbe(
  openEnd: OpenEnd,
  getFactory: (cluster: Cluster) => WorldFactory,
): LookAhead & Pick<Probe, 'violatesBy'> {
  const cluster = { ...openEnd.createCluster(), openEnd: { ...openEnd, claims: [] } };
  const endClaims = createEndClaims(openEnd);
  const relapses = new Relapses(endClaims);
  const watchers = endClaims.length > 0 ? [feedClaims(endClaims), relapses.recorder] : [];
  const safety = watchSafety(cluster);
  const createWorld = getFactory(cluster);
  const { ending, events, planner } = lookAhead(
    cluster,
    (recorders) => createWorld([...recorders, ...safety.recorders, ...watchers]),
    {
      ...readPrecedents(() => undefined),
      findDelay: () => 0,
      // A look ahead gives a run twice the events that it is expected to need. A late fall of a
      // claim prolongs it, to show whether the claim stays false.
      probe: () => {
        const fall = relapses.findLastFall();
        const eventsToRest = Math.max(openEnd.maxEventsToRest / 2, fall);
        return { eventsToRest, leastEvents: 2 * fall, violatesBy: 0, habits: null };
      },
    },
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
  const safety = watchSafety(cluster);
  const createWatched: WorldFactory = (others) => createWorld([...others, ...safety.recorders]);
  const { events } = lookAhead(cluster, createWatched, precedents);
  return safety.listTimes(events).some((at) => at > (cluster.ends ?? 0));
}

/** Finds the times at which a run violates its claims about states. */
function watchSafety({ claims, ends = 0 }: Cluster): {
  readonly recorders: readonly Recorder[];
  listTimes(events: number): Micros[];
} {
  const monitors = createMonitors(claims.filter(isAboutStates));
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

/** A claim about the history may need a long search, so a long run leaves it out. */
function isAboutStates({ kind, historyModel }: Claim): boolean {
  return kind === 'always' && !historyModel;
}

/** Returns the ending of the first seed that matches. */
type EndingFinder = (matches: (ending: Ending) => boolean) => Ending | undefined;

function readPrecedents(find: EndingFinder): Omit<Precedents, 'probe' | 'findDelay'> {
  return {
    isEndless: (routine) => find((one) => one.routine === routine)?.isEndless ?? false,
    findOutlook: (claim) =>
      find(({ outlooks }) => (outlooks.get(claim) ?? 'recovers') !== 'recovers')?.outlooks.get(
        claim,
      ),
  };
}
