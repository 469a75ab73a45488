/**
 * Datagram driver. Its parts have the same names and calls as the ZeroMQ sockets, so the proxy
 * works unchanged. There are no connections, and therefore no queue for an unreachable peer, no
 * ordering and no subscriptions.
 */
import type { AnyStateMachine } from 'xstate';
import type { Json } from '../../../../sim-core/base/json.ts';
import type { Address } from '../../../../sim-core/base/names.ts';
import {
  call,
  defineMachine,
  send,
  update,
  when,
} from '../../../../sim-core/kernel/parts/machine.ts';
import type { Outgoing, PartCall } from '../../../../sim-core/kernel/parts/effects.ts';
import type { PartInput } from '../../../../sim-core/kernel/parts/part.ts';
import type { Received } from '../../../shared/zeromq/index.ts';

type Endpoint = {
  readonly self: string;
  readonly peers: readonly Address[];
  readonly inbox: readonly Datagram[];
  /** The part that is waiting for the next datagram, or '' for none. */
  readonly reader: string;
};

type Datagram = { readonly as: string; readonly body: Json; readonly about: string };

interface SendCall extends Datagram {
  readonly type: 'send';
  readonly from: string;
  /** For a broadcast: the prefix of the recipients' names. */
  readonly envelope?: readonly string[];
}

interface SocketCall {
  readonly type: 'recv' | 'close' | 'term';
  readonly from: string;
}

interface ConnectCall {
  readonly type: 'connect' | 'disconnect';
  readonly to: Address;
}

/** An incoming datagram. Its event type is the name that the sending program gave it. */
interface IncomingDatagram {
  readonly type: '*';
  readonly body: Json;
  readonly request: string;
}

const { createMachine } = defineMachine<Endpoint, SendCall | SocketCall | ConnectCall>()();

export const datagramMachine = (createMachine as unknown as (config: object) => AnyStateMachine)({
  id: 'datagrams',
  context: ({ input }: { readonly input: PartInput }) => createEndpoint(input),
  always: { guard: when(canRead), actions: [call(deliverToReader), update(dequeue)] },
  on: {
    send: { actions: [send(toDatagrams), call(confirmSent)] },
    recv: { actions: update(read) },
    connect: { actions: update(connect) },
    disconnect: { actions: update(disconnect) },
    // There are no queued messages to flush.
    close: {},
    term: { actions: call(confirmTerminated) },
    '*': { actions: update(enqueue) },
  },
});

function createEndpoint({ self, opened }: PartInput): Endpoint {
  const { connects = [] } = opened as { readonly connects?: readonly Address[] };
  return { self: self.part, peers: connects, inbox: [], reader: '' };
}

function toDatagrams(
  { peers }: Endpoint,
  { as, body, about, envelope }: SendCall,
): readonly Outgoing[] {
  const [type = ''] = envelope ?? [];
  const recipients = peers.filter((to) => to.startsWith(type));
  return recipients.map((to) => ({ to, type: as, payload: { body }, request: about }));
}

function confirmTerminated(_end: Endpoint, { from }: SocketCall): PartCall {
  return { part: from, type: 'terminated' };
}

function confirmSent({ self }: Endpoint, { from }: SendCall): PartCall {
  return { part: from, type: 'sent', payload: { socket: self, error: '' } };
}

function read(_end: Endpoint, { from }: SocketCall): Partial<Endpoint> {
  return { reader: from };
}

function canRead({ reader, inbox }: Endpoint): boolean {
  return reader !== '' && inbox.length > 0;
}

function deliverToReader({ self, reader, inbox: [first] }: Endpoint): PartCall {
  const { as = '', body = null, about = '' } = first ?? {};
  const payload: Omit<Received, 'type'> = {
    socket: self,
    error: '',
    envelope: [],
    as,
    body,
    about,
  };
  return { part: reader, type: 'received', payload: { ...payload } };
}

function dequeue({ inbox }: Endpoint): Partial<Endpoint> {
  return { inbox: inbox.slice(1), reader: '' };
}

function connect({ peers }: Endpoint, { to }: ConnectCall): Partial<Endpoint> {
  return { peers: [...peers, to] };
}

function disconnect({ peers }: Endpoint, { to }: ConnectCall): Partial<Endpoint> {
  return { peers: peers.filter((peer) => peer !== to) };
}

function enqueue(
  { inbox }: Endpoint,
  { type: as, body, request: about }: IncomingDatagram,
): Partial<Endpoint> {
  return { inbox: [...inbox, { as, body, about }] };
}
