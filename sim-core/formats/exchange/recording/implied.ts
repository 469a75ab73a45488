/**
 * Implied events. Logs record sends and receipts, but rarely losses or duplicates.
 *
 *     m1 is sent and never mentioned again            it was lost, at the time it was due
 *     m1 is received twice                            the network duplicated it
 */
import { count } from '../../../base/text/format.ts';
import type { Micros } from '../../../base/time.ts';
import type { Fields } from '../../../base/text/fields.ts';
import { compareEvents, type Log } from './log.ts';
import type { Notices } from '../notices.ts';

/** @param ends end time of the log; messages sent shortly before may still be in flight */
export function addImplied(log: Log, ends: Micros, notices: Notices): void {
  const { times } = log;
  const receipts = collectReceipts(log);
  const due = medianLatency(times, receipts);
  let lost = 0;
  receipts.first.forEach((received, sent) => {
    if (received !== NONE || times[sent]! + due > ends) return;
    add(log, { kind: 'lose', at: times[sent]! + due }, sent);
    lost++;
  });
  for (const [sent, received] of receipts.repeats) addCopies(log, sent, received);
  if (lost === 0) return;
  const messages = `${count(lost, 'message')} ${lost === 1 ? 'was' : 'were'}`;
  notices.add(`${messages} sent but never received, and shown as lost.`);
}

/** Delivery and loss events, indexed by `send` event. */
interface Receipts {
  /** The first receipt in the file, or `NONE`. `NO_MESSAGE` for events other than sends. */
  readonly first: Int32Array;
  /** All receipts of the messages that have more than one. */
  readonly repeats: ReadonlyMap<number, readonly number[]>;
}

const NONE = -1;
/** Also marks a message that the log declares to be still in flight. */
const NO_MESSAGE = -2;

function collectReceipts({ events, causes }: Log): Receipts {
  const repeats = new Map<number, number[]>();
  const first = Int32Array.from(events, ({ kind, underway: inFlight }) => {
    return kind === 'send' && inFlight !== true ? NONE : NO_MESSAGE;
  });
  events.forEach(({ kind, copy = 0 }, event) => {
    if ((kind !== 'deliver' && kind !== 'lose') || copy !== 0) return;
    const sent = causes[event] ?? -1;
    const before = first[sent] ?? NO_MESSAGE;
    const others = repeats.get(sent);
    if (before === NONE) first[sent] = event;
    else if (others) others.push(event);
    else if (before !== NO_MESSAGE) repeats.set(sent, [before, event]);
  });
  return { first, repeats };
}

/** Returns the median latency of the messages that arrived. */
function medianLatency(times: readonly Micros[], { first }: Receipts): Micros {
  const latencies = new Float64Array(first.length);
  let arrived = 0;
  first.forEach((received, sent) => {
    if (received >= 0) latencies[arrived++] = times[received]! - times[sent]!;
  });
  return Math.max(0, latencies.subarray(0, arrived).sort()[arrived >> 1] ?? 0);
}

function addCopies(log: Log, sent: number, received: readonly number[]): void {
  const [first = -1, ...repeats] = received.toSorted((a, b) => compareEvents(log, a, b));
  repeats.forEach((event, number) => {
    const copy = number + 1;
    const copied = add(log, { kind: 'duplicate', at: log.times[first]!, copy }, sent);
    log.after.set(copied, first);
    log.events[event] = { ...log.events[event], copy };
    log.after.set(event, copied);
  });
}

/** Appends an event on the receiving node. */
function add(log: Log, event: Fields & { readonly at: Micros }, sent: number): number {
  log.causes.push(sent);
  log.times.push(event.at);
  return log.events.push({ ...event, node: log.events[sent]?.['peer'] ?? '' }) - 1;
}
