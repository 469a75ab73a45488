/**
 * `Proxy` (`maro/communication/proxy.py`): what it was made with, the peers that it lists, and the
 * call that its program waits for.
 */
import { compareNames, type Address, type NodeId } from '../../base/names.ts';
import { ms, seconds, type Micros } from '../../base/time.ts';
import type { PartInput } from '../../kernel/part.ts';
import type { Raised } from './errors.ts';
import type { Message, Version } from './messages.ts';

/** Under their original names; what is left out is as in the version. */
export type ProxyOptions = {
  readonly component_type: string;
  /** By type: how many it waits for at its start. */
  readonly expected_peers: { readonly [type: string]: number };
  readonly group_name: string;
  readonly version: Version;
  readonly max_retries: number;
  /** Between two looks into Redis; each pause is twice the one before. */
  readonly retry_interval_base_value: Micros;
  readonly delay_for_slow_joiner: Micros;
  /** v0.1: the driver's, for every read; 0: none. It does not do what it should. */
  readonly receive_timeout: Micros;
  readonly enable_rejoin: boolean;
  /** How long the list of peers is believed. */
  readonly peers_catch_lifetime: Micros;
  readonly minimal_peers: number;
  readonly timeout_for_minimal_peer_number: Micros;
  readonly enable_message_cache_for_rejoin: boolean;
  readonly max_length_for_message_cache: number;
  /** Not in MARO: its entry in Redis is gone after this time, unless it renews it. 0: it stays. */
  readonly entry_lifetime: Micros;
  /** Its program catches exceptions. Usual: no, and then its process ends. */
  readonly catches: boolean;
  /** Begins as if it had started through Redis already, with these peers, by type. */
  readonly knows: { readonly [type: string]: readonly NodeId[] } | null;
};

export const USUAL: Omit<ProxyOptions, 'component_type' | 'expected_peers'> = {
  group_name: 'group',
  version: 'v0.3',
  max_retries: 10,
  retry_interval_base_value: ms(100),
  delay_for_slow_joiner: seconds(3),
  receive_timeout: 0,
  enable_rejoin: false,
  peers_catch_lifetime: seconds(10),
  minimal_peers: 1,
  timeout_for_minimal_peer_number: seconds(300),
  enable_message_cache_for_rejoin: false,
  max_length_for_message_cache: 1024,
  entry_lifetime: 0,
  catches: false,
  knows: null,
};

/** A peer, and its address; '' as long as that was not read. */
export type Peer = { readonly name: NodeId; readonly address: Address };

export type Proxy = {
  readonly self: NodeId;
  readonly options: ProxyOptions;
  /** In which life its process is: sockets are bound to other ports each time. */
  readonly life: number;
  /** How many sessions it has opened, and messages made. */
  readonly sessions: number;
  readonly messages: number;
  /** By type, in the order of Redis. */
  readonly peers: { readonly [type: string]: readonly Peer[] };
  /** The start: at which of its types it is, and how often it has looked for that one. */
  readonly typeIndex: number;
  readonly tries: number;
  /** What came while another session was waited for, by session. `receive` never looks here. */
  readonly cache: { readonly [session: string]: readonly Message[] };
  /** Read, and not yet asked for: one from each of its two sockets. */
  readonly unicast: Message | null;
  readonly broadcast: Message | null;
  /** It has read once. Before that, no one who broadcasts knows what it has subscribed to. */
  readonly reads: boolean;
  /** v0.1, after a silence: it hears only broadcasts, until one comes. */
  readonly deaf: boolean;
  readonly call: Call | null;
  /** For peers that have left, in the order of sending. */
  readonly kept: { readonly [name: string]: readonly Message[] };
  /** Peers that were connected, and have left Redis since. */
  readonly away: readonly NodeId[];
  /** The list of peers is older than it is believed. */
  readonly isOld: boolean;
  /** Peers to be connected, and others to be let go. */
  readonly toOpen: readonly NodeId[];
  readonly toClose: readonly Peer[];
  /** What is about to be raised, and the code with which its process ends. */
  readonly raises: Raised;
  readonly code: number;
};

/** What the program has asked for, and has no answer to yet. */
export type Call = {
  /** `send` */
  readonly name: string;
  /** The part that asked. */
  readonly from: string;
  readonly outbox: readonly Message[];
  /** How many of it are out. */
  readonly sent: number;
  /** The only message of the outbox goes to all that have subscribed to this. */
  readonly topic: string | null;
  /** The sessions that `receive_by_id` was asked for. */
  readonly ids: readonly string[];
  /** It returns the replies, and not the ids. */
  readonly waits: boolean;
  /** v0.1: the session was given as a text, and not in a list. */
  readonly isText: boolean;
  readonly pending: readonly string[];
  readonly replies: readonly Message[];
  /** How long a silence it bears; 0 for no limit. */
  readonly timeout: Micros;
  /** What was replied to, as its program has it afterwards. */
  readonly message: Message | null;
  /** How often it has looked for more peers, while there were too few. */
  readonly looks: number;
  /** How many sockets `close` has closed. */
  readonly closed: number;
};

/** No process opens more sessions in one life. */
const LIVES = 100_000;

export function initialProxy({ self, opened, lives = 0 }: PartInput): Proxy {
  const given = opened as unknown as Pick<ProxyOptions, 'component_type' | 'expected_peers'>;
  const options: ProxyOptions = { ...USUAL, ...given };
  return {
    self: self.node,
    options: options.version === 'v0.1' ? { ...options, max_retries: 5, ...given } : options,
    life: lives + 1,
    sessions: lives * LIVES,
    messages: lives * LIVES,
    peers: {},
    typeIndex: 0,
    tries: 0,
    cache: {},
    unicast: null,
    broadcast: null,
    reads: false,
    deaf: false,
    call: null,
    kept: {},
    away: [],
    isOld: false,
    toOpen: [],
    toClose: [],
    raises: { error: '' },
    code: 0,
  };
}

/** The parts that are its two receiving sockets, bound to the ports of this life. */
export function receiverOf({ life }: Proxy, kind: 'unicast' | 'broadcast'): string {
  return `${kind}_receiver#${5000 + life}`;
}

export function portOf({ life }: Proxy): string {
  return String(5000 + life);
}

/** The socket to one peer. */
export function senderTo(peer: NodeId): string {
  return `unicast_sender#${peer}`;
}

/** As it stands in Redis: both sockets have one port here. */
export function addressOf({ self }: Proxy, port: string): Address {
  return `${self}:${port}`;
}

/** The part at the other end that takes messages of this kind. */
export function receiverAt(address: Address, kind: 'unicast' | 'broadcast'): Address {
  const colon = address.lastIndexOf(':');
  return `${address.slice(0, colon)}/${kind}_receiver#${address.slice(colon + 1)}`;
}

export function isListed({ peers }: Proxy, to: NodeId): boolean {
  for (const type in peers) if (peers[type]?.some(({ name }) => name === to)) return true;
  return false;
}

/** All that it lists. */
export function peersOf({ peers }: Pick<Proxy, 'peers'>): readonly Peer[] {
  return Object.keys(peers)
    .sort(compareNames)
    .flatMap((type) => peers[type] ?? []);
}

/** In order of name, whatever order they were given in. */
export function typesOf({ options }: Proxy): readonly string[] {
  return Object.keys(options.expected_peers).sort(compareNames);
}
