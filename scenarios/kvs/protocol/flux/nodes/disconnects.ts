/**
 * Broken connections. A broker tracks the requests that it forwarded (`rpc_track`), and fails them
 * with EHOSTUNREACH if the next hop disconnects. When a client disconnects, the broker notifies the
 * services that the client used (`<service>.disconnect`, RFC 6).
 */
import type { NodeId } from '../../../../../sim-core/base/names.ts';
import type {
  Outgoing,
  PartCall,
  ReplyEffect,
} from '../../../../../sim-core/kernel/parts/effects.ts';
import { ERRNO, hasFlag, getSender, getService } from './messages.ts';
import type { Header, Hop, Rpc, WireMessage } from './messages.ts';
import { withoutClient } from './registering.ts';
import {
  createResponse,
  sendResponse,
  deliverLocalResponse,
  isForwarded,
  createHeader,
  isBroker,
  isForModule,
  forwardRequest,
  parseRequest,
  parseResponse,
  dispatchToModule,
  findNextHop,
  type IncomingResponse,
  type Broker,
  type BrokerResponse,
  type IncomingRequest,
} from './rules.ts';

/** A forwarded request without its payload, and the neighbour that owes the response. */
export type ForwardedRequest = {
  readonly to: NodeId;
  readonly topic: string;
  readonly header: Header;
  readonly request: string;
};

/** A service that a client used, and its rank. */
export type UsedService = Pick<Rpc, 'nodeid'> & { readonly service: string };

/** Notification that a connection broke or was restored. */
export interface LinkChange {
  readonly type: 'link.down' | 'link.up';
  readonly peer: NodeId;
}

/**
 * Tracks a forwarded request unless it expects no response. A disconnect drops all of its client's
 * requests (`rpc_track.c`).
 */
export function track(broker: Broker, input: IncomingRequest): Partial<Broker> {
  const { topic, header, request } = parseRequest(broker, input);
  if (topic.endsWith(DISCONNECT)) return { forwarded: withoutSender(broker, getSender(header)) };
  const hop = findNextHop(broker, input);
  if (header.matchtag === 0 || hasFlag('noresponse', header) || !('to' in hop)) return {};
  return { forwarded: [...broker.forwarded, { to: hop.to, topic, header, request }] };
}

const DISCONNECT = '.disconnect';

function withoutSender({ forwarded }: Broker, sender: Hop): readonly ForwardedRequest[] {
  return forwarded.filter(({ header }) => getSender(header) !== sender);
}

/** Stops tracking a completed request. A stream completes only with an error response. */
export function untrack({ forwarded }: Broker, input: IncomingResponse): Partial<Broker> {
  const { header, errnum } = parseResponse(input);
  if (hasFlag('streaming', header) && errnum === 0) return {};
  const others = forwarded.filter((one) => !isSameRequest(one.header, header));
  return others.length === forwarded.length ? {} : { forwarded: others };
}

function isSameRequest(one: Header, other: Header): boolean {
  return one.matchtag === other.matchtag && getSender(one) === getSender(other);
}

/**
 * Records the service that a client used. Modules are not tracked, since they exit with their
 * broker.
 */
export function recordServiceUse({ used }: Broker, input: IncomingRequest): Partial<Broker> {
  if (!isFromClient(input)) return {};
  const known = used[input.from] ?? [];
  const nodeid = hasFlag('upstream', input.msg) ? 'upstream' : input.msg.nodeid;
  const service = getService(input.type);
  if (known.some((one) => one.service === service && one.nodeid === nodeid)) return {};
  const one: UsedService = { service, ...(nodeid === undefined ? {} : { nodeid }) };
  return { used: { ...used, [input.from]: [...known, one] } };
}

function isFromClient(input: IncomingRequest): input is WireMessage & { readonly msg: Header } {
  return 'msg' in input && !isBroker(input.from);
}

// Rules for link.down.

/** Fails the requests that the disconnected neighbour can no longer respond to. */
export function failRequests(broker: Broker, { peer }: LinkChange): ReplyEffect[] {
  return createErrorResponses(broker, peer).flatMap((response) => sendResponse(broker, response));
}

export function failLocalRequests(broker: Broker, { peer }: LinkChange): PartCall[] {
  return createErrorResponses(broker, peer).flatMap((response) =>
    deliverLocalResponse(broker, response),
  );
}

function createErrorResponses({ forwarded }: Broker, peer: NodeId): BrokerResponse[] {
  return forwarded
    .filter(({ to }) => to === peer)
    .map((request) => createResponse(request, ERRNO.EHOSTUNREACH));
}

/** Notifies the services that a disconnected client used. */
export function sendDisconnects(broker: Broker, { peer }: LinkChange): Outgoing[] {
  const others = createDisconnects(broker, peer).filter((request) => isForwarded(broker, request));
  return others.flatMap((request) => forwardRequest(broker, request));
}

export function sendLocalDisconnects(broker: Broker, { peer }: LinkChange): PartCall[] {
  const localRequests = createDisconnects(broker, peer).filter((request) =>
    isForModule(broker, request),
  );
  return localRequests.map((request) => dispatchToModule(broker, request));
}

function createDisconnects({ used, rank }: Broker, client: NodeId): WireMessage[] {
  return (used[client] ?? []).map(({ service, ...where }) => {
    const rpc: Rpc = { topic: `${service}${DISCONNECT}`, ...where, flags: ['noresponse'] };
    return { type: rpc.topic, from: client, msg: createHeader(rpc, 0, rank) };
  });
}

/** Marks a child as offline, or drops a client's state. */
export function removePeer(broker: Broker, { peer }: LinkChange): Partial<Broker> {
  const { [peer]: _gone, ...used } = broker.used;
  return {
    lost: isBroker(peer) ? [...broker.lost, peer] : broker.lost,
    forwarded: withoutSender(broker, peer).filter(({ to }) => to !== peer),
    subscriptions: broker.subscriptions.filter(({ by }) => by !== peer),
    registered: withoutClient(broker, peer),
    used,
  };
}
