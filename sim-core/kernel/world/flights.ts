/**
 * In-flight messages: scheduling, delaying and dropping them, and recording those events. On an
 * ordered link only the first message is in the event queue, and the others wait behind it.
 */
import type { Instant } from '../../base/time.ts';
import type { QueueEntry } from '../schedule/event-queue.ts';
import { draft, draftForPart, record, setData, countEvent, type DraftEvent } from './emit.ts';
import type { EventKind, Reason } from '../events/event.ts';
import type { PendingAction } from './perform.ts';
import { resumeStep } from './inbox.ts';
import { unlinkFlight, type BlockedSender, type Flight, type LinkState } from './links.ts';
import { ACTION_CLASS } from '../schedule/scheduler.ts';
import type { NodeState, PartState, World } from './world.ts';

/** Schedules a message's arrival. */
export function scheduleArrival(world: World, flight: Flight, at: Instant): void {
  const { link } = flight;
  const entry: QueueEntry<PendingAction> = {
    at,
    class: ACTION_CLASS.delivery,
    target: link.to.index,
    source: link.from.index,
    seq: flight.seq,
    copy: flight.copy,
    name: flight.type,
    action: flight,
    cancelled: false,
  };
  flight.entry = entry;
  flight.held = false;
  world.queue.add(entry);
}

export function cancelArrival(flight: Flight): void {
  if (flight.entry !== null) flight.entry.cancelled = true;
  flight.entry = null;
}

/** Removes a message from its link, schedules the next one and unblocks waiting senders. */
export function leaveLink(world: World, flight: Flight): void {
  const { link } = flight;
  const wasFirst = link.first === flight;
  removeFlight(world, flight);
  if (link.behaviour.ordered && wasFirst && link.first !== null) {
    const { due } = link.first;
    scheduleArrival(world, link.first, due > world.now ? due : world.now);
  }
  if (link.waiting.length > 0) makeRoom(world, link);
}

/** Removes a message without scheduling the next one, for when the whole link is emptied. */
export function removeFlight(world: World, flight: Flight): void {
  cancelArrival(flight);
  unlinkFlight(flight);
  if (world.transport.heldToLast.length > 0) releaseWaiters(world, flight);
}

/**
 * Releases the held messages that wait for this flight. Those that waited for no other flight
 * arrive now.
 */
export function releaseWaiters(world: World, flight: Flight): void {
  const { heldToLast } = world.transport;
  for (const last of [...heldToLast]) {
    last.awaits.delete(flight);
    if (last.flight !== flight && last.awaits.size > 0) continue;
    heldToLast.splice(heldToLast.indexOf(last), 1);
    if (!last.flight.gone && last.flight !== flight) scheduleArrival(world, last.flight, world.now);
  }
}

/** Records the loss of a message that is already off its link, and returns the event index. */
export function recordLoss(world: World, flight: Flight, why: Reason): number {
  return world.needs.lose ? recordTransit(world, flight, 'lose', why) : countEvent(world);
}

/** Records a delay of `by` microseconds, or an indefinite one if `by` is null. */
export function recordDelay(world: World, flight: Flight, why: Reason, by: number | null): number {
  if (!world.recorder) return countEvent(world);
  return record(world, setData(draftForTransit(world, flight, 'delay', why), { by }));
}

/** Records a message event on the receiver's lane, with the send as its cause. */
export function recordTransit(world: World, flight: Flight, kind: EventKind, why: string): number {
  const event = draftForTransit(world, flight, kind, why);
  event.data = flight.payload;
  event.text = flight.text;
  return record(world, event);
}

/** Records a node's event about its connection to a peer. */
export function recordLink(
  world: World,
  kind: 'linkDown' | 'linkUp',
  [node, peer]: readonly [NodeState, NodeState],
  cause: number,
): number {
  const event = draft(world, kind, '', cause);
  event.node = node.name;
  event.peer = peer.name;
  return record(world, event);
}

/** Blocks a thread mid-step because the link is full. */
export function blockSender(world: World, link: LinkState, part: PartState, cause: number): void {
  const event = draftForPart(part, world, 'blocked', '');
  event.cause = cause;
  event.peer = link.to.name;
  event.why = 'full';
  link.waiting.push({ thread: part.thread, part, event: record(world, event) });
}

/** Unblocks as many senders as there is room for. */
export function makeRoom(world: World, link: LinkState): void {
  const { capacity } = link.behaviour;
  let room = capacity === null ? link.waiting.length : capacity.messages - link.inFlight;
  for (; room > 0 && link.waiting.length > 0; room--)
    unblockSender(world, link, link.waiting.shift());
}

/** Unblocks all senders, even if the link has no room. */
export function unblockAll(world: World, link: LinkState): void {
  for (const waiter of link.waiting.splice(0)) unblockSender(world, link, waiter);
}

function unblockSender(world: World, link: LinkState, waiter: BlockedSender | undefined): void {
  if (waiter === undefined) return;
  const { thread, part } = waiter;
  const event = draftForPart(part, world, 'unblocked', '');
  event.cause = waiter.event;
  event.peer = link.to.name;
  event.why = 'full';
  record(world, event);
  resumeStep(world, thread);
}

function draftForTransit(world: World, flight: Flight, kind: EventKind, why: string): DraftEvent {
  const { link } = flight;
  const event = draft(world, kind, flight.type, flight.sent);
  event.node = link.to.name;
  event.part = flight.toPart;
  event.peer = link.from.name;
  event.peerPart = flight.fromPart.name;
  event.n = flight.n;
  event.copy = flight.copy;
  event.request = flight.request;
  event.why = why;
  return event;
}
