/**
 * Race detection. Two deliveries at one node *race* if the second was sent by a node that knew
 * nothing of the first (Netzer and Miller, "Optimal Tracing and Replay for Debugging
 * Message-Passing Parallel Programs", 1992). Each race is reordered in an ordinary run with one
 * added delay:
 *
 *     A  ──●───────────────        A  ──●───────────────
 *           ╲                            ╲______
 *     S  ────1────2────────        S  ─────────2─1──────     1 waits until just after 2
 *                ╱                            ╱
 *     B  ───────●─────────         B  ───────●─────────
 *
 * Randomness is keyed, so the run is unchanged up to the first delivery. The delay also moves the
 * first delivery after every event between the two, so only adjacent deliveries give a pure swap.
 * Each race costs one run, and the number of races can be quadratic in the length of the run.
 */
import { assert } from '../../base/assert.ts';
import { getItem } from '../../base/checked.ts';
import { bisect } from '../../base/lists.ts';
import type { Computation } from '../../base/computation.ts';
import type { Verdict } from '../../checkers/claims/claim.ts';
import { standardStepper } from '../../kernel/parts/stepper.ts';
import type { DecisiveRace, Race, RaceReport } from '../../reports/sample.ts';
import { isLiveSpec } from '../../lesson/live.ts';
import { buildCluster, runCluster, type RunResult } from '../../run/run.ts';
import type { Cluster, Scenario } from '../../lesson/scenario.ts';
import type { Intervention, RunSpec } from '../../spec/spec.ts';
import { computeSendPasts } from '../../trace/causality.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { openTrace, type Trace } from '../../trace/trace.ts';
import { swapByDelay, swapInSteps } from './swap-deliveries.ts';

/** @param maxEvents event budget for all runs; no further race is tried once it is spent */
export function* exploreRaces(
  scenario: Scenario,
  spec: RunSpec,
  maxEvents = Infinity,
): Computation<RaceReport, RaceReport> {
  const cluster = buildCluster(scenario, spec);
  const stepper = standardStepper();
  const original = runCluster(cluster, spec, { stepper, record: true });
  assert(original.trace !== null, 'a recorded run must have a trace');
  const trace = openTrace(original.trace);
  const window = isLiveSpec(spec) && !original.followed ? findWindow(trace, original) : null;
  const { all, ...counts } = findRaces(trace, cluster, window);
  const progress = { events: 0, tried: 0, unturned: 0, decisive: [] as DecisiveRace[] };
  const isOver = (): boolean => progress.tried === counts.races || progress.events >= maxEvents;

  const { followed } = original;
  const getInterventions = (race: Race): readonly Intervention[] =>
    followed
      ? swapInSteps({ cluster, spec, followed }, trace, race)
      : swapByDelay(spec, trace, race);

  function tryRace(race: Race): void {
    const interventions = getInterventions(race);
    const recorder = watchOrder(trace, race);
    const options = { stepper, recorder, skipFingerprint: true, skipPayloadText: true };
    const { verdicts, events } = runCluster(cluster, { ...spec, interventions }, options);
    progress.tried++;
    progress.events += events;
    const changed = findChangedVerdicts(original.verdicts, verdicts);
    if (!recorder.isTurned()) progress.unturned++;
    else if (changed.length > 0) {
      progress.decisive.push({
        ...race,
        between: countInputsBetween(trace, race),
        interventions,
        changed,
      });
    }
  }

  const report = () => ({
    ...counts,
    ...(window && { window }),
    ...progress,
    decisive: [...progress.decisive],
    isOver: isOver(),
  });
  for (const race of all) {
    if (isOver()) break;
    tryRace(race);
    yield { result: report };
  }
  return report();
}

type TimeWindow = NonNullable<RaceReport['window']>;

/** A live run's races are sought among at most this many deliveries, on each side of its focus. */
const WINDOW_DELIVERIES = 60;

/**
 * Returns the time before a live run's violation, or else around its last command. Returns null if
 * the whole run is no longer than that.
 */
function findWindow(trace: Trace, { verdicts }: RunResult): TimeWindow | null {
  const deliveries = listEvents(trace, 'deliver');
  const commands = listEvents(trace, 'command');
  if (deliveries.length <= 2 * WINDOW_DELIVERIES) return null;
  const violation = verdicts
    .find(({ outcome, kind }) => {
      return outcome === 'violated' && kind !== 'eventually';
    })
    ?.witness.at(-1);
  const focus = violation ?? commands.at(-1) ?? trace.length;
  const next = bisect(deliveries.length, (index) => getItem(deliveries, index) <= focus);
  const end = Math.min(
    deliveries.length,
    violation === undefined ? next + WINDOW_DELIVERIES : next,
  );
  const near = deliveries.slice(Math.max(0, end - 2 * WINDOW_DELIVERIES), Math.max(1, end));
  return { from: trace.at(getItem(near, 0)), until: trace.at(getItem(near, near.length - 1)) };
}

function listEvents(trace: Trace, kind: TraceEvent['kind']): number[] {
  const events: number[] = [];
  for (let event = 0; event < trace.length; event++)
    if (trace.kind(event) === kind) events.push(event);
  return events;
}

export interface RaceList extends Pick<RaceReport, 'races' | 'inLine'> {
  /** Adjacent pairs first, then pairs with one delivery between them, and so on. */
  readonly all: Generator<Race, undefined>;
}

/** Counts and enumerates the races of a run in O(events × lanes + pairs). */
export function findRaces(
  trace: Trace,
  { network }: Pick<Cluster, 'network'>,
  window: TimeWindow | null = null,
): RaceList {
  const isOnOrderedLink = ({ first, second }: Race): boolean =>
    network.links !== 'unordered' && trace.peerLane(first) === trace.peerLane(second);
  const arrivals = listArrivals(trace, window);
  // Few of a live run's races can be tried, so the latest come first.
  if (window) arrivals.reverse();
  const counts = { races: 0, inLine: 0 };
  for (const pair of listPairs(trace, arrivals))
    counts[isOnOrderedLink(pair) ? 'inLine' : 'races']++;
  function* all(): RaceList['all'] {
    for (const pair of listPairs(trace, arrivals)) if (!isOnOrderedLink(pair)) yield pair;
  }
  return { ...counts, all: all() };
}

/** A delivery from the network. */
interface Arrival {
  readonly event: number;
  /** All arrivals at the same node, and this arrival's index among them. */
  readonly nodeArrivals: readonly number[];
  readonly index: number;
  /** The receiver's latest event in the causal past of the send. */
  readonly lastKnown: number;
}

function listArrivals(trace: Trace, window: TimeWindow | null): Arrival[] {
  const pasts = computeSendPasts(trace);
  const arrivalsByLane = trace.nodes.map((): number[] => []);
  const arrivals: Arrival[] = [];
  for (let event = 0; event < trace.length; event++) {
    const lane = trace.lane(event);
    const sent = trace.cause(event);
    const laneArrivals = arrivalsByLane[lane];
    if (!laneArrivals || trace.kind(event) !== 'deliver' || trace.kind(sent) !== 'send') continue;
    if (window && (trace.at(event) < window.from || trace.at(event) > window.until)) continue;
    arrivals.push({
      event,
      nodeArrivals: laneArrivals,
      index: laneArrivals.length,
      lastKnown: pasts.get(sent)?.[lane] ?? -1,
    });
    laneArrivals.push(event);
  }
  return arrivals;
}

function* listPairs(trace: Trace, arrivals: readonly Arrival[]): Generator<Race> {
  let remaining = arrivals;
  for (let back = 1; remaining.length > 0; back++) {
    remaining = remaining.filter(
      ({ nodeArrivals, index, lastKnown }) => (nodeArrivals[index - back] ?? -1) > lastKnown,
    );
    for (const { event: second, nodeArrivals, index } of remaining) {
      const first = getItem(nodeArrivals, index - back);
      // A duplicate is created when its original arrives, so the two do not race.
      if (trace.cause(first) !== trace.cause(second)) yield { first, second };
    }
  }
}

/** Returns a recorder that detects whether both messages arrived, in swapped order. */
function watchOrder(trace: Trace, race: Race) {
  const awaited = [trace.event(race.second), trace.event(race.first)];
  let arrived = 0;
  return {
    event(event: TraceEvent): void {
      if (event.kind === 'deliver' && isSameMessage(event, awaited[arrived])) arrived++;
    },
    isTurned: () => arrived === awaited.length,
  };
}

function isSameMessage(one: TraceEvent, other: TraceEvent | undefined): boolean {
  if (one.n !== other?.n || one.copy !== other.copy) return false;
  return one.type === other.type && one.node === other.node && one.peer === other.peer;
}

function findChangedVerdicts(
  before: readonly Verdict[],
  after: readonly Verdict[],
): DecisiveRace['changed'] {
  // Work that a swap merely leaves unfinished changes nothing.
  const read = ({ outcome, code }: Verdict) => (code === 'pending' ? 'holds' : outcome);
  return after
    .filter((now) => before.some((was) => was.claim === now.claim && read(was) !== read(now)))
    .map(({ claim, outcome, sentence, premises }) => ({ claim, outcome, sentence, premises }));
}

function countInputsBetween(trace: Trace, { first, second }: Race): number {
  let inputs = 0;
  for (let event = first + 1; event < second; event++) {
    const isInput = trace.kind(event) === 'deliver' || trace.kind(event) === 'timerFired';
    if (isInput && trace.lane(event) === trace.lane(first)) inputs++;
  }
  return inputs;
}
