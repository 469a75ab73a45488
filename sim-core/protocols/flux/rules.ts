/**
 * Broker rules for requests and responses, following RFC 3, "Request Routing". Events are in
 * `events.ts`, and broken connections are in `broken.ts`.
 */
import { address, type Address, type NodeId } from '../../base/names.ts';
import type { Outgoing, PartCall, Payload, ReplyEffect } from '../../kernel/effects.ts';
import type { Subscription } from './events.ts';
import type { Forwarded, Used } from './broken.ts';
import type { Kept } from './resending.ts';
import {
  answeredBy,
  ERRNO,
  has,
  payloadOf,
  READY,
  responseType,
  serviceOf,
  type Header,
  type Hop,
  type Msg,
  type Rpc,
  type Wire,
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
  readonly forwarded: readonly Forwarded[];
  /** Services to notify when a client disconnects, by client. */
  readonly used: { readonly [client: string]: readonly Used[] };
  /** Events stored for resending. Omitted if resending is off. */
  readonly kept?: readonly Kept[];
  /** Number of earlier crashes. Default: 0. */
  readonly lives?: number;
  /** Default: true, as in flux-core. */
  readonly noticesBreaks?: boolean;
  /** Module requests queued while the broker joins. Default: none. */
  readonly early?: readonly Early[];
};

type Early = Omit<ModuleRpc, 'type' | 'from'>;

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
interface ModuleAnswer {
  readonly type: 'respond';
  readonly from: string;
  readonly msg: Msg;
  readonly errnum: number;
  readonly payload: Payload;
}

/** An incoming request from another process or from a local module. */
export type Taken = Wire | ModuleRpc;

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
export function requestOf(broker: Broker, input: Taken): BrokerRequest {
  if (isModuleRpc(input)) return requestOfModule(broker, input);
  const { type, from, request = '', msg = NO_HEADER } = input;
  const header = { ...msg, route: [...msg.route, from] };
  return { topic: type, header, payload: payloadOf(input), request };
}

const NO_HEADER: Header = { matchtag: 0, route: [] };

function isModuleRpc(input: Taken): input is ModuleRpc {
  return input.type === 'rpc';
}

function requestOfModule(
  { self, rank }: Broker,
  { from, matchtag, rpc, about, module: part = from }: ModuleRpc,
): BrokerRequest {
  const module = address(self, part);
  const header = { ...headerOf(rpc, matchtag, rank), route: [module] };
  const { topic, payload = {} } = rpc;
  return { topic, header, payload, request: about ?? `${module}#${matchtag}` };
}

/** @param rank the sender's rank; "upstream" is relative to it at every hop */
export function headerOf({ nodeid, flags = [] }: Rpc, matchtag: number, rank: number): Header {
  const isUpstream = nodeid === 'upstream';
  const all = isUpstream ? [...flags, 'upstream' as const] : flags;
  const target = isUpstream ? rank : nodeid;
  return {
    matchtag,
    ...(target === undefined ? {} : { nodeid: target }),
    ...(all.length === 0 ? {} : { flags: all }),
    route: [],
  };
}

// Routing.

/** A local service, a neighbour, or a routing error. */
type NextHop = { readonly to: 'here' | NodeId } | { readonly errnum: number };

/**
 * Routes a request. Without a rank, it goes to the first broker with the service on the path to the
 * root. With a rank, it goes there whether or not that rank has the service.
 */
export function wayOf(broker: Broker, input: Taken): NextHop {
  const topic = topicOf(input);
  const header = headerIn(broker, input);
  const { rank } = broker;
  const { nodeid } = header;
  const isUpstream = has('upstream', header);
  if (isUpstream && nodeid === rank) return upward(broker, ERRNO.EHOSTUNREACH);
  if (nodeid === undefined || isUpstream) {
    return serverOf(broker, topic) ?? upward(broker, ERRNO.ENOSYS);
  }
  if (nodeid !== rank) return toward(broker, nodeid);
  return serverOf(broker, topic) ?? { errnum: ERRNO.ENOSYS };
}

export function topicOf(input: Taken): string {
  return isModuleRpc(input) ? input.rpc.topic : input.type;
}

function headerIn({ rank }: Broker, input: Taken): Header {
  return isModuleRpc(input) ? headerOf(input.rpc, input.matchtag, rank) : (input.msg ?? NO_HEADER);
}

function upward({ tree, rank, lost }: Broker, atTheRoot: number): NextHop {
  const parent = parentOf(tree, rank);
  return parent === null ? { errnum: atTheRoot } : neighbour(parent, lost);
}

function toward(broker: Broker, nodeid: number): NextHop {
  const child = childToward(broker.tree, broker.rank, nodeid);
  return child === null ? upward(broker, ERRNO.EHOSTUNREACH) : neighbour(child, broker.lost);
}

function neighbour(rank: number, lost: readonly NodeId[]): NextHop {
  const name = rankName(rank);
  return lost.includes(name) ? { errnum: ERRNO.EHOSTUNREACH } : { to: name };
}

/** Built-in services for events, client services and the broker's state. */
const OWN: readonly string[] = ['event', 'service', 'state-machine'];

/** Finds the local provider of a service: a module, the broker itself or a client. */
function serverOf({ services, registered }: Broker, topic: string): NextHop | null {
  const service = serviceOf(topic);
  if (OWN.includes(service) || Object.hasOwn(services, service)) return { to: 'here' };
  const client = Object.hasOwn(registered, service) ? registered[service] : undefined;
  return client === undefined ? null : { to: client };
}

// Local dispatch and forwarding.

export function isForModule(broker: Broker, input: Taken): boolean {
  const way = wayOf(broker, input);
  if (!('to' in way) || way.to !== 'here') return false;
  const topic = topicOf(input);
  return broker.services[serviceOf(topic)]?.includes(topic) ?? false;
}

export function toModule(broker: Broker, input: Taken): PartCall {
  const { topic, header, payload, request } = requestOf(broker, input);
  const msg = { ...header, topic, request };
  return { part: serviceOf(topic), type: topic, payload: { ...payload, msg } };
}

export function goesOn(broker: Broker, input: Taken): boolean {
  const way = wayOf(broker, input);
  return 'to' in way && way.to !== 'here';
}

export function onward(broker: Broker, input: Taken): Outgoing[] {
  const way = wayOf(broker, input);
  return 'to' in way ? [messageTo(way.to, requestOf(broker, input))] : [];
}

function messageTo(
  neighbour: NodeId,
  { topic, header, payload, request }: BrokerRequest,
): Outgoing {
  return { to: partOf(neighbour), type: topic, payload: { ...payload, msg: header }, request };
}

// Responses follow the route that the request recorded.

/** A response in normalised form. */
export interface Returning {
  readonly topic: string;
  readonly header: Header;
  readonly errnum: number;
  readonly payload: Payload;
  readonly request: string;
}

/** An incoming response from another process or from a local module. */
export type Answered = Wire | ModuleAnswer;

export function isResponse(_broker: Broker, { type }: Wire): boolean {
  return answeredBy(type) !== null;
}

/** Forwards a response to another process, unless it is for a local module. */
export function passBack(broker: Broker, input: Answered): ReplyEffect[] {
  return back(broker, returningOf(input));
}

/** Delivers a response to the local module that sent the request, if any. */
export function passBackHere(broker: Broker, input: Answered): PartCall[] {
  return backHere(broker, returningOf(input));
}

export function returningOf(input: Answered): Returning {
  if (isModuleAnswer(input)) {
    const { topic, request, ...header } = input.msg;
    return { topic, header, errnum: input.errnum, payload: input.payload, request };
  }
  const { type, msg = NO_HEADER, request = '' } = input;
  const { errnum = 0, ...header } = msg;
  const topic = answeredBy(type) ?? type;
  return { topic, header, errnum, payload: payloadOf(input), request };
}

function isModuleAnswer(input: Answered): input is ModuleAnswer {
  return input.type === 'respond';
}

/** Responses from the broker itself. */
export function answer(broker: Broker, input: Taken): ReplyEffect[] {
  return back(broker, ownAnswer(broker, input));
}

export function answerHere(broker: Broker, input: Taken): PartCall[] {
  return backHere(broker, ownAnswer(broker, input));
}

/**
 * Responds for a built-in service, or reports that the service is unknown or unreachable. Only rank
 * 0 publishes.
 */
function ownAnswer(broker: Broker, input: Taken): Returning {
  const asked = requestOf(broker, input);
  const way = wayOf(broker, input);
  if ('errnum' in way) return answerTo(asked, way.errnum);
  switch (asked.topic) {
    case 'event.publish':
      return broker.rank === 0
        ? answerTo(asked, 0, { seq: broker.seq })
        : answerTo(asked, ERRNO.EPROTO);
    case 'event.subscribe':
    case READY:
      return answerTo(asked, 0);
    case 'service.add':
      return answerTo(asked, isRegistered(broker, asked) ? 0 : ERRNO.EEXIST);
    default:
      return answerTo(asked, ERRNO.ENOSYS);
  }
}

/** True if the requesting client has registered this service. */
function isRegistered({ registered }: Broker, { header, payload }: BrokerRequest): boolean {
  return registered[String(payload['service'])] === header.route.at(-1);
}

export function answerTo(
  { topic, header, request }: Omit<BrokerRequest, 'payload'>,
  errnum: number,
  payload: Payload = {},
): Returning {
  return { topic, header, errnum, payload, request };
}

export function back({ self }: Broker, returning: Returning): ReplyEffect[] {
  const { topic, header, errnum, payload, request } = returning;
  const next = wanted(header);
  if (next === null || isModuleOf(self, next)) return [];
  const msg: Header = {
    matchtag: header.matchtag,
    ...(has('streaming', header) ? { flags: ['streaming'] } : {}),
    ...(errnum === 0 ? {} : { errnum }),
    route: header.route.slice(0, -1),
  };
  const to = partOf(next);
  return [{ to, type: responseType(topic), payload: { ...payload, msg }, request }];
}

export function backHere(
  { self }: Broker,
  { topic, header, errnum, payload }: Returning,
): PartCall[] {
  const next = wanted(header);
  if (next === null || !isModuleOf(self, next)) return [];
  const part = next.slice(self.length + 1);
  const { matchtag } = header;
  return [{ part, type: 'response', payload: { topic, matchtag, errnum, payload } }];
}

/** Returns the next hop of a response, or null if the request wants no response. */
function wanted(header: Header): Hop | null {
  return has('noresponse', header) ? null : (header.route.at(-1) ?? null);
}

function isModuleOf(self: NodeId, hop: Hop): boolean {
  return hop.startsWith(`${self}/`);
}

/** Returns the address of a hop. Only brokers have names like `rank1`. */
export function partOf(hop: Hop): Address {
  return address(hop, isBroker(hop) ? 'broker' : 'flux');
}

export function isBroker(hop: Hop): boolean {
  return /^rank\d+$/.test(hop);
}
