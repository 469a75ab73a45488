/**
 * Events. Only rank 0 publishes, and it gives each event a sequence number. Brokers forward events
 * down the tree and to subscribers of a topic prefix. Delivery is open loop: there is no
 * acknowledgement or retransmission, and a sequence gap is only logged (`overlay_event_checkseq`).
 */
import type { Outgoing, PartCall, Payload } from '../../kernel/effects.ts';
import type { Hop, Wire } from './messages.ts';
import { partOf, rankName, requestOf, topicOf, wayOf, type Broker, type Taken } from './rules.ts';
import { childrenOf } from './tree.ts';

/** A subscription to a topic prefix. Dots have no special meaning. */
export type Subscription = { readonly by: Hop; readonly topic: string };

// Requests to the broker's built-in service.

/** True for a publish request at the root. Other ranks reject it. */
export function isPublish(broker: Broker, input: Taken): boolean {
  return broker.rank === 0 && isFor(broker, input, 'event.publish');
}

export function isSubscribe(broker: Broker, input: Taken): boolean {
  return isFor(broker, input, 'event.subscribe');
}

function isFor(broker: Broker, input: Taken, method: string): boolean {
  if (topicOf(input) !== method) return false;
  const way = wayOf(broker, input);
  return 'to' in way && way.to === 'here';
}

/** Assigns the next sequence number, starting at 1. */
export function number({ seq }: Broker): Partial<Broker> {
  return { seq: seq + 1 };
}

export function subscribe(broker: Broker, input: Taken): Partial<Broker> {
  const { header, payload } = requestOf(broker, input);
  const subscription = { by: header.route.at(-1) ?? '', topic: String(payload['topic']) };
  return { subscriptions: [...broker.subscriptions, subscription] };
}

// True for an event from the parent.

export function isEvent(_broker: Broker, input: Taken): input is Wire {
  return input.type !== 'rpc' && !('msg' in input);
}

/** True for a sequence gap or a duplicate. Losses before the first event are not detected. */
export function isGap(broker: Broker, input: Wire): boolean {
  const { seq: last } = broker;
  const { seq = 0 } = input;
  return isEvent(broker, input) && (seq <= last || (last > 0 && seq > last + 1));
}

export function gapWords({ seq: last }: Broker, { seq = 0 }: Wire): string {
  if (seq <= last) return `duplicate event ${seq}`;
  return seq === last + 2 ? `lost event ${last + 1}` : `lost events ${last + 1}-${seq - 1}`;
}

export function hear({ seq: last }: Broker, { seq = 0 }: Wire): Partial<Broker> {
  return { seq: Math.max(last, seq) };
}

/** Sends the event to reachable children, then to subscribed clients. */
export function spread(broker: Broker, input: Taken): Outgoing[] {
  const { topic, payload } = eventIn(broker, input);
  const { tree, rank, lost } = broker;
  const children = childrenOf(tree, rank).map(rankName);
  const clients = subscribersTo(broker, topic).filter((hop) => !hop.includes('/'));
  return [...children.filter((child) => !lost.includes(child)), ...clients].map((hop) => ({
    to: partOf(hop),
    type: topic,
    payload,
  }));
}

/** Delivers the event to subscribed local modules. */
export function spreadHere(broker: Broker, input: Taken): PartCall[] {
  const { topic, payload } = eventIn(broker, input);
  const modules = subscribersTo(broker, topic).filter((hop) => hop.includes('/'));
  return modules.map((hop) => ({ part: hop.slice(broker.self.length + 1), type: topic, payload }));
}

interface Event {
  readonly topic: string;
  /** Includes the sequence number. */
  readonly payload: Payload;
}

/** Returns the event from the parent, or the newly numbered event that this request publishes. */
export function eventIn(broker: Broker, input: Taken): Event {
  const { payload } = requestOf(broker, input);
  if (isEvent(broker, input)) return { topic: input.type, payload };
  const { topic, payload: fields = {} } = payload as unknown as Partial<Event>;
  return { topic: topic ?? '', payload: { ...fields, seq: broker.seq } };
}

/** Returns each subscriber once, however many of its subscriptions match. */
function subscribersTo({ subscriptions }: Broker, topic: string): readonly Hop[] {
  const matching = subscriptions.filter((one) => topic.startsWith(one.topic));
  return [...new Set(matching.map(({ by }) => by))];
}
