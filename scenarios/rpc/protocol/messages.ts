/** Request and reply types of the RPC library. They are sent as the bodies of ZeroMQ messages. */
import type { Json } from '../../../sim-core/base/json.ts';
import type { Received, SentInput } from '../../shared/zeromq/index.ts';

/**
 * A retry keeps its `client` and `number`, so that a server can distinguish it from a new request.
 */
export type Request = {
  readonly client: string;
  readonly number: number;
  /** Deadline for the reply, on the shared clock. Default: none. */
  readonly until?: number;
  /** For a user's call: the command, and its argument if it has one. */
  readonly procedure?: string;
  readonly amount?: number;
};

export type Reply = {
  readonly client: string;
  readonly number: number;
  /** The result of the work, or null if the server does not know it. */
  readonly result: Json;
  /** Set if the server skipped the request because the reply would have missed the deadline. */
  readonly tooLate?: true;
};

/** A socket's response to the part that called it. */
export type SocketResult = SentInput | Received;

/**
 * Returns an id such as `C#3`, for C's third request. All copies and retries of a request share it.
 */
export function requestId({ client, number }: Pick<Request, 'client' | 'number'>): string {
  return `${client}#${number}`;
}

export function getRequest(received: Received): Request {
  return received.body as Request;
}

export function getReply(received: Received): Reply {
  return received.body as Reply;
}
