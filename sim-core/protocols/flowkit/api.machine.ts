/**
 * FlowAPI. It opens a REQ socket for each HTTP request and closes it afterwards.
 * `programs/api-request.ts` handles the request itself.
 */
import type { Address } from '../../base/names.ts';
import { chartOf, close, open, reply, update } from '../../kernel/chart.ts';
import type { Close, Open, ReplyEffect } from '../../kernel/effects.ts';
import type { Endpoint } from './http.machine.ts';

type Api = {
  readonly requests: number;
  readonly connects: readonly Address[];
};

interface HttpRequest {
  readonly type: Endpoint;
  readonly query: string;
  readonly replyTo: Address;
  readonly request: string;
}

/** Call from a request handler with the HTTP response to send. */
interface AnswerCall {
  readonly type: 'answer';
  readonly key: string;
  readonly status: number;
  readonly to: Address;
  readonly about: string;
}

const { createMachine } = chartOf<Api, HttpRequest | AnswerCall>()();

const handle = { actions: [update(count), open(socket), open(request)] };

export const apiChart = createMachine({
  id: 'api',
  context: ({ input: { opened } }) => {
    return { requests: 0, connects: opened['connects'] as readonly Address[] };
  },
  on: {
    'POST run': handle,
    'GET poll': handle,
    'GET get': handle,
    answer: { actions: [reply(answer), close(requestOf), close(socketOf)] },
  },
});

function count({ requests }: Api): Partial<Api> {
  return { requests: requests + 1 };
}

function socket({ requests, connects }: Api): Open {
  return { part: 'req', key: String(requests), payload: { type: 'REQ', connects } };
}

function request({ requests }: Api, { type, query, replyTo, request: about }: HttpRequest): Open {
  const key = String(requests);
  return { part: 'request', key, payload: { key, endpoint: type, query, to: replyTo, about } };
}

function answer(_api: Api, { status, to, about }: AnswerCall): ReplyEffect {
  return { type: 'reply', to, request: about, payload: { status } };
}

function requestOf(_api: Api, { key }: AnswerCall): Close {
  return { part: 'request', key };
}

function socketOf(_api: Api, { key }: AnswerCall): Close {
  return { part: 'req', key };
}
