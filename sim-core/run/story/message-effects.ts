/** What edits do to messages. A lost, held or released message is why most outcomes change. */
import { isInTransit, type EventKind, type Reason } from '../../trace/event.ts';
import { getDescriptor, readFault } from '../../trace/faults/descriptors.ts';
import { isFaultEvent } from '../../trace/faults/event-kinds.ts';
import type { Trace } from '../../trace/trace.ts';
import { findSend, nameMessage } from '../../trace/words/messages.ts';
import { addClause, toBeat, toWording, type LocatedBeat } from './beat.ts';
import type { Comparison } from './comparison.ts';
import type { LocatedEdit } from './edits.ts';
import { describeEvent, describeFate, describeRoute } from './event-sentences.ts';
import { getMessageKey, isSameEvent } from './unchanged.ts';

/**
 * Says in a clause that an edited message is lost in the unedited run too, or arrives only with the
 * edit. Returns '' otherwise.
 */
export function describeFormerFate(runs: Comparison, { edit, event }: LocatedEdit): string {
  const { trace, unedited, yours } = runs;
  if (!['drop', 'delay', 'deliver', 'last'].includes(edit.do)) return '';
  if (!isInTransit(trace.kind(event)) && trace.kind(event) !== 'deliver') return '';
  const key = getMessageKey(trace, event) ?? '';
  const now = listEnds(trace).get(key);
  const was = listEnds(unedited).get(key);
  if (now === undefined || was === undefined) return '';
  if (!isSameEvent(trace.event(findSend(trace, now)), unedited.event(findSend(unedited, was))))
    return '';
  if (unedited.kind(was) !== 'lose') {
    const isLost = edit.do !== 'drop' && edit.do !== 'deliver' && trace.kind(now) === 'lose';
    return isLost ? `, and then it ${describeFate(trace.event(now))}` : '';
  }
  const fate = describeFate(unedited.event(was));
  return trace.kind(now) === 'lose'
    ? `; even without ${yours}, it ${fate}`
    : `, and it arrives; without ${yours} it ${fate}`;
}

/** Says in a clause why a duplicate does no harm, if the reason is plain. Returns '' otherwise. */
export function describeDuplicate(trace: Trace, { event }: LocatedEdit): string {
  if (trace.kind(event) !== 'duplicate') return '';
  const key = getMessageKey(trace, event);
  const events = Array.from({ length: trace.length - event }, (_, offset) => event + offset);
  const [, second] = events.filter(
    (one) => trace.kind(one) === 'deliver' && getMessageKey(trace, one) === key,
  );
  if (second === undefined) return '';
  const lane = trace.lane(second);
  const caused = new Set([second]);
  for (const one of events)
    if (trace.lane(one) === lane && caused.has(trace.cause(one))) caused.add(one);
  const effects = [...caused].slice(1);
  const { node } = trace.event(second);
  if (effects.some((one) => trace.type(one) === 'recalled'))
    return `, and ${node} answers the second copy from its cache`;
  const readState = (one: number): string => JSON.stringify(trace.stateAt(lane, one)?.parts);
  const isIdle = (one: number): boolean =>
    ['step', 'take', 'call', 'note'].includes(trace.kind(one)) &&
    readState(one) === readState(one - 1);
  return effects.length > 0 && effects.every(isIdle) ? `, and ${node} ignores the second copy` : '';
}

/**
 * Tells one message that a fault stops. It prefers one that led to a changed outcome.
 * @param outcomes events of the unedited run that the edits change
 */
export function tellStoppedMessage(
  runs: Comparison,
  fault: number,
  outcomes: readonly number[],
): LocatedBeat | null {
  const { trace, unedited } = runs;
  // The step of an edited message tells its loss.
  const edited = runs.edits.map(({ event }) => getMessageKey(trace, event));
  const stopped = listStopped(runs, fault).filter((one) => {
    return trace.kind(one) !== 'lose' || !edited.includes(getMessageKey(trace, one));
  });
  const needed = new Set<string | null>();
  for (const outcome of outcomes)
    for (let one = outcome; one >= 0; one = unedited.cause(one))
      needed.add(getMessageKey(unedited, one));
  const event =
    stopped.find((one) => needed.has(getMessageKey(trace, one))) ??
    stopped.find(
      (one) =>
        !isTransport(trace, one) && (trace.peerLane(fault) < 0 || findSend(trace, one) < fault),
    );
  const wording = event === undefined ? null : describeEvent(trace, event);
  if (event === undefined || !wording) return null;
  const isLostLater = trace.kind(event) === 'delay' && findFinalKind(trace, event) === 'lose';
  return addClause(toBeat(event, wording), isLostLater ? ', and is later lost' : '');
}

/** Tells the first message that arrives only because of a heal or a restart. */
export function tellFreedMessage(
  { trace, unedited, yours }: Comparison,
  repair: number,
): LocatedBeat | null {
  if (trace.kind(repair) !== 'heal' && trace.kind(repair) !== 'restart') return null;
  const reason: Reason = trace.kind(repair) === 'heal' ? 'partition' : 'down';
  const formerEnds = listEnds(unedited);
  const stops = new Map<string | null, number>();
  for (let event = 0; event < unedited.length; event++)
    if (unedited.why(event) === reason) stops.set(getMessageKey(unedited, event), event);
  for (const [key, now] of listEnds(trace)) {
    const was = stops.get(key);
    if (now < repair || was === undefined) continue;
    // A held message may arrive just as early, if the scenario heals the partition too.
    const end = formerEnds.get(key) ?? was;
    if (unedited.kind(end) === 'deliver' && unedited.at(end) <= trace.at(now)) continue;
    if (trace.kind(now) !== 'deliver' || isTransport(trace, now)) continue;
    if (!isSameEvent(trace.event(findSend(trace, now)), unedited.event(findSend(unedited, was))))
      continue;
    const event = trace.event(now);
    const fate = describeFate(unedited.event(was));
    const sentence = `${describeRoute(trace, event)} arrives; without ${yours} it ${fate}`;
    return toBeat(now, { sentence, label: `${nameMessage(trace, event)} arrives` });
  }
  return null;
}

/** Tells the sender's next attempt, if it repeats the lost message and arrives. */
export function tellRetry(trace: Trace, loss: number): LocatedBeat | null {
  const lost = trace.event(findSend(trace, loss));
  if (trace.kind(loss) !== 'lose' || lost.request === '') return null;
  for (let index = loss; index < trace.length; index++) {
    if (trace.kind(index) !== 'send' || trace.type(index) !== lost.type) continue;
    const sent = trace.event(index);
    if (sent.node !== lost.node || sent.request !== lost.request) continue;
    if (sent.peer !== lost.peer || sent.text !== lost.text) return null;
    if (findFinalKind(trace, index) !== 'deliver') return null;
    return toBeat(index, toWording(sent.node, `sends ${nameMessage(trace, sent)} again`));
  }
  return null;
}

/** Returns `deliver` or `lose` for an event's message, or null if it stays in flight. */
function findFinalKind(trace: Trace, event: number): EventKind | null {
  const end = listEnds(trace).get(getMessageKey(trace, event) ?? '');
  return end === undefined ? null : trace.kind(end);
}

/** The ways in which each fault stops a message. A pause stops it after its delivery. */
const STOPS: Partial<Record<EventKind, readonly Reason[]>> = {
  crash: ['down', 'reset'],
  pause: [],
  partition: ['partition'],
  clog: ['clog'],
  linkDown: ['reset'],
  lose: ['reset'],
  weather: ['loss', 'retransmission', 'full'],
};

/** Lists the messages that are stopped while a fault lasts, and not so in the unedited run. */
function listStopped({ trace, unedited }: Comparison, start: number): number[] {
  const reasons: readonly string[] | undefined = STOPS[trace.kind(start)];
  if (!reasons) return [];
  const identify = (run: Trace, event: number): string =>
    `${getMessageKey(run, event)} ${run.why(event)}`;
  const former = new Set<string>();
  for (let event = 0; event < unedited.length; event++)
    if (isInTransit(unedited.kind(event))) former.add(identify(unedited, event));
  const fault = readFault(trace.event(start));
  const lanes = [trace.lane(start), trace.peerLane(start)].filter((lane) => lane >= 0);
  const stopped: number[] = [];
  for (let event = start + 1; event < trace.length; event++) {
    const kind = trace.kind(event);
    const later = isFaultEvent(kind) ? readFault(trace.event(event)) : null;
    if (fault && later && getDescriptor(fault).isEndedBy?.(fault, later)) break;
    if (!lanes.every((lane) => lane === trace.lane(event) || lane === trace.peerLane(event)))
      continue;
    if (kind === 'linkUp' && lanes.length > 1) break;
    const isStopped =
      fault?.type === 'pause'
        ? kind === 'deliver' && trace.peerLane(event) !== trace.lane(start)
        : isInTransit(kind) && reasons.includes(trace.why(event));
    if (isStopped && !former.has(identify(trace, event))) stopped.push(event);
  }
  return stopped;
}

function isTransport(trace: Trace, event: number): boolean {
  return trace.data.guide?.transport?.includes(trace.type(event)) ?? false;
}

/** Returns the delivery or loss of each original message, in the order of those events. */
function listEnds(trace: Trace): ReadonlyMap<string, number> {
  const ends = new Map<string, number>();
  for (let event = 0; event < trace.length; event++) {
    const kind = trace.kind(event);
    if ((kind !== 'deliver' && kind !== 'lose') || trace.copy(event) > 0) continue;
    ends.set(getMessageKey(trace, event) ?? '', event);
  }
  return ends;
}
