/**
 * Broker rules for requests and responses, following RFC 3, "Request Routing". Events are in
 * `events.ts`, and broken connections are in `disconnects.ts`.
 */
import { address, type Address, type NodeId } from '../../../../../sim-core/base/names.ts';
import type {
  Outgoing,
  PartCall,
  Payload,
  ReplyEffect,
} from '../../../../../sim-core/kernel/parts/effects.ts';
import type { Subscription } from './events.ts';
import type { ForwardedRequest, UsedService } from './disconnects.ts';
import type { StoredEvent } from './resending.ts';
import {
  getRequestTopic,
  ERRNO,
  hasFlag,
  getPayload,
  READY,
  responseType,
  getService,
  type Header,
  type Hop,
  type Msg,
  type Rpc,
  type WireMessage,
} from './messages.ts';
import { childToward, parentOf, type Tree } from './tree.ts';

export type Broker = {
  readonly self: NodeId;
  readonly rank: number;
  readonly tree: Tree;
  /** Methods of each locally loaded module. */
  readonly services: { readonly [service: string]: readonly string[] };
  /** Services registered by local clients, each with its client. */
  readonly registered: { readonly [service: string]: NodeId };
  /** Sequence number of the last event published or received, or 0 before the first. */
  readonly seq: number;
  readonly subscriptions: readonly Subscription[];
  /** Children that are not online. */
  readonly lost: readonly NodeId[];
  /** Forwarded requests that are waiting for a response. */
  readonly forwarded: readonly ForwardedRequest[];
  /** Services to notify when a client disconnects, by client. */
  readonly used: { readonly [client: string]: readonly UsedService[] };
  /** Events stored for resending. Omitted if resending is off. */
  readonly kept?: readonly StoredEvent[];
  /** Number of earlier crashes. Default: 0. */
  readonly lives?: number;
  /**
   * True if the broker notices a broken connection to another broker. Default: true, as in
   * flux-core.
   */
  readonly noticesBreaks?: boolean;
  /** True if a restarted broker rejects its children without waiting for a message from them. */
  readonly hasIdleBrokers?: boolean;
  /** Module requests queued while the broker joins. Default: none. */
  readonly early?: readonly QueuedRpc[];
};

type QueuedRpc = Omit<ModuleRpc, 'type' | 'from'>;

/** A module's request for its broker to send an RPC. */
export interface ModuleRpc {
  readonly type: 'rpc';
  /** The module's part. */
  readonly from: string;
  readonly matchtag: number;
  readonly rpc: Rpc;
  /** Id of the parent request, or null if there is none. */
  readonly about: string | null;
  /** The module's part, if the broker queued the request and now replays it. */
  readonly module?: string;
}

/** A module's response to a request. */
interface ModuleResponse {
  readonly type: 'respond';
  readonly from: string;
  readonly msg: Msg;
  readonly errnum: number;
  readonly payload: Payload;
}

/** An incoming request from another process or from a local module. */
export type IncomingRequest = WireMessage | ModuleRpc;

/** A request in normalised form, whether it came from another process or from a local module. */
export interface BrokerRequest {
  readonly topic: string;
  readonly header: Header;
  readonly payload: Payload;
  readonly request: string;
}

export function rankName(rank: number): NodeId {
  return `rank${rank}`;
}

/** Normalises a request. Each hop adds the sender's name to the route, as a ROUTER socket does. */
export function parseRequest(broker: Broker, input: IncomingRequest): BrokerRequest {
  if (isModuleRpc(input)) return parseModuleRequest(broker, input);
  const { type, from, request = '', msg = NO_HEADER } = input;
  const header = { ...msg, route: [...msg.route, from] };
  return { topic: type, header, payload: getPayload(input), request };
}

const NO_HEADER: Header = { matchtag: 0, route: [] };

function isModuleRpc(input: IncomingRequest): input is ModuleRpc {
  return input.type === 'rpc';
}

function parseModuleRequest(
  { self, rank }: Broker,
  { from, matchtag, rpc, about, module: part = from }: ModuleRpc,
): BrokerRequest {
  const module = address(self, part);
  const header = { ...createHeader(rpc, matchtag, rank), route: [module] };
  const { topic, payload = {} } = rpc;
  return { topic, header, payload, request: about ?? `${module}#${matchtag}` };
}

/** @param rank the sender's rank; "upstream" is relative to it at every hop */
export function createHeader({ nodeid, flags = [] }: Rpc, matchtag: number, rank: number): Header {
  const isUpstream = nodeid === 'upstream';
  const allFlags = isUpstream ? [...flags, 'upstream' as const] : flags;
  const target = isUpstream ? rank : nodeid;
  return {
    matchtag,
    ...(target === undefined ? {} : { nodeid: target }),
    ...(allFlags.length === 0 ? {} : { flags: allFlags }),
    route: [],
  };
}

// Routing.

/** A local service, a neighbour, or a routing error. */
type NextHop = { readonly to: 'here' | NodeId } | { readonly errnum: number };

/**
 * Returns a request's next hop. A request without a target rank goes to the first broker with the
 * service on the path to the root. A request with a target rank goes to that rank, whether or not
 * it has the service.
 */
export function findNextHop(broker: Broker, input: IncomingRequest): NextHop {
  const topic = getTopic(input);
  const header = getHeader(broker, input);
  const { rank } = broker;
  const { nodeid } = header;
  const isUpstream = hasFlag('upstream', header);
  if (isUpstream && nodeid === rank) return routeUp(broker, ERRNO.EHOSTUNREACH);
  if (nodeid === undefined || isUpstream) {
    return findLocalService(broker, topic) ?? routeUp(broker, ERRNO.ENOSYS);
  }
  if (nodeid !== rank) return routeToRank(broker, nodeid);
  return findLocalService(broker, topic) ?? { errnum: ERRNO.ENOSYS };
}

export function getTopic(input: IncomingRequest): string {
  return isModuleRpc(input) ? input.rpc.topic : input.type;
}

function getHeader({ rank }: Broker, input: IncomingRequest): Header {
  return isModuleRpc(input)
    ? createHeader(input.rpc, input.matchtag, rank)
    : (input.msg ?? NO_HEADER);
}

function routeUp({ tree, rank, lost }: Broker, errorAtRoot: number): NextHop {
  const parent = parentOf(tree, rank);
  return parent === null ? { errnum: errorAtRoot } : neighbour(parent, lost);
}

function routeToRank(broker: Broker, nodeid: number): NextHop {
  const child = childToward(broker.tree, broker.rank, nodeid);
  return child === null ? routeUp(broker, ERRNO.EHOSTUNREACH) : neighbour(child, broker.lost);
}

function neighbour(rank: number, lost: readonly NodeId[]): NextHop {
  const name = rankName(rank);
  return lost.includes(name) ? { errnum: ERRNO.EHOSTUNREACH } : { to: name };
}

/** Built-in services for events, client services and the broker's state. */
const BUILT_IN_SERVICES: readonly string[] = ['event', 'service', 'state-machine'];

/** Finds the local provider of a service: a module, the broker itself or a client. */
function findLocalService({ services, registered }: Broker, topic: string): NextHop | null {
  const service = getService(topic);
  if (BUILT_IN_SERVICES.includes(service) || Object.hasOwn(services, service))
    return { to: 'here' };
  const client = Object.hasOwn(registered, service) ? registered[service] : undefined;
  return client === undefined ? null : { to: client };
}

// Local dispatch and forwarding.

export function isForModule(broker: Broker, input: IncomingRequest): boolean {
  const hop = findNextHop(broker, input);
  if (!('to' in hop) || hop.to !== 'here') return false;
  const topic = getTopic(input);
  return broker.services[getService(topic)]?.includes(topic) ?? false;
}

export function dispatchToModule(broker: Broker, input: IncomingRequest): PartCall {
  const { topic, header, payload, request } = parseRequest(broker, input);
  const msg = { ...header, topic, request };
  return { part: getService(topic), type: topic, payload: { ...payload, msg } };
}

export function isForwarded(broker: Broker, input: IncomingRequest): boolean {
  const hop = findNextHop(broker, input);
  return 'to' in hop && hop.to !== 'here';
}

export function forwardRequest(broker: Broker, input: IncomingRequest): Outgoing[] {
  const hop = findNextHop(broker, input);
  return 'to' in hop ? [createMessage(hop.to, parseRequest(broker, input))] : [];
}

function createMessage(
  neighbour: NodeId,
  { topic, header, payload, request }: BrokerRequest,
): Outgoing {
  return { to: getAddress(neighbour), type: topic, payload: { ...payload, msg: header }, request };
}

// Responses follow the route that the request recorded.

/** A response in normalised form. */
export interface BrokerResponse {
  readonly topic: string;
  readonly header: Header;
  readonly errnum: number;
  readonly payload: Payload;
  readonly request: string;
}

/** An incoming response from another process or from a local module. */
export type IncomingResponse = WireMessage | ModuleResponse;

export function isResponse(_broker: Broker, { type }: WireMessage): boolean {
  return getRequestTopic(type) !== null;
}

/** Forwards a response to another process, unless it is for a local module. */
export function forwardResponse(broker: Broker, input: IncomingResponse): ReplyEffect[] {
  return sendResponse(broker, parseResponse(input));
}

/** Delivers a response to the local module that sent the request, if any. */
export function forwardLocalResponse(broker: Broker, input: IncomingResponse): PartCall[] {
  return deliverLocalResponse(broker, parseResponse(input));
}

export function parseResponse(input: IncomingResponse): BrokerResponse {
  if (isModuleResponse(input)) {
    const { topic, request, ...header } = input.msg;
    return { topic, header, errnum: input.errnum, payload: input.payload, request };
  }
  const { type, msg = NO_HEADER, request = '' } = input;
  const { errnum = 0, ...header } = msg;
  const topic = getRequestTopic(type) ?? type;
  return { topic, header, errnum, payload: getPayload(input), request };
}

function isModuleResponse(input: IncomingResponse): input is ModuleResponse {
  return input.type === 'respond';
}

/** Responses from the broker itself. */
export function respondAsBroker(broker: Broker, input: IncomingRequest): ReplyEffect[] {
  return sendResponse(broker, createOwnResponse(broker, input));
}

export function respondLocally(broker: Broker, input: IncomingRequest): PartCall[] {
  return deliverLocalResponse(broker, createOwnResponse(broker, input));
}

/**
 * Responds for a built-in service, or reports that the service is unknown or unreachable. Only rank
 * 0 publishes.
 */
function createOwnResponse(broker: Broker, input: IncomingRequest): BrokerResponse {
  const request = parseRequest(broker, input);
  const hop = findNextHop(broker, input);
  if ('errnum' in hop) return createResponse(request, hop.errnum);
  switch (request.topic) {
    case 'event.publish':
      return broker.rank === 0
        ? createResponse(request, 0, { seq: broker.seq })
        : createResponse(request, ERRNO.EPROTO);
    case 'event.subscribe':
    case READY:
      return createResponse(request, 0);
    case 'service.add':
      return createResponse(request, isRegistered(broker, request) ? 0 : ERRNO.EEXIST);
    default:
      return createResponse(request, ERRNO.ENOSYS);
  }
}

/** True if the requesting client has registered this service. */
function isRegistered({ registered }: Broker, { header, payload }: BrokerRequest): boolean {
  return registered[String(payload['service'])] === header.route.at(-1);
}

export function createResponse(
  { topic, header, request }: Omit<BrokerRequest, 'payload'>,
  errnum: number,
  payload: Payload = {},
): BrokerResponse {
  return { topic, header, errnum, payload, request };
}

export function sendResponse({ self }: Broker, response: BrokerResponse): ReplyEffect[] {
  const { topic, header, errnum, payload, request } = response;
  const next = getReturnHop(header);
  if (next === null || isModuleOf(self, next)) return [];
  const msg: Header = {
    matchtag: header.matchtag,
    ...(hasFlag('streaming', header) ? { flags: ['streaming'] } : {}),
    ...(errnum === 0 ? {} : { errnum }),
    route: header.route.slice(0, -1),
  };
  const to = getAddress(next);
  return [{ to, type: responseType(topic), payload: { ...payload, msg }, request }];
}

export function deliverLocalResponse(
  { self }: Broker,
  { topic, header, errnum, payload }: BrokerResponse,
): PartCall[] {
  const next = getReturnHop(header);
  if (next === null || !isModuleOf(self, next)) return [];
  const part = next.slice(self.length + 1);
  const { matchtag } = header;
  return [{ part, type: 'response', payload: { topic, matchtag, errnum, payload } }];
}

/** Returns the next hop of a response, or null if the request wants no response. */
function getReturnHop(header: Header): Hop | null {
  return hasFlag('noresponse', header) ? null : (header.route.at(-1) ?? null);
}

function isModuleOf(self: NodeId, hop: Hop): boolean {
  return hop.startsWith(`${self}/`);
}

/** Returns the address of a hop. Only brokers have names like `rank1`. */
export function getAddress(hop: Hop): Address {
  return address(hop, isBroker(hop) ? 'broker' : 'flux');
}

export function isBroker(hop: Hop): boolean {
  return /^rank\d+$/.test(hop);
}
