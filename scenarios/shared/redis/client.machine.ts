/**
 * Redis client library (redis-py). Each calling part has its own connection, so no part waits for
 * another's reply. A call fails immediately if the server is unreachable. It also fails if the
 * connection breaks while it waits, in which case the command may have been executed.
 */
import type { Json } from '../../../sim-core/base/json.ts';
import { address, type NodeId } from '../../../sim-core/base/names.ts';
import { call, defineMachine, send, update, when } from '../../../sim-core/kernel/parts/machine.ts';
import type { Outgoing, PartCall, Payload } from '../../../sim-core/kernel/parts/effects.ts';
import type { PartInput } from '../../../sim-core/kernel/parts/part.ts';
import { listInSendOrder } from '../send-order.ts';
import type { CommandCall, LinkChange, ReplyMessage } from './messages.ts';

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
  /**
   * After a restart, the pending commands by request id. The process gets no `link.down`, so it
   * may send them before it has a connection.
   */
  readonly early?: { readonly [request: string]: CommandCall['command'] };
};

const { createMachine } = defineMachine<Client, CommandCall | ReplyMessage | LinkChange>()();

export const clientMachine = createMachine({
  id: 'redis client',
  context: ({ input }) => initialClient(input),
  on: {
    command: [
      { guard: when(isDown), actions: [call(failImmediately), update(tryNext)] },
      { actions: [update(registerRequest), send(command)] },
    ],
    reply: { guard: when(isPending), actions: [call(result), update(clearPending)] },
    'link.down': {
      guard: when(isServer),
      actions: [call(failAll), update(markDown)],
    },
    'link.up': { guard: when(isServer), actions: [send(resendEarly), update(markUp)] },
  },
});

/** Request ids must not be reused after a restart. */
const IDS_PER_INCARNATION = 100_000;

function initialClient({ self, opened, lives = 0 }: PartInput): Client {
  const { servers } = opened as { readonly servers: readonly NodeId[] };
  const sent = lives * IDS_PER_INCARNATION;
  return {
    self: self.node,
    servers,
    place: 0,
    down: [],
    sent,
    pending: {},
    ...(lives > 0 && { early: {} }),
  };
}

function getServer({ servers, place }: Client): NodeId {
  return servers[place] ?? '';
}

function isDown(client: Client): boolean {
  return client.down.includes(getServer(client));
}

function getRequestId({ self, sent }: Client): string {
  return `${self}:${sent}`;
}

function registerRequest(
  client: Client,
  { from, command: requested }: CommandCall,
): Partial<Client> {
  const next = { ...client, sent: client.sent + 1 };
  const request = getRequestId(next);
  const early = client.early && {
    early: { ...Object.fromEntries(listEarly(client)), [request]: requested },
  };
  return { sent: next.sent, pending: { ...client.pending, [request]: from }, ...early };
}

function command(client: Client, { command: requested }: CommandCall): Outgoing {
  return toMessage(client, getRequestId(client), requested);
}

function listEarly({ early = {}, pending }: Client) {
  return listInSendOrder(early).filter(([request]) => Object.hasOwn(pending, request));
}

function resendEarly(client: Client, { peer }: LinkChange): readonly Outgoing[] {
  if (peer !== getServer(client)) return [];
  return listEarly(client).map(([request, requested]) => toMessage(client, request, requested));
}

function toMessage(client: Client, request: string, requested: CommandCall['command']): Outgoing {
  const { type, ...payload } = requested;
  const to = address(getServer(client), 'redis');
  return { to, type, payload: payload as Payload, request };
}

function isPending({ pending }: Client, { request }: ReplyMessage): boolean {
  return Object.hasOwn(pending, request);
}

function result({ pending }: Client, { request, value = null, error }: ReplyMessage): PartCall {
  return resultFor(pending[request] ?? '', value, error ? `ResponseError: ${error}` : '');
}

function clearPending({ pending }: Client, { request }: ReplyMessage): Partial<Client> {
  const { [request]: _done, ...rest } = pending;
  return { pending: rest };
}

function resultFor(part: string, value: Json, error: string): PartCall {
  return { part, type: 'result', payload: { value, error } };
}

function failImmediately(_client: Client, { from }: CommandCall): PartCall {
  return resultFor(from, null, 'ConnectionError: Connection refused.');
}

function failAll(client: Client, { peer }: LinkChange): readonly PartCall[] {
  if (peer !== getServer(client)) return [];
  return listInSendOrder(client.pending).map(([, part]) => {
    return resultFor(part, null, 'ConnectionError: Connection closed by server.');
  });
}

function isServer(client: Client, { peer }: LinkChange): boolean {
  return client.servers.includes(peer);
}

function markDown(client: Client, { peer }: LinkChange): Partial<Client> {
  const isOwn = peer === getServer(client);
  return { down: [...client.down, peer], ...(isOwn ? { pending: {}, ...tryNext(client) } : {}) };
}

function markUp({ down }: Client, { peer }: LinkChange): Partial<Client> {
  return { down: down.filter((one) => one !== peer) };
}

/** Sends the next call to the next server, if there is one. */
function tryNext({ servers, place }: Client): Partial<Client> {
  return { place: (place + 1) % servers.length };
}
