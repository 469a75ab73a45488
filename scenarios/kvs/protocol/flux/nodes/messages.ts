/**
 * Message types of RFC 3: requests, responses and events, each with a topic (`kvs.commit`) and a
 * payload. A request records the hops that it passes, and its responses follow that route back. The
 * diagram labels a message with its topic, and a response as `kvs.commit response`.
 */
import type { Json } from '../../../../../sim-core/base/json.ts';
import type { Payload } from '../../../../../sim-core/kernel/parts/effects.ts';

/** RFC 3 and RFC 6 define the message layer's errors. */
export { ERRNO, errorName } from '../../../../../sim-core/base/errno.ts';

/** Request flags (RFC 3). The omitted flags only describe a message's encoding. */
export type Flag =
  /** No response is sent, not even an error. */
  | 'noresponse'
  /** The request is served by an ancestor of the rank in its `nodeid`. */
  | 'upstream'
  /** The request may get many responses, of which the last is an error (RFC 6). */
  | 'streaming';

/** A client (`A`), a broker (`rank1`) or a broker's module (`rank1/kvs`). */
export type Hop = string;

/**
 * Header of a request or response. A module keeps the header in order to respond later. This is a
 * type alias because interfaces are not assignable to JSON.
 */
export type Header = {
  /** Unique among the sender's requests, or 0 if no response is expected (FLUX_MATCHTAG_NONE). */
  readonly matchtag: number;
  /**
   * Target rank. If omitted, the first rank with the service on the path to the root
   * (FLUX_NODEID_ANY).
   */
  readonly nodeid?: number;
  readonly flags?: readonly Flag[];
  /** Hops passed so far, starting with the sender. A response pops one entry at every hop. */
  readonly route: readonly Hop[];
  /** Set only in error responses. */
  readonly errnum?: number;
};

/** A request header as a module receives it, with everything needed to respond. */
export type Msg = Header & {
  readonly topic: string;
  /** Id shared by all messages of this request, for the diagram and the checkers. */
  readonly request: string;
};

/** An RPC as a module or program specifies it, before it is sent. */
export type Rpc = {
  readonly topic: string;
  /**
   * Target rank, or `upstream` to start at the sender's parent. Default: the nearest rank with the
   * service on the path to the root.
   */
  readonly nodeid?: number | 'upstream';
  readonly flags?: readonly Exclude<Flag, 'upstream'>[];
  readonly payload?: Payload;
};

/** A request as input to a module. The payload's fields are siblings of `msg`. */
export type ModuleRequest<Topic extends string, Fields = unknown> = {
  readonly type: Topic;
  readonly msg: Msg;
} & Fields;

/** A response as input to the sender of an RPC. */
export interface Response {
  readonly type: 'response';
  readonly topic: string;
  readonly matchtag: number;
  /** 0, or an error number from `ERRNO`. */
  readonly errnum: number;
  readonly payload: Payload;
}

/** An event as input to a module or program. Its fields are siblings of `seq`. */
export type PublishedEvent<Topic extends string, Fields = unknown> = {
  readonly type: Topic;
  readonly seq: number;
} & Fields;

export function hasFlag(flag: Flag, { flags = [] }: Pick<Header, 'flags'>): boolean {
  return flags.includes(flag);
}

/** Returns the original sender of a request. Matchtags are unique only per sender (RFC 6). */
export function getSender({ route }: Pick<Header, 'route'>): Hop {
  return route[0] ?? '';
}

/**
 * Topic that a reconnecting client requests (`shell.c`, `try_reconnect`). The broker responds once
 * it has joined the instance.
 */
export const READY = 'state-machine.wait';

const RESPONSE = ' response';

export function responseType(topic: string): string {
  return `${topic}${RESPONSE}`;
}

/** Returns the request topic of a response type, or null if the type is not a response. */
export function getRequestTopic(type: string): string | null {
  return type.endsWith(RESPONSE) ? type.slice(0, -RESPONSE.length) : null;
}

/** Returns the service name, which is a topic's first word. The rest names the method (RFC 3). */
export function getService(topic: string): string {
  const dot = topic.indexOf('.');
  return dot < 0 ? topic : topic.slice(0, dot);
}

/** A message on the wire: the payload's fields and the header. */
export interface WireMessage {
  readonly type: string;
  readonly from: string;
  readonly request?: string;
  /** Set in requests and responses, but not in events. */
  readonly msg?: Header;
  /** Sequence number of an event. */
  readonly seq?: number;
  readonly [field: string]: Json | undefined;
}

const NOT_PAYLOAD: readonly string[] = ['type', 'from', 'request', 'replyTo', 'msg'];

/** Returns the payload without the envelope fields. */
export function getPayload(message: WireMessage): Payload {
  const fields = Object.entries(message).filter(([field]) => !NOT_PAYLOAD.includes(field));
  return Object.fromEntries(fields) as Payload;
}
