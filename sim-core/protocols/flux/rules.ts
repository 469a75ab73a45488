/**
 * What a broker does with requests and responses, after RFC 3, "Request Routing". Events are in
 * `events.ts`, broken connections in `broken.ts`.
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
  /** Modules that are loaded here, with the methods that each has. */
  readonly services: { readonly [service: string]: readonly string[] };
  /** Services of clients that are connected here, with their clients. */
  readonly registered: { readonly [service: string]: NodeId };
  /** Number of the event that was last published, or heard of; 0 before the first. */
  readonly seq: number;
  readonly subscriptions: readonly Subscription[];
  /** Children that are not online. */
  readonly lost: readonly NodeId[];
  /** Requests that other brokers have yet to answer. */
  readonly forwarded: readonly Forwarded[];
  /** By client: the services that are to be told when it is gone. */
  readonly used: { readonly [client: string]: readonly Used[] };
  /** Events that went through here. Left out: it sends none again. */
  readonly kept?: readonly Kept[];
  /** How often it has died before; left out: never. */
  readonly lives?: number;
  /** Left out: as in the original. */
  readonly noticesBreaks?: boolean;
  /** What its modules ask for while it joins; left out: nothing. */
  readonly early?: readonly Early[];
};

type Early = Omit<ModuleRpc, 'type' | 'from'>;

/** A module asks its broker to send a request for it. */
export interface ModuleRpc {
  readonly type: 'rpc';
  /** The module's part. */
  readonly from: string;
  readonly matchtag: number;
  readonly rpc: Rpc;
  /** Whose request it is part of; null: one of its own. */
  readonly about: string | null;
  /** The module's part, where the broker itself has kept the request for it. */
  readonly module?: string;
}

/** A module answers a request that it was given. */
interface ModuleAnswer {
  readonly type: 'respond';
  readonly from: string;
  readonly msg: Msg;
  readonly errnum: number;
  readonly payload: Payload;
}

/** A request as it comes in: from another process, or from a module of this one. */
export type Taken = Wire | ModuleRpc;

/** The current request, whether it came from another process or from a module of this one. */
export interface BrokerRequest {
  readonly topic: string;
  readonly header: Header;
  readonly payload: Payload;
  readonly request: string;
}

export function rankName(rank: number): NodeId {
  return `rank${rank}`;
}

/** Each hop adds the name of the sender, as a ROUTER socket does. */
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

/** @param rank the sender's: "upstream" is above it, whichever broker passes the request on */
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

// Where a request goes.

/** To a service of this rank, to a neighbour, or nowhere, with the error that says so. */
type NextHop = { readonly to: 'here' | NodeId } | { readonly errnum: number };

/**
 * To any rank: the first service of this name on the way to the root. To one rank: there, whether
 * or not it has the service.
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

/** The broker's own: events, services of clients, its state. */
const OWN: readonly string[] = ['event', 'service', 'state-machine'];

/** A module, the broker itself, or a client. */
function serverOf({ services, registered }: Broker, topic: string): NextHop | null {
  const service = serviceOf(topic);
  if (OWN.includes(service) || Object.hasOwn(services, service)) return { to: 'here' };
  const client = Object.hasOwn(registered, service) ? registered[service] : undefined;
  return client === undefined ? null : { to: client };
}

// Serving it here, or passing it on.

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

// Answers find back by the names that the request gathered.

/** An answer, on its way back. */
export interface Returning {
  readonly topic: string;
  readonly header: Header;
  readonly errnum: number;
  readonly payload: Payload;
  readonly request: string;
}

/** An answer that comes from another process, or from a module of this one. */
export type Answered = Wire | ModuleAnswer;

export function isResponse(_broker: Broker, { type }: Wire): boolean {
  return answeredBy(type) !== null;
}

/** To another process; none if it is for a module of this one. */
export function passBack(broker: Broker, input: Answered): ReplyEffect[] {
  return back(broker, returningOf(input));
}

/** To a module of this process, if it was one that asked. */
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

/** What the broker answers itself. */
export function answer(broker: Broker, input: Taken): ReplyEffect[] {
  return back(broker, ownAnswer(broker, input));
}

export function answerHere(broker: Broker, input: Taken): PartCall[] {
  return backHere(broker, ownAnswer(broker, input));
}

/**
 * To what its service `event` was asked; else that no service takes the request, or that none can
 * be reached. Only rank 0 publishes.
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

/** Whether a client has registered the service that is asked for. */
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

/** The hop that an answer goes to next; null if none is wanted. */
function wanted(header: Header): Hop | null {
  return has('noresponse', header) ? null : (header.route.at(-1) ?? null);
}

function isModuleOf(self: NodeId, hop: Hop): boolean {
  return hop.startsWith(`${self}/`);
}

/** Brokers are called `rank1`, clients are not. */
export function partOf(hop: Hop): Address {
  return address(hop, isBroker(hop) ? 'broker' : 'flux');
}

export function isBroker(hop: Hop): boolean {
  return /^rank\d+$/.test(hop);
}
