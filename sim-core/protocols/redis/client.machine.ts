/**
 * Redis client library (redis-py). Each calling part has its own connection, so no part waits for
 * another's reply. A call fails immediately if the server is unreachable. It also fails if the
 * connection breaks while it waits, in which case the command may have been executed.
 */
import type { Json } from '../../base/json.ts';
import { address, type NodeId } from '../../base/names.ts';
import { call, chartOf, send, update, when } from '../../kernel/chart.ts';
import type { Outgoing, PartCall, Payload } from '../../kernel/effects.ts';
import type { PartInput } from '../../kernel/part.ts';
import type { CommandCall, LinkChange, Replied } from './messages.ts';

export type Client = {
  readonly self: string;
  /**
   * Servers to connect to. The client starts with the first and moves to the next after a failure.
   */
  readonly servers: readonly NodeId[];
  readonly place: number;
  /** Servers that are currently unreachable. */
  readonly down: readonly NodeId[];
  /** Number of commands sent, across all restarts of the process. */
  readonly sent: number;
  /** The part that waits for the reply, by request id. */
  readonly pending: { readonly [request: string]: string };
};

const { createMachine } = chartOf<Client, CommandCall | Replied | LinkChange>()();

export const clientChart = createMachine({
  id: 'redis client',
  context: ({ input }) => initialClient(input),
  on: {
    command: [
      { guard: when(isDown), actions: [call(failAtOnce), update(tryNext)] },
      { actions: [update(count), send(command)] },
    ],
    reply: { guard: when(isPending), actions: [call(result), update(forget)] },
    'link.down': {
      guard: when(isServer),
      actions: [call(failAll), update(lose)],
    },
    'link.up': { guard: when(isServer), actions: update(regain) },
  },
});

/** Request ids must not be reused after a restart. */
const LIVES = 100_000;

function initialClient({ self, opened, lives = 0 }: PartInput): Client {
  const { servers } = opened as { readonly servers: readonly NodeId[] };
  const sent = lives * LIVES;
  return { self: self.node, servers, place: 0, down: [], sent, pending: {} };
}

function serverOf({ servers, place }: Client): NodeId {
  return servers[place] ?? '';
}

function isDown(client: Client): boolean {
  return client.down.includes(serverOf(client));
}

function requestOf({ self, sent }: Client): string {
  return `${self}:${sent}`;
}

function count(client: Client, { from }: CommandCall): Partial<Client> {
  const next = { ...client, sent: client.sent + 1 };
  return { sent: next.sent, pending: { ...client.pending, [requestOf(next)]: from } };
}

function command(client: Client, { command: asked }: CommandCall): Outgoing {
  const { type, ...payload } = asked;
  const to = address(serverOf(client), 'redis');
  return { to, type, payload: payload as Payload, request: requestOf(client) };
}

function isPending({ pending }: Client, { request }: Replied): boolean {
  return Object.hasOwn(pending, request);
}

function result({ pending }: Client, { request, value = null, error }: Replied): PartCall {
  return resultFor(pending[request] ?? '', value, error ? `ResponseError: ${error}` : '');
}

function forget({ pending }: Client, { request }: Replied): Partial<Client> {
  const { [request]: _done, ...rest } = pending;
  return { pending: rest };
}

function resultFor(part: string, value: Json, error: string): PartCall {
  return { part, type: 'result', payload: { value, error } };
}

function failAtOnce(_client: Client, { from }: CommandCall): PartCall {
  return resultFor(from, null, 'ConnectionError: Connection refused.');
}

function failAll({ pending }: Client): readonly PartCall[] {
  return Object.values(pending).map((part) => {
    return resultFor(part, null, 'ConnectionError: Connection closed by server.');
  });
}

function isServer(client: Client, { peer }: LinkChange): boolean {
  return client.servers.includes(peer);
}

function lose(client: Client, { peer }: LinkChange): Partial<Client> {
  const isOwn = peer === serverOf(client);
  return { down: [...client.down, peer], ...(isOwn ? { pending: {}, ...tryNext(client) } : {}) };
}

function regain({ down }: Client, { peer }: LinkChange): Partial<Client> {
  return { down: down.filter((one) => one !== peer) };
}

/** Sends the next call to the next server, if there is one. */
function tryNext({ servers, place }: Client): Partial<Client> {
  return { place: (place + 1) % servers.length };
}
