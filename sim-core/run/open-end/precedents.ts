/** Long runs of a protocol, which tell its ordinary runs how long to go on. */
import type { Micros } from '../../base/time.ts';
import type { OpenEnd } from '../../lesson/scenario.ts';
import type { Ending, Outlook, Precedents, Probe } from './ending.ts';
import { lookAhead, type OpenCluster, type WorldFactory } from './look-ahead.ts';
import { createSeed, probeFaults, probeWithoutFaults, type Baseline } from './probes.ts';
import { isAboutStates, watchClaims } from './watch-claims.ts';

/** The search for a precedent stops after this many events. A long run counts as a third. */
const PRECEDENT_EVENTS = 30_000;

interface SeedPrecedents extends Precedents {
  probe(): Probe & Baseline;
}

/**
 * The seeds' precedents depend only on the protocol, so no run's verdict depends on earlier runs.
 * Only a trial may also rely on the long run of an earlier trial. A search repeats the trial that
 * it reports as an ordinary run.
 */
type Memory = SeedPrecedents & {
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

function createPrecedents(openEnd: OpenEnd): SeedPrecedents {
  const endings: Ending[] = [];
  let spent = 0;
  let calm: (Probe & Baseline) | undefined;
  let delay: Micros | undefined;
  const probe = () => (calm ??= probeWithoutFaults(openEnd));
  const probes: Pick<SeedPrecedents, 'probe' | 'findHarm'> = {
    probe,
    findHarm: (_, { faultAt }) =>
      faultAt === null ? 0 : faultAt + (delay ??= probeFaults(openEnd, probe())),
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

/** True if a look ahead violates a claim about states after the planned end. */
function violatesLate(
  cluster: OpenCluster,
  createWorld: WorldFactory,
  precedents: Precedents,
): boolean {
  const { claims, ends = 0 } = cluster;
  if (!claims.some(isAboutStates)) return false;
  const safety = watchClaims(claims.filter(isAboutStates), ends);
  const createWatched: WorldFactory = (others) => createWorld([...others, ...safety.recorders]);
  const { events } = lookAhead(cluster, createWatched, precedents);
  return safety.listViolations(events).some(({ at }) => at > ends);
}

/** Returns the ending of the first seed that matches. */
type EndingFinder = (matches: (ending: Ending) => boolean) => Ending | undefined;

export function readPrecedents(find: EndingFinder): Omit<Precedents, 'probe' | 'findHarm'> {
  return {
    isEndless: (routine) => find((one) => one.routine === routine)?.isEndless ?? false,
    findOutlook(claim) {
      const first = find(({ outlooks }) => (outlooks.get(claim) ?? 'recovers') !== 'recovers');
      if (!first) return undefined;
      const hopeless = find((one) => one === first || (one.hopeless ?? []).includes(claim));
      return hopeless === first ? first.outlooks.get(claim) : 'undecided';
    },
  };
}
