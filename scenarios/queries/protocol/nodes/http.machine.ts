/**
 * HTTP client part. It sends a request and passes the response to the program. There is no timeout,
 * but a request fails if its connection breaks.
 */
import { address, type NodeId } from '../../../../sim-core/base/names.ts';
import {
  call,
  defineMachine,
  send,
  update,
  when,
} from '../../../../sim-core/kernel/parts/machine.ts';
import type { Outgoing, PartCall } from '../../../../sim-core/kernel/parts/effects.ts';
import { NO_RESPONSE } from './http.ts';

/** The three FlowAPI endpoints that the lessons use. */
export type Endpoint = 'POST run' | 'GET poll' | 'GET get';

export interface HttpResponse {
  readonly type: 'reply';
  readonly request: string;
  readonly status: number;
}

interface RequestCall {
  readonly type: 'request';
  readonly endpoint: Endpoint;
  readonly query: string;
}

type Http = {
  readonly self: string;
  readonly server: NodeId;
  readonly sent: number;
  readonly isWaiting: boolean;
  readonly isDown: boolean;
};

type LinkChange = { readonly type: 'link.up' | 'link.down' };

/** Request ids must not be reused after a restart. */
const IDS_PER_LIFE = 100_000;

const { createMachine } = defineMachine<Http, RequestCall | HttpResponse | LinkChange>()();

const onLinkChange = [
  { guard: when(isWaiting), actions: [call(failure), update(stopWaiting), update(recordLink)] },
  { actions: update(recordLink) },
];

export const httpMachine = createMachine({
  id: 'http',
  context: ({ input: { self, opened, lives = 0 } }) => {
    return {
      self: self.node,
      server: String(opened['server']),
      sent: lives * IDS_PER_LIFE,
      isWaiting: false,
      isDown: false,
    };
  },
  on: {
    request: [
      { guard: when(isDown), actions: call(failure) },
      { actions: [update(count), send(request)] },
    ],
    reply: { guard: when(isAwaited), actions: [call(result), update(stopWaiting)] },
    'link.down': onLinkChange,
    'link.up': onLinkChange,
  },
});

function count({ sent }: Http): Partial<Http> {
  return { sent: sent + 1, isWaiting: true };
}

function isDown(client: Http): boolean {
  return client.isDown;
}

function isWaiting(client: Http): boolean {
  return client.isWaiting;
}

function isAwaited(client: Http, response: HttpResponse): boolean {
  return client.isWaiting && response.request === `${client.self}.${client.sent}`;
}

function stopWaiting(): Partial<Http> {
  return { isWaiting: false };
}

function recordLink(_http: Http, { type }: LinkChange): Partial<Http> {
  return { isDown: type === 'link.down' };
}

function failure(): PartCall {
  return { part: 'program', type: 'result', payload: { status: NO_RESPONSE } };
}

function request({ self, server, sent }: Http, { endpoint, query }: RequestCall): Outgoing {
  const id = `${self}.${sent}`;
  return { to: address(server, 'api'), type: endpoint, payload: { query }, request: id };
}

function result(_http: Http, { status }: HttpResponse): PartCall {
  return { part: 'program', type: 'result', payload: { status } };
}

export function http(endpoint: Endpoint, query: string): PartCall {
  return { part: 'http', type: 'request', payload: { endpoint, query } };
}
