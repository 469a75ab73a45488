/** Message departure: numbers a message, records its send, and schedules its arrival. */
import { dropExact, EXACT_FIELD } from '../../conventions/exact.ts';
import { canonical } from '../../base/json.ts';
import { later, type Instant } from '../../base/time.ts';
import { utf8Length } from '../../base/text/utf8-length.ts';
import { drawOffset, drawTravelTime, transmissionTime } from '../../network/delivery-outcome.ts';
import { draft, record } from './emit.ts';
import { scheduleArrival } from './flights.ts';
import { appendFlight, getTypeCounter, type Flight, type LinkState } from './links.ts';
import type { AddressedMessage } from './run-effects.ts';
import type { PartState, World } from './world.ts';

/** Numbers a message, and counts its payload towards the run's bound. */
export function newFlight(
  world: World,
  link: LinkState,
  part: PartState,
  { to, type, payload, request, replyTo, reply }: AddressedMessage,
): Flight {
  const kind = getTypeCounter(world, link, type);
  kind.summary.update(payload);
  world.bytes += kind.summary.bytes;
  const needsText = world.needsPayloadText || link.behaviour.bytesPerSecond !== null;
  return {
    happens: 'deliver',
    link,
    kind,
    fromPart: part,
    toPart: to.part,
    replyTo: replyTo ?? { node: part.node, part: part.name },
    reply,
    type,
    n: kind.count++,
    copy: 0,
    request,
    payload,
    text: needsText ? kind.summary.getText(payload) : '',
    version: kind.summary.version,
    sent: -1,
    seq: link.sent++,
    rngKey: kind.key,
    due: world.now,
    attempts: 0,
    applied: 0,
    held: false,
    gone: false,
    entry: null,
    before: null,
    after: null,
  };
}

export function recordSend(world: World, flight: Flight, cause: number): number {
  const { link } = flight;
  const event = draft(world, 'send', flight.type, cause);
  event.node = link.from.name;
  event.part = flight.fromPart.name;
  event.peer = link.to.name;
  event.peerPart = flight.toPart;
  event.n = flight.n;
  event.request = flight.request;
  event.data = flight.payload;
  event.text = flight.text;
  return record(world, event);
}

/** Draws a copy's latency and schedules its arrival. */
export function depart(world: World, flight: Flight): void {
  const { link } = flight;
  const { behaviour } = link;
  appendFlight(flight);
  link.offset ??= drawOffset(behaviour, world.choices, link.name);
  const latency = link.offset + drawTravelTime(behaviour, world.choices, flight);
  flight.due = later(transmit(world, flight), latency);
  if (!behaviour.ordered || link.first === flight) scheduleArrival(world, flight, flight.due);
}

/**
 * Returns the time at which transmission ends. A link transmits one message at a time. A message's
 * size is its canonical payload, without an exact value, plus its type.
 */
function transmit(world: World, { link, text, payload, type }: Flight): Instant {
  const { bytesPerSecond } = link.behaviour;
  if (bytesPerSecond === null) return world.now;
  const begins = link.freeAt > world.now ? link.freeAt : world.now;
  const sent = EXACT_FIELD in payload ? canonical(dropExact(payload)) : text;
  link.freeAt = later(
    begins,
    transmissionTime(utf8Length(sent) + utf8Length(type), bytesPerSecond),
  );
  return link.freeAt;
}
