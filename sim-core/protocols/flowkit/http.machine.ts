/**
 * HTTP client part. It sends a request and passes the response to the program. There is no timeout.
 */
import { address, type NodeId } from '../../base/names.ts';
import { call, defineMachine, send, update } from '../../kernel/machine.ts';
import type { Outgoing, PartCall } from '../../kernel/effects.ts';

/** The three FlowAPI endpoints that the lessons use. */
export type Endpoint = 'POST run' | 'GET poll' | 'GET get';

export interface HttpResponse {
  readonly type: 'reply';
  readonly status: number;
}

interface RequestCall {
  readonly type: 'request';
  readonly endpoint: Endpoint;
  readonly query: string;
}

type Http = { readonly self: string; readonly server: NodeId; readonly sent: number };

const { createMachine } = defineMachine<Http, RequestCall | HttpResponse>()();

export const httpMachine = createMachine({
  id: 'http',
  context: ({ input: { self, opened } }) => {
    return { self: self.node, server: String(opened['server']), sent: 0 };
  },
  on: { request: { actions: [update(count), send(request)] }, reply: { actions: call(result) } },
});

function count({ sent }: Http): Partial<Http> {
  return { sent: sent + 1 };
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
