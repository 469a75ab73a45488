/**
 * The client library. It sends one request at a time and matches the reply by request id. A reply
 * that arrives after the timeout is ignored, because the program has already been notified that the
 * outcome is unknown.
 *
 *          invoke / begin, send               reply [of this request] / end, result
 *   idle -----------------------> waiting ----------------------------------------> idle
 *     ^                              |
 *     +------------------------------+  timeout, 60 s / end (info), result
 */
import { assert } from '../../../../sim-core/base/assert.ts';
import { address } from '../../../../sim-core/base/names.ts';
import { seconds } from '../../../../sim-core/base/time.ts';
import {
  begin,
  call,
  defineMachine,
  end,
  send,
  update,
  when,
} from '../../../../sim-core/kernel/parts/machine.ts';
import type {
  Begin,
  End,
  OperationOutcome,
  Outgoing,
  PartCall,
} from '../../../../sim-core/kernel/parts/effects.ts';
import type { PartInput } from '../../../../sim-core/kernel/parts/part.ts';
import {
  getFields,
  type Received,
  type ProgramCall,
  type Reply,
  type StoreRequest,
} from './messages.ts';

export type ClientContext = {
  readonly self: string;
  /** Number of requests sent so far, used to number the next one. */
  readonly sent: number;
  /** Number of times that the client has restarted. Omitted if zero. */
  readonly lives?: number;
  /** The current request. */
  readonly request: StoreRequest | null;
  /** The thread that waits for the reply, if threads share a handle. */
  readonly caller?: string;
};

/** Default timeout. "No reply in one minute: drop the request" (manual, "Protocol"). */
export const TIMEOUT = seconds(60);

type Input = ProgramCall | Received<Reply>;

const library = defineMachine<ClientContext, Input>()('timeout');

/**
 * @param server the node that has the store
 * @param resends true for the bug of sending a write again after each timeout
 */
export function clientMachine(server: string, resends = false) {
  const toServer = send((context: ClientContext): Outgoing => {
    const { request } = context;
    assert(request !== null, 'a request is started before it is sent');
    const to = address(server, 'store');
    return { to, type: request.type, payload: getFields(request), request: requestId(context) };
  });
  const resend = {
    guard: when(isWrite),
    target: 'waiting',
    reenter: true,
    actions: toServer,
  } as const;
  return library.createMachine({
    id: 'store',
    context: ({ input }) => ({
      ...identify(input),
      sent: countEarlierRequests(input),
      request: null,
    }),
    initial: 'idle',
    states: {
      idle: {
        on: {
          invoke: {
            target: 'waiting',
            actions: [update(startRequest), begin(operation), toServer],
          },
        },
      },
      waiting: {
        after: {
          timeout: [
            ...(resends ? [resend] : []),
            {
              target: 'idle',
              actions: [end(endAsUnknown), call(unknownResult), update(clearRequest)],
            },
          ],
        },
        on: {
          reply: {
            guard: when(isAwaited),
            target: 'idle',
            actions: [end(endWithReply), call(result), update(clearRequest)],
          },
        },
      },
    },
  });
}

function isWrite({ request }: ClientContext): boolean {
  return request?.type !== 'get';
}

export function identify({ self, lives }: PartInput): Pick<ClientContext, 'self' | 'lives'> {
  return { self: self.node, ...(lives ? { lives } : {}) };
}

/**
 * Returns the number of requests that the node made before this handle was opened. The handle for a
 * node's third call thus uses request number 3.
 */
function countEarlierRequests({ key }: PartInput): number {
  return key === '' ? 0 : Number(key) - 1;
}

export function operation(library: ClientContext, { request }: ProgramCall): Begin {
  return {
    operation: request.type,
    key: request.alias,
    args: getFields(request),
    request: requestId(library),
  };
}

export function startRequest(
  { sent }: ClientContext,
  { request, caller }: ProgramCall,
): Partial<ClientContext> {
  return { request, sent: sent + 1, ...(caller === undefined ? {} : { caller }) };
}

export function clearRequest(): Partial<ClientContext> {
  return { request: null };
}

/** Returns the current request's id. `A#3` is A's third request. */
export function requestId(library: ClientContext): string {
  return `${library.self}#${library.sent}${formatLife(library)}`;
}

/** Returns the suffix that keeps ids unique across restarts: `A#3.1` after A's first restart. */
export function formatLife({ lives }: ClientContext): string {
  return lives ? `.${lives}` : '';
}

export function isAwaited(library: ClientContext, reply: Received<Reply>): boolean {
  return reply.request === requestId(library);
}

export function endWithReply(_library: ClientContext, { error, content }: Received<Reply>): End {
  return error === null
    ? { outcome: 'ok', value: content }
    : { outcome: 'fail', error, value: content };
}

export function result(
  library: ClientContext,
  { error, content, opened }: Received<Reply>,
): PartCall {
  const { request } = library;
  const outcome = error === null ? 'ok' : 'fail';
  const fields = { operation: request?.type ?? '', outcome, error, content };
  return {
    part: getCaller(library),
    type: 'result',
    payload: opened ? { ...fields, opened } : fields,
  };
}

/** Returns the part that gets the result. Stream results go through the `stream` part. */
function getCaller({ request, caller }: ClientContext): string {
  if (caller !== undefined) return caller;
  return request?.type === 'open_stream' || request?.type === 'get_stream' ? 'stream' : 'program';
}

export function endAsUnknown(): End {
  return { outcome: 'info', error: 'timeout' };
}

function unknownResult(library: ClientContext): PartCall {
  return timeoutResult(library, 'info');
}

export function timeoutResult(library: ClientContext, outcome: OperationOutcome): PartCall {
  const operation = library.request?.type ?? '';
  const payload = { operation, outcome, error: 'timeout', content: null };
  return { part: getCaller(library), type: 'result', payload };
}
