/**
 * Message transport. A message is numbered when it is sent, and its delivery outcome is decided
 * when it would arrive. An ordered link delivers in send order, and a broken connection loses
 * everything in flight on it.
 *
 *     post --> (link full: drop, or wait) --> (bandwidth) --> travels --> arrives --> received
 *                                                                ^           |
 *                                                                +-- held by a rule, a partition,
 *                                                                    a clog, an intervention
 */
import { assert } from '../../base/assert.ts';
import { later, type Micros } from '../../base/time.ts';
import {
  decideOutcome,
  messageRngKey,
  type DeliveryOutcome,
} from '../../network/delivery-outcome.ts';
import type { FlightEdit, NetworkIntervention, MessageName } from '../../network/interventions.ts';
import type { AddressedMessage } from './run-effects.ts';
import {
  clearStall,
  isConnected,
  markStalled,
  reconnect,
  reconnectCore,
  severAll,
  severLink,
} from './connections.ts';
import { depart, newFlight, recordSend } from './departure.ts';
import { countEvent } from './emit.ts';
import type { Reason } from '../events/event.ts';
import {
  blockSender,
  cancelArrival,
  releaseWaiters,
  leaveLink,
  recordLoss,
  makeRoom,
  scheduleArrival,
  recordDelay,
  recordTransit,
  removeFlight,
} from './flights.ts';
import {
  listLinks,
  nextFlightIntervention,
  findLink,
  getLink,
  refreshLink,
  listInFlight,
  type Flight,
  type LinkState,
} from './links.ts';
import type { ChosenOutcome } from '../schedule/scheduler.ts';
import type { Input } from '../parts/stepper.ts';
import { receive } from './inbox.ts';
import type { Mailbox, NodeState, PartState, World } from './world.ts';

/**
 * Sends a message. Returns false without sending if a full link blocks the sender. The thread then
 * resumes when there is room.
 */
export function postMessage(
  world: World,
  part: PartState,
  message: AddressedMessage,
  cause: number,
): boolean {
  const link = getLink(world, part.node, message.to.node);
  const { connected, capacity } = link.behaviour;
  const isUp = !connected || isConnected(world, link, cause);
  const isFull = isUp && capacity !== null && link.inFlight >= capacity.messages;
  if (isFull && capacity.whenFull === 'block sender') {
    blockSender(world, link, part, cause);
    return false;
  }
  const flight = newFlight(world, link, part, message);
  flight.sent = world.needs.send ? recordSend(world, flight, cause) : countEvent(world);
  if (!isUp) recordLoss(world, flight, 'reset');
  else if (isFull && capacity.whenFull === 'drop newest') recordLoss(world, flight, 'full');
  else {
    if (isFull) dropOldest(world, link);
    depart(world, flight);
  }
  return true;
}

/** Decides and applies the delivery outcome of a message that is due. */
export function arrive(world: World, flight: Flight): void {
  const { link } = flight;
  flight.entry = null;
  const { heldByUser } = world.transport;
  if (heldByUser.size > 0 && heldByUser.has(flight)) return;
  refreshLink(world, link);
  const intervention =
    link.mayIntervene && world.core === null ? nextFlightIntervention(world, flight) : null;
  const outcome = decideOutcome(link, intervention, world.choices, flight);
  switch (outcome.type) {
    case 'pass':
    case 'duplicate':
      return deliverFlight(world, flight, outcome, intervention);
    case 'lose':
      if (outcome.why === 'you') noteIntervention(world, flight, intervention);
      return dropFlight(world, flight, outcome.why);
    case 'reset':
      noteIntervention(world, flight, intervention);
      return dropAndReset(world, flight, 'you');
    case 'delay':
      if (outcome.why === 'you') noteIntervention(world, flight, intervention);
      return delayFlight(world, flight, outcome.why, outcome.by);
    case 'last':
      noteIntervention(world, flight, intervention);
      return awaitOthers(world, flight);
  }
}

/** Applies an outcome chosen by the scheduler, bypassing rules and interventions. */
export function arriveWithOutcome(world: World, flight: Flight, outcome: ChosenOutcome): void {
  flight.entry = null;
  refreshLink(world, flight.link);
  if (outcome !== 'lose')
    return deliverFlight(world, flight, outcome === 'deliver' ? PASS : DUPLICATE, null);
  if (flight.link.behaviour.connected) return dropAndReset(world, flight, 'loss');
  dropFlight(world, flight, 'loss');
}

const PASS: DeliveryOutcome = { type: 'pass' };
const DUPLICATE: DeliveryOutcome = { type: 'duplicate', why: '' };

/** Applies an edit now. Returns false if its message is not in flight, or if nothing changes. */
export function editFlight(world: World, edit: FlightEdit): boolean {
  const from = world.byName.get(edit.from);
  const to = world.byName.get(edit.to);
  const link = from && to ? findLink(world, from, to) : undefined;
  const flight = link && (findFlight(link, edit) ?? findSimilarFlight(world, link, edit));
  if (!link || !flight) return false;
  refreshLink(world, link);
  if (edit.do === 'hold') return holdFlight(world, flight);
  const wasHeld = world.transport.heldByUser.delete(flight);
  if (edit.do === 'release') return wasHeld && releaseFlight(world, flight);
  if (edit.do === 'deliver') deliverNow(world, flight);
  else if (link.behaviour.connected) dropAndReset(world, flight, 'you');
  else dropFlight(world, flight, 'you');
  return true;
}

/** Releases the messages that only the partitions were holding, and reconnects. */
export function partitionsHealed(world: World, cause: number): void {
  for (const link of listLinks(world)) release(world, link);
  reconnect(world, cause);
}

/** Releases the messages on links that are no longer clogged. */
export function clogsChanged(world: World): void {
  for (const link of listLinks(world)) release(world, link);
}

/** Unblocks waiting senders on links whose capacity has grown. */
export function rulesChanged(world: World): void {
  for (const link of listLinks(world)) {
    if (link.waiting.length === 0) continue;
    refreshLink(world, link);
    makeRoom(world, link);
  }
}

/** Releases all messages and senders within the core when liveness mode starts. */
export function healCore(world: World, cause: number): void {
  for (const link of listLinks(world)) {
    release(world, link);
    makeRoom(world, link);
  }
  reconnectCore(world, cause);
}

/** Breaks a crashed node's connections and forgets its blocked senders. */
export function nodeCrashed(world: World, node: NodeState, cause: number): void {
  for (const link of listLinks(world)) if (link.from === node) link.waiting.length = 0;
  severAll(world, node, cause);
}

export function nodeRestarted(world: World, _node: NodeState, cause: number): void {
  reconnect(world, cause);
}

// Dropping.

function dropOldest(world: World, link: LinkState): void {
  if (link.first !== null) dropFlight(world, link.first, 'full');
}

function dropFlight(world: World, flight: Flight, why: Reason): void {
  recordLoss(world, flight, why);
  leaveLink(world, flight);
}

// Delivery.

/** Delivers a message to its node, or drops it if the node is down or the instance is closed. */
function deliverFlight(
  world: World,
  flight: Flight,
  outcome: DeliveryOutcome,
  intervention: NetworkIntervention | null,
): void {
  const { link } = flight;
  if (link.stalled !== null) clearStall(world, link);
  const part = link.to.running ? findReceiver(link.to, flight.toPart) : null;
  if (part === null) return dropFlight(world, flight, link.to.running ? 'closed' : 'down');
  const cause = world.needs.deliver
    ? recordTransit(world, flight, 'deliver', '')
    : countEvent(world);
  if (outcome.type === 'duplicate') {
    if (outcome.why === 'you') noteIntervention(world, flight, intervention);
    duplicateFlight(world, flight, outcome.why);
  }
  // Leave the link only after duplicating, so that a blocked sender cannot take the copy's room on
  // the link.
  leaveLink(world, flight);
  const { type, replyTo, request } = flight;
  const input = toInput(flight);
  receive(world, part.thread, { part, input, type, cause, replyTo, request, timer: null });
}

/** Inputs are immutable, so a message that repeats the previous one shares its input. */
function toInput(flight: Flight): Input {
  const { link, kind, type, payload, version, request } = flight;
  const replyTo = formatAddress(flight.replyTo, flight.fromPart);
  const { input } = kind;
  if (kind.version === version && input?.request === request && input.replyTo === replyTo) {
    return input;
  }
  kind.version = version;
  // Spread the payload last. The opposite order is 50 times slower in V8.
  return (kind.input = { type, from: link.from.name, request, replyTo, ...payload });
}

/** Returns the receiving part, or null for an instance that is not open. */
function findReceiver(node: NodeState, name: string): PartState | null {
  for (const part of node.parts) if (part.name === name) return part;
  assert(name.includes('#'), `a message must have an existing receiver: ${node.name}/${name}`);
  return null;
}

function formatAddress({ node, part }: Mailbox, sender: PartState): string {
  return node === sender.node && part === sender.name ? sender.address : `${node.name}/${part}`;
}

/** Sends a duplicate of a message that has just arrived, with its own latency. */
function duplicateFlight(world: World, flight: Flight, why: '' | 'you'): void {
  const copies = (flight.kind.copies ??= new Map());
  const copy = (copies.get(flight.n) ?? 0) + 1;
  copies.set(flight.n, copy);
  const rngKey = messageRngKey(flight.kind.key, copy, 0);
  const resetFields = {
    attempts: 0,
    applied: 0,
    held: false,
    gone: false,
    before: null,
    after: null,
  };
  const duplicate = { ...flight, copy, rngKey, ...resetFields };
  if (world.recorder) recordTransit(world, duplicate, 'duplicate', why);
  else countEvent(world);
  depart(world, duplicate);
}

/** An ordered link cannot lose a single message, so dropping one breaks the connection. */
function dropAndReset(world: World, flight: Flight, why: 'you' | 'loss'): void {
  removeFlight(world, flight);
  severLink(world, flight.link, recordLoss(world, flight, why));
}

function delayFlight(world: World, flight: Flight, why: Reason, by: Micros | null): void {
  const { link } = flight;
  if (why === 'retransmission') {
    flight.attempts++;
    flight.rngKey = messageRngKey(flight.kind.key, flight.copy, flight.attempts);
  }
  const event = recordDelay(world, flight, why, by);
  if (by !== null) return scheduleArrival(world, flight, later(world.now, by));
  flight.held = true;
  if (link.behaviour.connected) markStalled(world, link, event);
  if (world.transport.heldToLast.length === 0) return;
  for (const one of link.behaviour.ordered ? listInFlight(link) : [flight])
    releaseWaiters(world, one);
}

/** Releases held messages that nothing blocks any longer, in send order. */
function release(world: World, link: LinkState): void {
  refreshLink(world, link);
  if (link.clogged || (link.behaviour.connected && link.partitioned)) return;
  if (link.stalled !== null) clearStall(world, link);
  for (const flight of listInFlight(link))
    if (flight.held) scheduleArrival(world, flight, world.now);
}

// Interventions.

function deliverNow(world: World, flight: Flight): void {
  const { link } = flight;
  for (const one of link.behaviour.ordered ? listInFlight(link) : [flight]) {
    if (flight.gone) break;
    if (one.gone) continue;
    cancelArrival(one);
    deliverFlight(world, one, PASS, null);
  }
}

function holdFlight(world: World, flight: Flight): boolean {
  const { heldByUser } = world.transport;
  if (heldByUser.has(flight)) return false;
  heldByUser.add(flight);
  cancelArrival(flight);
  recordDelay(world, flight, 'you', null);
  return true;
}

/** Records a delay of zero, because the message may have to wait for another reason. */
function releaseFlight(world: World, flight: Flight): true {
  const { link } = flight;
  recordDelay(world, flight, 'you', 0);
  cancelArrival(flight);
  flight.due = world.now;
  if (!link.behaviour.ordered || link.first === flight) scheduleArrival(world, flight, world.now);
  return true;
}

function noteIntervention(
  world: World,
  flight: Flight,
  intervention: NetworkIntervention | null,
): void {
  if (intervention !== null) world.faultSchedule.acted.add(intervention);
  flight.applied++;
}

/**
 * Implements `last`. The message waits for all in-flight messages to its receiver that can still
 * arrive first. It does not wait for messages that a partition or clog holds, or that are
 * themselves waiting to be last.
 */
function awaitOthers(world: World, flight: Flight): void {
  const awaits = listLinks(world).flatMap((link) => listCompetingFlights(link, flight));
  if (awaits.length === 0) return arrive(world, flight);
  recordDelay(world, flight, 'you', null);
  world.transport.heldToLast.push({ flight, awaits: new Set(awaits) });
}

function listCompetingFlights(link: LinkState, flight: Flight): Flight[] {
  if (link.to !== flight.link.to) return [];
  const { ordered } = link.behaviour;
  if (!ordered) return listInFlight(link).filter(({ entry }) => entry !== null);
  return link === flight.link || link.first?.entry === null ? [] : listInFlight(link);
}

function findSimilarFlight(world: World, link: LinkState, edit: FlightEdit): Flight | undefined {
  if (!world.spec.fuzzySteps) return undefined;
  const { heldByUser } = world.transport;
  return listInFlight(link).find((flight) => {
    return flight.type === edit.type && heldByUser.has(flight) === (edit.do === 'release');
  });
}

function findFlight(link: LinkState, { type, n, copy }: MessageName): Flight | undefined {
  return listInFlight(link).find(
    (flight) => flight.type === type && flight.n === n && flight.copy === copy,
  );
}
