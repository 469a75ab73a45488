/**
 * Datagram driver. Its parts have the same names and calls as the ZeroMQ sockets, so the proxy
 * works unchanged. There are no connections, and therefore no queue for an unreachable peer, no
 * ordering and no subscriptions.
 */
import type { AnyStateMachine } from 'xstate';
import type { Json } from '../../base/json.ts';
import type { Address } from '../../base/names.ts';
import { call, chartOf, send, update, when } from '../../kernel/chart.ts';
import type { Outgoing, PartCall } from '../../kernel/effects.ts';
import type { PartInput } from '../../kernel/part.ts';
import type { Received } from '../zeromq/index.ts';

type End = {
  readonly self: string;
  readonly peers: readonly Address[];
  readonly inbox: readonly Datagram[];
  /** The part that is waiting for the next datagram, or '' for none. */
  readonly reader: string;
};

type Datagram = { readonly as: string; readonly body: Json; readonly about: string };

interface Sending extends Datagram {
  readonly type: 'send';
  readonly from: string;
  /** For a broadcast: the prefix of the recipients' names. */
  readonly envelope?: readonly string[];
}

interface Other {
  readonly type: 'recv' | 'close' | 'term';
  readonly from: string;
}

interface Connecting {
  readonly type: 'connect' | 'disconnect';
  readonly to: Address;
}

/** An incoming datagram. Its event type is the name that the sending program gave it. */
interface Arriving {
  readonly type: '*';
  readonly body: Json;
  readonly request: string;
}

const { createMachine } = chartOf<End, Sending | Other | Connecting>()();

export const datagramChart = (createMachine as unknown as (chart: object) => AnyStateMachine)({
  id: 'datagrams',
  context: ({ input }: { readonly input: PartInput }) => newEnd(input),
  always: { guard: when(mayRead), actions: [call(received), update(afterRead)] },
  on: {
    send: { actions: [send(thrown), call(sent)] },
    recv: { actions: update(read) },
    connect: { actions: update(connect) },
    disconnect: { actions: update(disconnect) },
    // There are no queued messages to flush.
    close: {},
    term: { actions: call(terminated) },
    '*': { actions: update(arrive) },
  },
});

function newEnd({ self, opened }: PartInput): End {
  const { connects = [] } = opened as { readonly connects?: readonly Address[] };
  return { self: self.part, peers: connects, inbox: [], reader: '' };
}

function thrown({ peers }: End, { as, body, about, envelope }: Sending): readonly Outgoing[] {
  const [type = ''] = envelope ?? [];
  const meant = peers.filter((to) => to.startsWith(type));
  return meant.map((to) => ({ to, type: as, payload: { body }, request: about }));
}

function terminated(_end: End, { from }: Other): PartCall {
  return { part: from, type: 'terminated' };
}

function sent({ self }: End, { from }: Sending): PartCall {
  return { part: from, type: 'sent', payload: { socket: self, error: '' } };
}

function read(_end: End, { from }: Other): Partial<End> {
  return { reader: from };
}

function mayRead({ reader, inbox }: End): boolean {
  return reader !== '' && inbox.length > 0;
}

function received({ self, reader, inbox: [first] }: End): PartCall {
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

function afterRead({ inbox }: End): Partial<End> {
  return { inbox: inbox.slice(1), reader: '' };
}

function connect({ peers }: End, { to }: Connecting): Partial<End> {
  return { peers: [...peers, to] };
}

function disconnect({ peers }: End, { to }: Connecting): Partial<End> {
  return { peers: peers.filter((peer) => peer !== to) };
}

function arrive({ inbox }: End, { type: as, body, request: about }: Arriving): Partial<End> {
  return { inbox: [...inbox, { as, body, about }] };
}
