/**
 * What a log leaves to be understood. Who logs what is sent and received seldom logs what is not:
 *
 *     m1 is sent, and nothing more is said of it      it was lost, when it would have been due
 *     m1 is received twice                            the network made a copy
 */
import { count } from '../../base/numbers-in-words.ts';
import type { Micros } from '../../base/time.ts';
import type { Fields } from '../../base/fields.ts';
import { compareEvents, type Log } from './log.ts';
import type { Notices } from './notices.ts';

/** @param ends when the log does: what was sent shortly before may still be underway */
export function addImplied(log: Log, ends: Micros, notices: Notices): void {
  const { times } = log;
  const receipts = receiptsOf(log);
  const due = usualLatency(times, receipts);
  let lost = 0;
  receipts.first.forEach((received, sent) => {
    if (received !== NONE || times[sent]! + due > ends) return;
    add(log, { kind: 'lose', at: times[sent]! + due }, sent);
    lost++;
  });
  for (const [sent, received] of receipts.again) addCopies(log, sent, received);
  if (lost === 0) return;
  const messages = `${count(lost, 'message')} ${lost === 1 ? 'was' : 'were'}`;
  notices.add(`${messages} sent and never received: shown as lost.`);
}

/** By sending, the events at which the message arrived or was lost. */
interface Receipts {
  /** `NONE`, or the first in the file; `NO_MESSAGE` for other events. */
  readonly first: Int32Array;
  /** All, where there are several. */
  readonly again: ReadonlyMap<number, readonly number[]>;
}

const NONE = -1;
/** Or one of which the log tells by itself that it has no end. */
const NO_MESSAGE = -2;

function receiptsOf({ events, causes }: Log): Receipts {
  const again = new Map<number, number[]>();
  const first = Int32Array.from(events, ({ kind, underway }) => {
    return kind === 'send' && underway !== true ? NONE : NO_MESSAGE;
  });
  events.forEach(({ kind, copy = 0 }, event) => {
    if ((kind !== 'deliver' && kind !== 'lose') || copy !== 0) return;
    const sent = causes[event] ?? -1;
    const before = first[sent] ?? NO_MESSAGE;
    const others = again.get(sent);
    if (before === NONE) first[sent] = event;
    else if (others) others.push(event);
    else if (before !== NO_MESSAGE) again.set(sent, [before, event]);
  });
  return { first, again };
}

/** Half of the messages that arrived took no longer. */
function usualLatency(times: readonly Micros[], { first }: Receipts): Micros {
  const took = new Float64Array(first.length);
  let arrived = 0;
  first.forEach((received, sent) => {
    if (received >= 0) took[arrived++] = times[received]! - times[sent]!;
  });
  return Math.max(0, took.subarray(0, arrived).sort()[arrived >> 1] ?? 0);
}

function addCopies(log: Log, sent: number, received: readonly number[]): void {
  const [first = -1, ...again] = received.toSorted((a, b) => compareEvents(log, a, b));
  again.forEach((event, number) => {
    const copy = number + 1;
    const copied = add(log, { kind: 'duplicate', at: log.times[first]!, copy }, sent);
    log.after.set(copied, first);
    log.events[event] = { ...log.events[event], copy };
    log.after.set(event, copied);
  });
}

/** An event at the receiver's. */
function add(log: Log, event: Fields & { readonly at: Micros }, sent: number): number {
  log.causes.push(sent);
  log.times.push(event.at);
  return log.events.push({ ...event, node: log.events[sent]?.['peer'] ?? '' }) - 1;
}
