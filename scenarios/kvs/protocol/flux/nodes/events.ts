/**
 * Events. Only rank 0 publishes, and it gives each event a sequence number. Brokers forward events
 * down the tree and to subscribers of a topic prefix. Delivery is open loop: there is no
 * acknowledgement or retransmission, and a sequence gap is only logged (`overlay_event_checkseq`).
 */
import type { Outgoing, PartCall, Payload } from '../../../../../sim-core/kernel/parts/effects.ts';
import type { Hop, WireMessage } from './messages.ts';
import {
  getAddress,
  rankName,
  parseRequest,
  getTopic,
  findNextHop,
  type Broker,
  type IncomingRequest,
} from './rules.ts';
import { childrenOf } from './tree.ts';

/** A subscription to a topic prefix. Dots have no special meaning. */
export type Subscription = { readonly by: Hop; readonly topic: string };

// Requests to the broker's built-in service.

/** True for a publish request at the root. Other ranks reject it. */
export function isPublish(broker: Broker, input: IncomingRequest): boolean {
  return broker.rank === 0 && isLocalRequest(broker, input, 'event.publish');
}

export function isSubscribe(broker: Broker, input: IncomingRequest): boolean {
  return isLocalRequest(broker, input, 'event.subscribe');
}

function isLocalRequest(broker: Broker, input: IncomingRequest, method: string): boolean {
  if (getTopic(input) !== method) return false;
  const hop = findNextHop(broker, input);
  return 'to' in hop && hop.to === 'here';
}

/** Assigns the next sequence number, starting at 1. */
export function incrementSeq({ seq }: Broker): Partial<Broker> {
  return { seq: seq + 1 };
}

export function subscribe(broker: Broker, input: IncomingRequest): Partial<Broker> {
  const { header, payload } = parseRequest(broker, input);
  const subscription = { by: header.route.at(-1) ?? '', topic: String(payload['topic']) };
  return { subscriptions: [...broker.subscriptions, subscription] };
}

// True for an event from the parent.

export function isEvent(_broker: Broker, input: IncomingRequest): input is WireMessage {
  return input.type !== 'rpc' && !('msg' in input);
}

/**
 * True if events are missing before this one, or if it is a duplicate. Losses before the first
 * event are not detected.
 */
export function isGap(broker: Broker, input: WireMessage): boolean {
  const { seq: last } = broker;
  const { seq = 0 } = input;
  return isEvent(broker, input) && (seq <= last || (last > 0 && seq > last + 1));
}

export function describeGap({ seq: last }: Broker, { seq = 0 }: WireMessage): string {
  if (seq <= last) return `duplicate event ${seq}`;
  return seq === last + 2 ? `lost event ${last + 1}` : `lost events ${last + 1}-${seq - 1}`;
}

export function recordSeq({ seq: last }: Broker, { seq = 0 }: WireMessage): Partial<Broker> {
  return { seq: Math.max(last, seq) };
}

/** Sends the event to reachable children, then to subscribed clients. */
export function broadcast(broker: Broker, input: IncomingRequest): Outgoing[] {
  const { topic, payload } = getEvent(broker, input);
  const { tree, rank, lost } = broker;
  const children = childrenOf(tree, rank).map(rankName);
  const clients = findSubscribers(broker, topic).filter((hop) => !hop.includes('/'));
  return [...children.filter((child) => !lost.includes(child)), ...clients].map((hop) => ({
    to: getAddress(hop),
    type: topic,
    payload,
  }));
}

/** Delivers the event to subscribed local modules. */
export function broadcastLocally(broker: Broker, input: IncomingRequest): PartCall[] {
  const { topic, payload } = getEvent(broker, input);
  const modules = findSubscribers(broker, topic).filter((hop) => hop.includes('/'));
  return modules.map((hop) => ({ part: hop.slice(broker.self.length + 1), type: topic, payload }));
}

interface Event {
  readonly topic: string;
  /** Includes the sequence number. */
  readonly payload: Payload;
}

/** Returns the event from the parent, or the newly numbered event that this request publishes. */
export function getEvent(broker: Broker, input: IncomingRequest): Event {
  const { payload } = parseRequest(broker, input);
  if (isEvent(broker, input)) return { topic: input.type, payload };
  const { topic, payload: fields = {} } = payload as unknown as Partial<Event>;
  return { topic: topic ?? '', payload: { ...fields, seq: broker.seq } };
}

/** Returns each subscriber once, however many of its subscriptions match. */
function findSubscribers({ subscriptions }: Broker, topic: string): readonly Hop[] {
  const matching = subscriptions.filter((subscription) => topic.startsWith(subscription.topic));
  return [...new Set(matching.map(({ by }) => by))];
}
