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
import { address } from '../../base/names.ts';
import { seconds } from '../../base/time.ts';
import { begin, call, chartOf, end, send, update, when } from '../../kernel/chart.ts';
import type { Begin, End, OperationOutcome, Outgoing, PartCall } from '../../kernel/effects.ts';
import type { PartInput } from '../../kernel/part.ts';
import {
  fieldsOf,
  type Answerable,
  type ProgramCall,
  type Reply,
  type StoreRequest,
} from './messages.ts';

export type Library = {
  readonly self: string;
  /** Number of requests sent so far, used to number the next one. */
  readonly sent: number;
  /** The current request. */
  readonly request: StoreRequest | null;
  /** The thread that waits for the reply, if threads share a handle. */
  readonly caller?: string;
};

/** Default timeout. "No reply in one minute: drop the request" (manual, "Protocol"). */
export const TIMEOUT = seconds(60);

type Input = ProgramCall | Answerable<Reply>;

const library = chartOf<Library, Input>()('timeout');

/** @param server the node that has the store */
export function clientChart(server: string) {
  const toServer = send((context: Library, { request }: ProgramCall): Outgoing => ({
    to: address(server, 'store'),
    type: request.type,
    payload: fieldsOf(request),
    request: requestId(context),
  }));
  return library.createMachine({
    id: 'store',
    context: ({ input }) => ({ self: input.self.node, sent: sentBefore(input), request: null }),
    initial: 'idle',
    states: {
      idle: {
        on: {
          invoke: {
            target: 'waiting',
            actions: [update(takeUp), begin(operation), toServer],
          },
        },
      },
      waiting: {
        after: {
          timeout: {
            target: 'idle',
            actions: [end(unknown), call(unknownResult), update(putDown)],
          },
        },
        on: {
          reply: {
            guard: when(isAwaited),
            target: 'idle',
            actions: [end(answered), call(result), update(putDown)],
          },
        },
      },
    },
  });
}

/** A handle opened for its node's third call gives that call request number 3. */
function sentBefore({ key }: PartInput): number {
  return key === '' ? 0 : Number(key) - 1;
}

export function operation(library: Library, { request }: ProgramCall): Begin {
  return {
    operation: request.type,
    key: request.alias,
    args: fieldsOf(request),
    request: requestId(library),
  };
}

export function takeUp({ sent }: Library, { request, caller }: ProgramCall): Partial<Library> {
  return { request, sent: sent + 1, ...(caller === undefined ? {} : { caller }) };
}

export function putDown(): Partial<Library> {
  return { request: null };
}

/** Returns the current request's id. `A#3` is A's third request. */
export function requestId({ self, sent }: Library): string {
  return `${self}#${sent}`;
}

export function isAwaited(library: Library, reply: Answerable<Reply>): boolean {
  return reply.request === requestId(library);
}

export function answered(_library: Library, { error, content }: Answerable<Reply>): End {
  return error === null
    ? { outcome: 'ok', value: content }
    : { outcome: 'fail', error, value: content };
}

export function result(library: Library, { error, content, opened }: Answerable<Reply>): PartCall {
  const { request } = library;
  const outcome = error === null ? 'ok' : 'fail';
  const told = { operation: request?.type ?? '', outcome, error, content };
  return { part: whoAsked(library), type: 'result', payload: opened ? { ...told, opened } : told };
}

/** Returns the part that gets the result. Stream results go through the `stream` part. */
function whoAsked({ request, caller }: Library): string {
  if (caller !== undefined) return caller;
  return request?.type === 'open_stream' || request?.type === 'get_stream' ? 'stream' : 'program';
}

export function unknown(): End {
  return { outcome: 'info', error: 'timeout' };
}

function unknownResult(library: Library): PartCall {
  return unansweredResult(library, 'info');
}

export function unansweredResult(library: Library, outcome: OperationOutcome): PartCall {
  const operation = library.request?.type ?? '';
  const payload = { operation, outcome, error: 'timeout', content: null };
  return { part: whoAsked(library), type: 'result', payload };
}
