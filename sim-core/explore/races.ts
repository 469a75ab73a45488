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
 * Randomness is keyed, so the run is unchanged up to the first delivery. The first delivery also
 * moves behind everything between the two, so only adjacent deliveries give a pure swap. Each race
 * costs one run, and the number of races can be quadratic in the length of the run.
 */
import { assert } from '../base/assert.ts';
import type { Verdict } from '../checkers/claim.ts';
import { standardStepper } from '../kernel/stepper.ts';
import { builtOf, runBuilt } from '../run/run.ts';
import type { Built, Scenario } from '../run/scenario.ts';
import type { Intervention, RunSpec } from '../run/spec.ts';
import { pastsOfSendings } from '../trace/causality.ts';
import type { TraceEvent } from '../trace/event.ts';
import { openTrace, type Trace } from '../trace/trace.ts';
import type { Spent, Stepwise } from './stepwise.ts';
import { turnedByDelay, turnedInSteps } from './turn-round.ts';

/** Two deliveries at one node, as event indices. */
export interface Race {
  readonly first: number;
  readonly second: number;
}

/** A race that changes a verdict when it is reordered. */
export interface DecisiveRace extends Race {
  /** Number of deliveries and timers on that node between the two. 0 means a pure swap. */
  readonly between: number;
  /** Interventions of the reordered run: the spec's own plus a delay, or reordered steps. */
  readonly interventions: readonly Intervention[];
  /** The reordered run's verdicts for the claims whose outcome changed. */
  readonly changed: readonly Pick<Verdict, 'claim' | 'outcome' | 'sentence' | 'premises'>[];
}

export interface Races extends Spent {
  /** Total number of races in the run. */
  readonly races: number;
  /**
   * Pairs that would race if they did not share an ordered link. They are not counted in `races`.
   */
  readonly inLine: number;
  /** Number of races that were run, starting with the closest pairs. */
  readonly tried: number;
  /** Races that could not be reordered, because the first was lost or the second never arrived. */
  readonly unturned: number;
  /** Decisive races, in the order in which they were tried. */
  readonly decisive: readonly DecisiveRace[];
}

/** @param most event budget for all runs; no further race is tried once it is spent */
export function turnRaces(scenario: Scenario, spec: RunSpec, most = Infinity): Stepwise<Races> {
  const built = builtOf(scenario, spec);
  const stepper = standardStepper();
  const own = runBuilt(built, spec, { stepper, record: true });
  assert(own.trace !== null, 'a recorded run must have a trace');
  const trace = openTrace(own.trace);
  const { all, ...counts } = racesIn(trace, built);
  const found = { events: 0, tried: 0, unturned: 0, decisive: [] as DecisiveRace[] };
  const isOver = (): boolean => found.tried === counts.races || found.events >= most;

  const { followed } = own;
  const turning = (race: Race): readonly Intervention[] =>
    followed
      ? turnedInSteps({ built, spec, followed }, trace, race)
      : turnedByDelay(spec, trace, race);

  function turn(race: Race): void {
    const interventions = turning(race);
    const recorder = watchOrder(trace, race);
    const options = { stepper, recorder, skipFingerprint: true, skipPayloadText: true };
    const { verdicts, events } = runBuilt(built, { ...spec, interventions }, options);
    found.tried++;
    found.events += events;
    const changed = changesOf(own.verdicts, verdicts);
    if (!recorder.isTurned()) found.unturned++;
    else if (changed.length > 0) {
      found.decisive.push({ ...race, between: inputsBetween(trace, race), interventions, changed });
    }
  }

  return {
    advance() {
      const race = isOver() ? undefined : all.next().value;
      if (race) turn(race);
      return !isOver();
    },
    report: () => ({ ...counts, ...found, decisive: [...found.decisive], isOver: isOver() }),
  };
}

export interface RacesIn extends Pick<Races, 'races' | 'inLine'> {
  /** Adjacent pairs first, then pairs with one delivery between them, and so on. */
  readonly all: Generator<Race, undefined>;
}

/** Counts and enumerates the races of a run in O(events × lanes + pairs). */
export function racesIn(trace: Trace, { network }: Pick<Built, 'network'>): RacesIn {
  const isInLine = ({ first, second }: Race): boolean =>
    network.links === 'ordered' && trace.peerLane(first) === trace.peerLane(second);
  const arrivals = arrivalsIn(trace);
  const counts = { races: 0, inLine: 0 };
  for (const pair of pairsOf(trace, arrivals)) counts[isInLine(pair) ? 'inLine' : 'races']++;
  function* all(): RacesIn['all'] {
    for (const pair of pairsOf(trace, arrivals)) if (!isInLine(pair)) yield pair;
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

function arrivalsIn(trace: Trace): readonly Arrival[] {
  const pasts = pastsOfSendings(trace);
  const lines = trace.nodes.map((): number[] => []);
  const arrivals: Arrival[] = [];
  for (let event = 0; event < trace.length; event++) {
    const [lane, sent] = [trace.lane(event), trace.cause(event)];
    const line = lines[lane];
    if (!line || trace.kind(event) !== 'deliver' || trace.kind(sent) !== 'send') continue;
    arrivals.push({
      event,
      nodeArrivals: line,
      index: line.length,
      lastKnown: pasts.get(sent)?.[lane] ?? -1,
    });
    line.push(event);
  }
  return arrivals;
}

function* pairsOf(trace: Trace, arrivals: readonly Arrival[]): Generator<Race> {
  let left = arrivals;
  for (let back = 1; left.length > 0; back++) {
    left = left.filter(
      ({ nodeArrivals, index, lastKnown }) => (nodeArrivals[index - back] ?? -1) > lastKnown,
    );
    for (const { event: second, nodeArrivals, index } of left) {
      const first = nodeArrivals[index - back] ?? -1;
      // A duplicate is created when its original arrives, so the two do not race.
      if (trace.cause(first) !== trace.cause(second)) yield { first, second };
    }
  }
}

/** Returns a recorder that detects whether both messages arrived, in swapped order. */
function watchOrder(trace: Trace, race: Race) {
  const awaited = [trace.event(race.second), trace.event(race.first)];
  let came = 0;
  return {
    event(event: TraceEvent): void {
      if (event.kind === 'deliver' && isSameMessage(event, awaited[came])) came++;
    },
    isTurned: () => came === awaited.length,
  };
}

function isSameMessage(one: TraceEvent, other: TraceEvent | undefined): boolean {
  if (one.n !== other?.n || one.copy !== other.copy) return false;
  return one.type === other.type && one.node === other.node && one.peer === other.peer;
}

function changesOf(before: readonly Verdict[], after: readonly Verdict[]): DecisiveRace['changed'] {
  return after
    .filter((now) => before.some((was) => was.claim === now.claim && was.outcome !== now.outcome))
    .map(({ claim, outcome, sentence, premises }) => ({ claim, outcome, sentence, premises }));
}

function inputsBetween(trace: Trace, { first, second }: Race): number {
  let inputs = 0;
  for (let event = first + 1; event < second; event++) {
    const isInput = trace.kind(event) === 'deliver' || trace.kind(event) === 'timerFired';
    if (isInput && trace.lane(event) === trace.lane(first)) inputs++;
  }
  return inputs;
}
