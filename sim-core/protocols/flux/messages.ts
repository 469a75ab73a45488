/**
 * Messages as RFC 3 has them: requests, responses and events, each with a topic (`kvs.commit`) and
 * a payload. On its way a request gathers the names of the hops it came through, and its responses
 * find back by them. The picture names a message by its topic, a response as `kvs.commit response`.
 */
import type { Json } from '../../base/json.ts';
import type { Payload } from '../../kernel/effects.ts';

/** RFC 3 and RFC 6 name those of the message layer. */
export { ERRNO, errorName } from '../../base/errno.ts';

/** What a request may ask for besides (RFC 3, flags); the others say how a message is encoded. */
export type Flag =
  /** There is no response, not even an error. */
  | 'noresponse'
  /** It is served above the rank that is its `nodeid`. */
  | 'upstream'
  /** It may be answered many times; an error is the last answer (RFC 6). */
  | 'streaming';

/** A client (`A`), a broker (`rank1`) or a module of one (`rank1/kvs`). */
export type Hop = string;

/**
 * What a request or response carries beside its payload. A module keeps it to answer later. It is
 * plain data, and so an alias: interfaces do not pass for JSON.
 */
export type Header = {
  /** Unique among the sender's requests; 0 where it expects no answer (FLUX_MATCHTAG_NONE). */
  readonly matchtag: number;
  /**
   * The rank it is for. Left out: the first with the service on the way to the root
   * (FLUX_NODEID_ANY).
   */
  readonly nodeid?: number;
  readonly flags?: readonly Flag[];
  /** The hops through which it came, the sender first. A response loses its last at every hop. */
  readonly route: readonly Hop[];
  /** Of a response that brings an error. */
  readonly errnum?: number;
};

/** A request's header as a module is given it: all that an answer needs. */
export type Msg = Header & {
  readonly topic: string;
  /** The id that every message about this request has, in the picture and for checkers. */
  readonly request: string;
};

/** What a module or a program asks for: an RPC, before it is sent. */
export type Rpc = {
  readonly topic: string;
  /** A rank, or the one above the sender's own. Left out: the nearest on the way to the root. */
  readonly nodeid?: number | 'upstream';
  readonly flags?: readonly Exclude<Flag, 'upstream'>[];
  readonly payload?: Payload;
};

/** How a module is told of a request: the payload's fields are beside `msg`. */
export type ModuleRequest<Topic extends string, Fields = unknown> = {
  readonly type: Topic;
  readonly msg: Msg;
} & Fields;

/** How the sender of an RPC is told of an answer. */
export interface Response {
  readonly type: 'response';
  readonly topic: string;
  readonly matchtag: number;
  /** 0, or an error of `ERRNO`. */
  readonly errnum: number;
  readonly payload: Payload;
}

/** How a module or a program is told of an event: its fields are beside `seq`. */
export type Published<Topic extends string, Fields = unknown> = {
  readonly type: Topic;
  readonly seq: number;
} & Fields;

export function has(flag: Flag, { flags = [] }: Pick<Header, 'flags'>): boolean {
  return flags.includes(flag);
}

/** The first sender of a request. Matchtags are only unique together with it (RFC 6). */
export function senderOf({ route }: Pick<Header, 'route'>): Hop {
  return route[0] ?? '';
}

/**
 * Asked by a client that connects anew (`shell.c`, `try_reconnect`): it is answered when its broker
 * has joined the instance.
 */
export const READY = 'state-machine.wait';

const RESPONSE = ' response';

export function responseType(topic: string): string {
  return `${topic}${RESPONSE}`;
}

/** The topic that a response answers; null for what is no response. */
export function answeredBy(type: string): string | null {
  return type.endsWith(RESPONSE) ? type.slice(0, -RESPONSE.length) : null;
}

/** The first word of a topic names the service, the others a method of it (RFC 3). */
export function serviceOf(topic: string): string {
  const dot = topic.indexOf('.');
  return dot < 0 ? topic : topic.slice(0, dot);
}

/** A message as it travels: its payload's fields, and its header among them. */
export interface Wire {
  readonly type: string;
  readonly from: string;
  readonly request?: string;
  /** Of requests and responses; an event has none. */
  readonly msg?: Header;
  /** Of events: their number. */
  readonly seq?: number;
  readonly [field: string]: Json | undefined;
}

const NOT_PAYLOAD: readonly string[] = ['type', 'from', 'request', 'replyTo', 'msg'];

/** The payload's own fields. */
export function payloadOf(message: Wire): Payload {
  const fields = Object.entries(message).filter(([field]) => !NOT_PAYLOAD.includes(field));
  return Object.fromEntries(fields) as Payload;
}
