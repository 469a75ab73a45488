/**
 * Broken connections. A broker tracks the requests that it forwarded (`rpc_track`), and fails them
 * with EHOSTUNREACH if the next hop disconnects. It also tracks the services that its clients used,
 * and notifies them when a client disconnects (`<service>.disconnect`, RFC 6).
 */
import type { NodeId } from '../../base/names.ts';
import type { Outgoing, PartCall, ReplyEffect } from '../../kernel/effects.ts';
import { ERRNO, has, senderOf, serviceOf } from './messages.ts';
import type { Header, Hop, Rpc, Wire } from './messages.ts';
import { withoutClient } from './registering.ts';
import {
  answerTo,
  back,
  backHere,
  goesOn,
  headerOf,
  isBroker,
  isForModule,
  onward,
  requestOf,
  returningOf,
  toModule,
  wayOf,
  type Answered,
  type Broker,
  type Returning,
  type Taken,
} from './rules.ts';

/** A forwarded request without its payload, and the neighbour that owes the response. */
export type Forwarded = {
  readonly to: NodeId;
  readonly topic: string;
  readonly header: Header;
  readonly request: string;
};

/** A service that a client used, and its rank. */
export type Used = Pick<Rpc, 'nodeid'> & { readonly service: string };

/** Notification that a connection broke or was restored. */
export interface Connection {
  readonly type: 'link.down' | 'link.up';
  readonly peer: NodeId;
}

/**
 * Tracks a forwarded request unless it expects no response. A disconnect drops all of its client's
 * requests (`rpc_track.c`).
 */
export function track(broker: Broker, input: Taken): Partial<Broker> {
  const { topic, header, request } = requestOf(broker, input);
  if (topic.endsWith(DISCONNECT)) return { forwarded: withoutSender(broker, senderOf(header)) };
  const way = wayOf(broker, input);
  if (header.matchtag === 0 || has('noresponse', header) || !('to' in way)) return {};
  return { forwarded: [...broker.forwarded, { to: way.to, topic, header, request }] };
}

const DISCONNECT = '.disconnect';

function withoutSender({ forwarded }: Broker, sender: Hop): readonly Forwarded[] {
  return forwarded.filter(({ header }) => senderOf(header) !== sender);
}

/** Stops tracking a completed request. A stream completes only with an error response. */
export function untrack({ forwarded }: Broker, input: Answered): Partial<Broker> {
  const { header, errnum } = returningOf(input);
  if (has('streaming', header) && errnum === 0) return {};
  const others = forwarded.filter((one) => !isSame(one.header, header));
  return others.length === forwarded.length ? {} : { forwarded: others };
}

function isSame(one: Header, other: Header): boolean {
  return one.matchtag === other.matchtag && senderOf(one) === senderOf(other);
}

/**
 * Records the service that a client used. Modules are not tracked, since they exit with their
 * broker.
 */
export function remember({ used }: Broker, input: Taken): Partial<Broker> {
  if (!isFromClient(input)) return {};
  const known = used[input.from] ?? [];
  const nodeid = has('upstream', input.msg) ? 'upstream' : input.msg.nodeid;
  const service = serviceOf(input.type);
  if (known.some((one) => one.service === service && one.nodeid === nodeid)) return {};
  const one: Used = { service, ...(nodeid === undefined ? {} : { nodeid }) };
  return { used: { ...used, [input.from]: [...known, one] } };
}

function isFromClient(input: Taken): input is Wire & { readonly msg: Header } {
  return 'msg' in input && !isBroker(input.from);
}

// Rules for link.down.

/** Fails the requests that the disconnected neighbour can no longer respond to. */
export function fail(broker: Broker, { peer }: Connection): ReplyEffect[] {
  return unanswered(broker, peer).flatMap((returning) => back(broker, returning));
}

export function failHere(broker: Broker, { peer }: Connection): PartCall[] {
  return unanswered(broker, peer).flatMap((returning) => backHere(broker, returning));
}

function unanswered({ forwarded }: Broker, peer: NodeId): Returning[] {
  return forwarded
    .filter(({ to }) => to === peer)
    .map((request) => answerTo(request, ERRNO.EHOSTUNREACH));
}

/** Notifies the services that a disconnected client used. */
export function disconnect(broker: Broker, { peer }: Connection): Outgoing[] {
  const others = disconnects(broker, peer).filter((request) => goesOn(broker, request));
  return others.flatMap((request) => onward(broker, request));
}

export function disconnectHere(broker: Broker, { peer }: Connection): PartCall[] {
  const here = disconnects(broker, peer).filter((request) => isForModule(broker, request));
  return here.map((request) => toModule(broker, request));
}

function disconnects({ used, rank }: Broker, client: NodeId): Wire[] {
  return (used[client] ?? []).map(({ service, ...where }) => {
    const rpc: Rpc = { topic: `${service}${DISCONNECT}`, ...where, flags: ['noresponse'] };
    return { type: rpc.topic, from: client, msg: headerOf(rpc, 0, rank) };
  });
}

/** Marks a child as offline, or drops a client's state. */
export function lose(broker: Broker, { peer }: Connection): Partial<Broker> {
  const { [peer]: _gone, ...used } = broker.used;
  return {
    lost: isBroker(peer) ? [...broker.lost, peer] : broker.lost,
    forwarded: withoutSender(broker, peer).filter(({ to }) => to !== peer),
    subscriptions: broker.subscriptions.filter(({ by }) => by !== peer),
    registered: withoutClient(broker, peer),
    used,
  };
}
