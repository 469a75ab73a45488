/**
 * Saving, restoring and describing in-flight messages. Descriptions omit sequence numbers and
 * times.
 */
import type { LooseJson } from '../../base/json.ts';
import { appendFlight, listLinks, type Flight } from '../world/links.ts';
import type { World } from '../world/world.ts';

/** Two messages with the same description have the same effect on arrival. */
export function describeMessage(flight: Flight): LooseJson {
  const { link, fromPart, toPart, replyTo, type, request, payload, held } = flight;
  const to = `${link.to.name}/${toPart}`;
  const replyAddress = `${replyTo.node.name}/${replyTo.part}`;
  return [fromPart.address, to, type, payload, request, replyAddress, held];
}

export function saveMessage(flight: Flight): Flight {
  return { ...flight, entry: null, before: null, after: null };
}

/** Resets all links and connections to their unused state. */
export function clearLinks(world: World): void {
  world.transport.connections.length = 0;
  for (const link of listLinks(world)) {
    link.first = link.last = link.stalled = null;
    link.inFlight = link.sent = link.waiting.length = 0;
    link.freeAt = world.now;
  }
}

/** Appends a saved message to its link without scheduling its arrival. */
export function loadMessage(world: World, saved: Flight): Flight {
  const flight = { ...saved };
  const { link } = flight;
  appendFlight(flight);
  if (flight.held && link.behaviour.connected) link.stalled = { since: world.now, event: -1 };
  return flight;
}
