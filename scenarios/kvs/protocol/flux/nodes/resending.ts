/**
 * Optional event retransmission, which `flux_event_publish(3)` leaves as future work. A broker that
 * sees a sequence gap asks its parent for the missing event. The parent resends it and all later
 * events, which preserves their order. flux-core only logs the gap.
 */
import { address } from '../../../../../sim-core/base/names.ts';
import type { Outgoing, Payload } from '../../../../../sim-core/kernel/parts/effects.ts';
import { getEvent, isEvent } from './events.ts';
import type { WireMessage } from './messages.ts';
import {
  getAddress,
  rankName,
  parseRequest,
  getTopic,
  type Broker,
  type IncomingRequest,
} from './rules.ts';
import { parentOf } from './tree.ts';

/** An event that this broker forwarded. Its payload has the sequence number. */
export type StoredEvent = { readonly topic: string; readonly payload: Payload };

/** Stores an event for resending. Must run after the event has been numbered. */
export function storeEvent(broker: Broker, input: IncomingRequest): Partial<Broker> {
  return broker.kept ? { kept: [...broker.kept, getEvent(broker, input)] } : {};
}

/**
 * True if resending is on and the event arrives after a gap. The parent will resend it in order.
 */
export function isEarly(broker: Broker, input: WireMessage): boolean {
  return broker.kept !== undefined && isEvent(broker, input) && (input.seq ?? 0) > broker.seq + 1;
}

/** True if the event was already seen, because several early events each caused a resend. */
export function isDuplicate(broker: Broker, input: WireMessage): boolean {
  return broker.kept !== undefined && isEvent(broker, input) && (input.seq ?? 0) <= broker.seq;
}

export function requestResend({ tree, rank, seq }: Broker): Outgoing[] {
  const parent = parentOf(tree, rank);
  if (parent === null) return [];
  const msg = { matchtag: 0, flags: ['noresponse'], route: [] };
  const to = address(rankName(parent), 'broker');
  return [{ to, type: 'event.resend', payload: { after: seq, msg } }];
}

export function isResend({ kept }: Broker, input: IncomingRequest): boolean {
  return kept !== undefined && getTopic(input) === 'event.resend';
}

export function resend(broker: Broker, input: IncomingRequest): Outgoing[] {
  const { payload, header } = parseRequest(broker, input);
  const to = getAddress(header.route.at(-1) ?? '');
  const missing = (broker.kept ?? []).filter((event) => isAfter(event, Number(payload['after'])));
  return missing.map(({ topic, payload: fields }) => ({ to, type: topic, payload: fields }));
}

function isAfter({ payload }: StoredEvent, seq: number): boolean {
  return Number(payload['seq']) > seq;
}
