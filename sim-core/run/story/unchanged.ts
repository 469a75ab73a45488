/**
 * The part of an edited run that is as in the unedited run. An author saw only unedited runs, so an
 * authored sentence is trusted only there.
 */
import { lightCone } from '../../trace/causality.ts';
import { isInTransit, isLeftOpen, type TraceEvent } from '../../trace/event.ts';
import { isFaultEvent } from '../../trace/faults/event-kinds.ts';
import type { Trace } from '../../trace/trace.ts';
import { findSend } from '../../trace/words/messages.ts';
import { continuesHandler, findTrigger } from './beat.ts';

const FIELDS = [
  ...(['at', 'kind', 'node', 'part', 'peer', 'peerPart', 'type'] as const),
  ...(['n', 'copy', 'why', 'text'] as const),
];

export function isSameEvent(a: TraceEvent, b: TraceEvent): boolean {
  return FIELDS.every((field) => a[field] === b[field]);
}

/** Finds the event of another run in this one. */
export function findSameEvent(trace: Trace, event: TraceEvent): number | undefined {
  for (let own = trace.lastBefore(event.at); own >= 0 && trace.at(own) === event.at; own--) {
    if (isSameEvent(event, trace.event(own))) return own;
  }
  return undefined;
}

/** Faults that change no node's state, and have an effect only through a message or a write. */
const PASSIVE_FAULTS: readonly string[] = ['partition', 'heal', 'slowSync'];

/**
 * True if the edited run is the unedited run plus passive faults and pauses, which therefore
 * affected nothing. The unedited run must have no passive fault, and no pause of the same node,
 * because its story could speak of them.
 */
export function hasOnlyIdleFaults(trace: Trace, unedited: Trace): boolean {
  const events = Array.from({ length: unedited.length }, (_, event) => event);
  const paused = events.filter((one) => isPause(unedited, one)).map((one) => unedited.lane(one));
  let other = 0;
  for (let event = 0; event < trace.length; event++) {
    if (PASSIVE_FAULTS.includes(trace.kind(event))) continue;
    if (isPause(trace, event) && !paused.includes(trace.lane(event))) continue;
    if (other >= unedited.length || !isSameEvent(trace.event(event), unedited.event(other++)))
      return false;
  }
  return other === unedited.length;
}

function isPause(trace: Trace, event: number): boolean {
  return trace.kind(event) === 'pause' || trace.kind(event) === 'resume';
}

/**
 * Returns a test for an event and its counterpart in the unedited run. It passes if:
 *
 * - the two events and their causal pasts are equal, including their times;
 * - all earlier facts, operations and faults are equal, on every node;
 * - the messages that the event's handler sends arrive, or are lost, as in the unedited run.
 */
export function createUnchangedTest(trace: Trace, unedited: Trace) {
  const findChange = (isCompared: (run: Trace, event: number) => boolean): [number, number] => {
    const next = (run: Trace, from: number): number => {
      let event = from;
      while (event < run.length && !isCompared(run, event)) event++;
      return event;
    };
    let own = next(trace, 0);
    let other = next(unedited, 0);
    while (own < trace.length && other < unedited.length) {
      if (!isSameEvent(trace.event(own), unedited.event(other))) break;
      own = next(trace, own + 1);
      other = next(unedited, other + 1);
    }
    return [own, other];
  };
  const [limit, otherLimit] = findChange(isSignificant);
  const laneLimits = trace.nodes.map((_, lane) => {
    return findChange((run, event) => run.lane(event) === lane && !isInTransit(run.kind(event)))[0];
  });
  const fates = listFates(trace);
  const otherFates = listFates(unedited);
  const hasSameFate = (event: number): boolean => {
    const key = getMessageKey(trace, event);
    return key === null || fates.get(key) === otherFates.get(key);
  };
  return (event: number, counterpart: number): boolean => {
    if (event < 0 || counterpart < 0 || event >= limit || counterpart >= otherLimit) return false;
    const own = trace.event(event);
    if (!isSameEvent(own, unedited.event(counterpart)) || isLeftOpen(own)) return false;
    // A network event has no causal past, but its sentence is about the nodes' states.
    const past = own.node === '' ? laneLimits.map(() => event) : lightCone(trace, event).past;
    if (past.some((last, lane) => last >= (laneLimits[lane] ?? 0))) return false;
    let one = own.kind === 'linkDown' ? event : findTrigger(trace, event);
    while (hasSameFate(one)) if (!continuesHandler(trace, ++one)) return true;
    return false;
  };
}

/** Counts the events with which both runs start. */
export function countSharedEvents(trace: Trace, unedited: Trace): number {
  const length = Math.min(trace.length, unedited.length);
  let shared = 0;
  while (shared < length && isSameEvent(trace.event(shared), unedited.event(shared))) shared++;
  return shared;
}

/** Returns the last delivery or loss of the messages that are in flight at this event. */
export function findLastArrival(trace: Trace, event: number): number {
  for (let one = trace.length - 1; one > event; one--) {
    const isArrival = trace.kind(one) === 'deliver' || trace.kind(one) === 'lose';
    if (isArrival && trace.at(findSend(trace, one)) <= trace.at(event)) return one;
  }
  return event;
}

function isSignificant(trace: Trace, event: number): boolean {
  const kind = trace.kind(event);
  return kind === 'fact' || kind === 'begin' || kind === 'end' || isFaultEvent(kind);
}

/** Returns what happens to each message after its send, and when. */
function listFates(trace: Trace): ReadonlyMap<string, string> {
  const fates = new Map<string, string>();
  for (let event = 0; event < trace.length; event++) {
    const key = getMessageKey(trace, event);
    if (key === null) continue;
    const fate = `${trace.kind(event)} ${trace.why(event)} ${trace.at(event)};`;
    fates.set(key, `${fates.get(key) ?? ''}${fate}`);
  }
  return fates;
}

/** Identifies the message of a send, a delivery or a fault in transit. */
export function getMessageKey(trace: Trace, event: number): string | null {
  const kind = trace.kind(event);
  if (kind !== 'send' && kind !== 'deliver' && !isInTransit(kind)) return null;
  const ends = [trace.lane(event), trace.peerLane(event)];
  return [kind === 'send' ? ends : ends.reverse(), trace.type(event), trace.data.n[event]].join();
}
