/**
 * The journal as events of a draft: sends, deliveries and losses, with their causes. The journal
 * does not record losses, so a loss is a message without a receipt.
 */
import { separates, type Partition } from '../../../network/partitions.ts';
import type { DraftEvent } from '../draft.ts';
import type { Join } from './join.ts';
import {
  isClient,
  isClientRequest,
  isSetUp,
  nameRequest,
  type Journal,
  type Message,
} from './journal.ts';

export interface Traffic {
  /** The history's events at their own indices, followed by the messages. */
  readonly events: readonly DraftEvent[];
  /** The lanes of the clients that are not workers of the history. */
  readonly clients: readonly string[];
  readonly hasHiddenSetUp: boolean;
  readonly inFlight: number;
}

/** The partitions that are in place from a time on. */
interface Phase {
  readonly from: number;
  readonly partitions: readonly Partition[];
}

const LOSS_DETAILS = { time: 'estimated from the median latency' };

export function listTraffic(journal: Journal, join: Join, history: readonly DraftEvent[]): Traffic {
  const hidden = findSetUpClients(journal, history);
  const events = [...history];
  const clients = new Set<string>();
  const getLane = (name: string): string => {
    if (isClient(name) && !join.lanes.has(name)) clients.add(name);
    return join.lanes.get(name) ?? name;
  };
  const findFate = createFateFinder(journal, join.offset, history);
  const sends = new Map<Message, number>();
  /** The delivery of each request, and each node's last delivery. */
  const requests = new Map<string, number>();
  const lastReceipts = new Map<string, number>();
  let inFlight = 0;

  const findCause = (message: Message, node: string, answered: string): Partial<DraftEvent> => {
    const { src, dest, body, forwards } = message;
    if (isClientRequest(message)) return { cause: join.operations.get(message)?.begun ?? -1 };
    const cause = requests.get(forwards ? nameRequest(src, dest, body['msg_id']) : answered);
    if (cause !== undefined && events[cause]!.node === node) return { cause };
    return { cause: lastReceipts.get(node) ?? -1, guessed: lastReceipts.has(node) };
  };

  for (const { at: time, isSend, message } of journal.events) {
    const { src, dest, type, body, forwards } = message;
    if (hidden.has(src) || hidden.has(dest)) continue;
    const at = time - join.offset;
    const from = getLane(forwards?.dest ?? src);
    const to = getLane(dest);
    const asked = nameRequest(src, dest, body['msg_id']);
    const answered = nameRequest(dest, src, body['in_reply_to']);
    const request = answered || asked;
    if (!isSend) {
      const cause = sends.get(message) ?? -1;
      sends.delete(message);
      if (asked) requests.set(asked, events.length);
      lastReceipts.set(to, events.length);
      // A delivery inherits the body of its send.
      const data = cause < 0 && { data: body };
      events.push({ at, kind: 'deliver', node: to, peer: from, type, request, cause, ...data });
      continue;
    }
    const begun = join.operations.get(message)?.begun;
    if (begun !== undefined) events[begun] = { ...events[begun]!, request };
    const { cause = -1, guessed = false } = findCause(message, from, answered);
    const sent = events.length;
    events.push({
      at,
      kind: 'send',
      node: from,
      peer: to,
      type,
      data: body,
      request,
      cause,
      guessed,
    });
    const fate = message.received === null ? findFate(message, at) : null;
    if (fate)
      events.push({ ...fate, node: to, peer: from, type, data: body, request, cause: sent });
    else if (message.received === null) inFlight++;
    else sends.set(message, sent);
  }
  return { events, clients: [...clients], hasHiddenSetUp: hidden.size > 0, inFlight };
}

/** Returns the clients that only set up the servers, unless the run got no further than that. */
function findSetUpClients({ events }: Journal, history: readonly DraftEvent[]): Set<string> {
  const clients = new Set<string>();
  const working = new Set<string>();
  for (const { message } of events) {
    if (isClientRequest(message)) (isSetUp(message) ? clients : working).add(message.src);
  }
  if (working.size === 0 && history.length === 0) return new Set();
  return new Set([...clients].filter((client) => !working.has(client)));
}

/** The function returns the loss of an unreceived message, or null if it may be in flight. */
function createFateFinder(
  { events, isComplete }: Journal,
  offset: number,
  history: readonly DraftEvent[],
): (message: Message, at: number) => DraftEvent | null {
  const latencies = Float64Array.from(
    events.filter(({ isSend, message }) => isSend && message.received !== null),
    ({ at, message }) => Math.max(0, message.received! - at),
  ).sort();
  const median = latencies[latencies.length >> 1] ?? 0;
  const longest = latencies.at(-1) ?? Infinity;
  const end = (events.at(-1)?.at ?? 0) - offset;
  const phases = listPhases(history);
  const atSend = followPhases(phases);
  const atArrival = followPhases(phases);
  return ({ src, dest }, at) => {
    const loss = { at: at + median, kind: 'lose', details: LOSS_DETAILS } as const;
    const partitions = [...atSend(at), ...atArrival(loss.at)];
    if (partitions.some((one) => separates(one, src, dest))) return { ...loss, why: 'partition' };
    return isComplete && at + longest < end ? { ...loss, why: 'never received' } : null;
  };
}

function listPhases(history: readonly DraftEvent[]): Phase[] {
  const phases: Phase[] = [{ from: -Infinity, partitions: [] }];
  for (const { at, kind, data } of history) {
    if (kind === 'heal') phases.push({ from: at, partitions: [] });
    if (kind !== 'partition') continue;
    // The history's reader wrote this data from a `Partition`.
    phases.push({ from: at, partitions: [...phases.at(-1)!.partitions, data as Partition] });
  }
  return phases;
}

/** The function returns the partitions in place at a time. The times must not decrease. */
function followPhases(phases: readonly Phase[]): (at: number) => readonly Partition[] {
  let current = 0;
  return (at) => {
    while ((phases[current + 1]?.from ?? Infinity) <= at) current++;
    return phases[current]!.partitions;
  };
}
