/**
 * Race margin: the two arrivals at one node whose order decided a verdict.
 *
 * The witness ends with a read, or after a reply. The request behind that end is one arrival. The
 * other is the write that the store's facts show it to have raced with:
 *
 *     too late     the request read a key after a value of the witness had been overwritten
 *     too early    the request read a key before that value, or any value, had arrived
 *     later        the request was rejected because of another client's write
 *
 * If more than one message would have had to be slower, there is no margin.
 */
import { readFact, type FactFields } from '../../../sim-core/checkers/claims/stated.ts';
import type { FactName } from '../../../sim-core/trace/event.ts';
import { isFaultEvent } from '../../../sim-core/trace/faults/event-kinds.ts';
import type { Operation, Spans } from '../../../sim-core/trace/spans.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { memoize } from '../../ui/page/memoize.ts';
import type { Demand } from '../axis/solve-elastic.ts';
import { isMarked, type DisplayVerdict, type Tone } from '../text/tone.ts';

interface Race {
  /** The two `deliver` events. */
  readonly first: number;
  readonly second: number;
  /** Describes the client's request. */
  readonly kind: 'too late' | 'too early' | 'later';
}

export interface RaceMargin extends Race {
  readonly claim: string;
  readonly tone: Tone;
}

interface JudgedRun {
  readonly trace: Trace;
  readonly spans: Spans;
  readonly verdicts: readonly DisplayVerdict[];
}

const cache = new WeakMap<DisplayVerdict, { readonly race: Race | null }>();

/** Returns the margin of the most severe verdict that has one. */
export function findRaceMargin(run: JudgedRun): RaceMargin | undefined {
  if (run.trace.data.isStepwise || run.trace.data.annotations) return undefined;
  for (const verdict of run.verdicts) {
    const { claim, tone, witness } = verdict;
    if (tone === 'holds' || tone === 'unknown' || !isMarked(verdict)) continue;
    const { race } = memoize(cache, verdict, () => ({ race: findRace(run, witness) }));
    if (race) return { ...race, claim, tone };
  }
  return undefined;
}

const BRACKET_WIDTH = 40;

export function demandForRace(
  race: Race | undefined,
  getTime: (event: number) => number,
): Demand[] {
  if (!race) return [];
  return [
    { from: getTime(race.first), until: getTime(race.second), width: BRACKET_WIDTH, rank: 'key' },
  ];
}

/** A request's arrival at the node that serves it, and the read or the reply. */
interface Exchange {
  readonly asked: number;
  readonly answered: number;
}

export function findRace(
  run: Omit<JudgedRun, 'verdicts'>,
  witness: readonly number[],
): Race | null {
  const { trace } = run;
  const last = witness.at(-1) ?? -1;
  const exchange = findExchange(trace, last);
  if (!exchange) return null;
  const call = run.spans.operations.find(({ ended }) => ended === last);
  const race =
    call?.outcome === 'fail'
      ? findRejection(run, exchange, call)
      : findMissedValue(trace, exchange, witness);
  return race && isReversible(trace, race) ? race : null;
}

function findExchange(trace: Trace, event: number): Exchange | null {
  const isRead = trace.kind(event) === 'fact' && trace.type(event) === 'read';
  if (isRead) return { asked: findArrival(trace, event), answered: event };
  const answered = trace.cause(findArrival(trace, event));
  const request = trace.requestNumber(answered);
  for (let asked = answered; asked >= 0 && request !== 0; asked--) {
    const isRequest = trace.requestNumber(asked) === request && isArrival(trace, asked);
    if (isRequest && trace.peerLane(asked) === trace.lane(event)) return { asked, answered };
  }
  return null;
}

function findMissedValue(
  trace: Trace,
  exchange: Exchange,
  witness: readonly number[],
): Race | null {
  const { asked, answered } = exchange;
  const lane = trace.lane(asked);
  const read = listFacts(trace, 'read').findLast(({ event }) => event <= answered);
  if (!read || findArrival(trace, read.event) !== findArrival(trace, answered)) return null;
  const writes = listWrites(trace, read.key);
  const seen = writes.findLastIndex(({ version }) => version <= read.version);
  const beliefs = witness.map((event) => readFact(trace.event(event), 'believes')?.value);
  const wanted = writes.findIndex(({ event, value }, index) => {
    return index !== seen && (witness.includes(event) || beliefs.includes(value));
  });
  const adoptions = listFacts(trace, 'adopted');
  const arrivals = writes.map((write) => {
    const applied = [write, ...adoptions].find(({ event, store, version }) => {
      return trace.lane(event) === lane && store === write.store && version >= write.version;
    });
    return findArrival(trace, applied?.event ?? -1);
  });
  if (wanted > seen || seen < 0)
    return { first: asked, second: arrivals[Math.max(0, wanted)] ?? -1, kind: 'too early' };
  const [first = -1, ...later] = arrivals.slice(wanted + 1, seen + 1);
  const hasOneWriter = later.every((one) => trace.peerLane(one) === trace.peerLane(first));
  return wanted >= 0 && hasOneWriter ? { first, second: asked, kind: 'too late' } : null;
}

/** The call must have expected what the last write replaced: that value or version, or no entry. */
function findRejection(
  { trace, spans }: Omit<JudgedRun, 'verdicts'>,
  { asked }: Exchange,
  call: Operation,
): Race | null {
  const [winner, replaced] = listWrites(trace, call.key)
    .filter(({ event }) => event < asked)
    .reverse();
  const first = findArrival(trace, winner?.event ?? -1);
  const rival = spans.operations.findLast(({ lane, key, begun }) => {
    return lane === trace.peerLane(first) && key === call.key && begun < first;
  });
  if (!winner || !rival) return null;
  // The rival shows which argument is the new value. A swap returns the value that it replaced.
  const expected = Object.entries(call.args).filter(
    ([name, one]) => one !== null && one !== call.key && rival.args[name] !== winner.value,
  );
  const before = [replaced?.value, replaced?.version, rival.value];
  const wouldSucceed =
    expected.length > 0 ? expected.some(([, one]) => before.includes(one)) : !replaced;
  return wouldSucceed ? { first, second: asked, kind: 'later' } : null;
}

/** Returns no writes if several nodes commit the key, because no one node then decides. */
function listWrites(trace: Trace, key: string) {
  const writes = listFacts(trace, 'committed').filter((write) => write.key === key);
  return new Set(writes.map(({ event }) => trace.lane(event))).size > 1 ? [] : writes;
}

/** True if two nodes sent the messages to a third, and the first did not cause the second. */
function isReversible(trace: Trace, { first, second }: Race): boolean {
  if (first < 0 || trace.at(first) >= trace.at(second)) return false;
  // A fault in between would meet the first message if it were slower.
  for (let event = first; event < second; event++)
    if (isFaultEvent(trace.kind(event))) return false;
  let cause = second;
  while (cause > first) cause = trace.cause(cause);
  const hasTwoSenders = trace.peerLane(first) !== trace.peerLane(second);
  return cause !== first && hasTwoSenders && trace.lane(first) === trace.lane(second);
}

/** Returns the arrival of the message that led to an event, or -1. */
function findArrival(trace: Trace, event: number): number {
  let cause = event;
  while (cause >= 0 && !isArrival(trace, cause)) cause = trace.cause(cause);
  return cause;
}

function isArrival(trace: Trace, event: number): boolean {
  return trace.kind(event) === 'deliver' && trace.peerLane(event) !== trace.lane(event);
}

function listFacts<Name extends FactName>(trace: Trace, name: Name) {
  const facts: (FactFields<Name> & { readonly event: number })[] = [];
  for (let event = 0; event < trace.length; event++) {
    const fact = trace.type(event) === name && readFact(trace.event(event), name);
    if (fact) facts.push({ ...fact, event });
  }
  return facts;
}
