/**
 * FlowAPI. It opens a REQ socket for each HTTP request and closes it afterwards.
 * `programs/api-request.ts` handles the request itself.
 */
import type { Address } from '../../../../sim-core/base/names.ts';
import {
  defineMachine,
  close,
  open,
  reply,
  update,
} from '../../../../sim-core/kernel/parts/machine.ts';
import type { Close, Open, ReplyEffect } from '../../../../sim-core/kernel/parts/effects.ts';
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
interface RespondCall {
  readonly type: 'answer';
  readonly key: string;
  readonly status: number;
  readonly to: Address;
  readonly about: string;
}

const { createMachine } = defineMachine<Api, HttpRequest | RespondCall>()();

const handle = { actions: [update(count), open(openSocket), open(request)] };

export const apiMachine = createMachine({
  id: 'api',
  context: ({ input: { opened } }) => {
    return { requests: 0, connects: opened['connects'] as readonly Address[] };
  },
  on: {
    'POST run': handle,
    'GET poll': handle,
    'GET get': handle,
    answer: { actions: [reply(respond), close(closeRequest), close(closeSocket)] },
  },
});

function count({ requests }: Api): Partial<Api> {
  return { requests: requests + 1 };
}

function openSocket({ requests, connects }: Api): Open {
  return { part: 'req', key: String(requests), payload: { type: 'REQ', connects } };
}

function request({ requests }: Api, { type, query, replyTo, request: about }: HttpRequest): Open {
  const key = String(requests);
  return { part: 'request', key, payload: { key, endpoint: type, query, to: replyTo, about } };
}

function respond(_api: Api, { status, to, about }: RespondCall): ReplyEffect {
  return { type: 'reply', to, request: about, payload: { status } };
}

function closeRequest(_api: Api, { key }: RespondCall): Close {
  return { part: 'request', key };
}

function closeSocket(_api: Api, { key }: RespondCall): Close {
  return { part: 'req', key };
}
