/**
 * Optional event retransmission, which `flux_event_publish(3)` leaves as future work. A broker that
 * sees a sequence gap asks its parent for the missing event. The parent resends it and all later
 * events, which preserves their order. flux-core only logs the gap.
 */
import { address } from '../../base/names.ts';
import type { Outgoing, Payload } from '../../kernel/effects.ts';
import { eventIn, isEvent } from './events.ts';
import type { Wire } from './messages.ts';
import { partOf, rankName, requestOf, topicOf, type Broker, type Taken } from './rules.ts';
import { parentOf } from './tree.ts';

/** An event that this broker forwarded. Its payload has the sequence number. */
export type Kept = { readonly topic: string; readonly payload: Payload };

/** Stores an event for resending. Must run after the event has been numbered. */
export function keep(broker: Broker, input: Taken): Partial<Broker> {
  return broker.kept ? { kept: [...broker.kept, eventIn(broker, input)] } : {};
}

/** True if the event arrives after a gap. It will be resent in order. */
export function isEarly(broker: Broker, input: Wire): boolean {
  return broker.kept !== undefined && isEvent(broker, input) && (input.seq ?? 0) > broker.seq + 1;
}

/** True if the event was already seen, because several early events each caused a resend. */
export function isAgain(broker: Broker, input: Wire): boolean {
  return broker.kept !== undefined && isEvent(broker, input) && (input.seq ?? 0) <= broker.seq;
}

export function askAgain({ tree, rank, seq }: Broker): Outgoing[] {
  const parent = parentOf(tree, rank);
  if (parent === null) return [];
  const msg = { matchtag: 0, flags: ['noresponse'], route: [] };
  const to = address(rankName(parent), 'broker');
  return [{ to, type: 'event.resend', payload: { after: seq, msg } }];
}

export function isResend({ kept }: Broker, input: Taken): boolean {
  return kept !== undefined && topicOf(input) === 'event.resend';
}

export function resend(broker: Broker, input: Taken): Outgoing[] {
  const { payload, header } = requestOf(broker, input);
  const to = partOf(header.route.at(-1) ?? '');
  const missing = (broker.kept ?? []).filter((one) => isAfter(one, Number(payload['after'])));
  return missing.map(({ topic, payload: fields }) => ({ to, type: topic, payload: fields }));
}

function isAfter({ payload }: Kept, seq: number): boolean {
  return Number(payload['seq']) > seq;
}
