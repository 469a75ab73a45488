/**
 * Proxy state (`maro/communication/proxy.py`): its options, its listed peers and the call in
 * progress.
 */
import { compareNames, type Address, type NodeId } from '../../../../sim-core/base/names.ts';
import { ms, seconds, type Micros } from '../../../../sim-core/base/time.ts';
import type { PartInput } from '../../../../sim-core/kernel/parts/part.ts';
import type { PythonException } from './errors.ts';
import type { Message, Version } from './messages.ts';

/** Options, under their original names. Omitted ones default to those of the version. */
export type ProxyOptions = {
  readonly component_type: string;
  /** Number of peers to wait for at startup, by type. */
  readonly expected_peers: { readonly [type: string]: number };
  readonly group_name: string;
  readonly version: Version;
  readonly max_retries: number;
  /** First pause between two polls of Redis. Each pause is twice the previous one. */
  readonly retry_interval_base_value: Micros;
  readonly delay_for_slow_joiner: Micros;
  /**
   * The v0.1 driver's timeout for every read, or 0 for none. It does not work as intended (see
   * `blocksOnTimeout`).
   */
  readonly receive_timeout: Micros;
  readonly enable_rejoin: boolean;
  /** Time for which the peer list is cached. */
  readonly peers_catch_lifetime: Micros;
  readonly minimal_peers: number;
  readonly timeout_for_minimal_peer_number: Micros;
  readonly enable_message_cache_for_rejoin: boolean;
  readonly max_length_for_message_cache: number;
  /** Lifetime of the Redis entry unless it is renewed, or 0 for no expiry. Not part of MARO. */
  readonly entry_lifetime: Micros;
  /** True if the program catches exceptions. By default the process exits. */
  readonly catches: boolean;
  /** Peers by type. If set, the proxy starts as if it had already found them through Redis. */
  readonly knows: { readonly [type: string]: readonly NodeId[] } | null;
};

export const DEFAULT_OPTIONS: Omit<ProxyOptions, 'component_type' | 'expected_peers'> = {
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

/** A peer and its address. The address is '' until it has been read. */
export type Peer = { readonly name: NodeId; readonly address: Address };

export type Proxy = {
  readonly self: NodeId;
  readonly options: ProxyOptions;
  /** Incarnation of the process. Each one binds its sockets to different ports. */
  readonly life: number;
  /** Counts of the sessions opened and messages created. */
  readonly sessions: number;
  readonly messages: number;
  /** Peers by type, in the order that Redis returned them. */
  readonly peers: { readonly [type: string]: readonly Peer[] };
  /** Discovery progress: the index of the current type, and the number of polls for it. */
  readonly typeIndex: number;
  readonly tries: number;
  /**
   * Messages that arrived while a call was waiting for another session, by session ID. `receive`
   * never reads them.
   */
  readonly cache: { readonly [session: string]: readonly Message[] };
  /** Messages read ahead and not yet consumed, one from each socket. */
  readonly unicast: Message | null;
  readonly broadcast: Message | null;
  /** True after the first read. Until then, broadcasters do not know the proxy's subscription. */
  readonly reads: boolean;
  /** True in v0.1 after a timeout. The proxy then reads only broadcasts, until one arrives. */
  readonly deaf: boolean;
  readonly call: Call | null;
  /** Messages cached for peers that have left, in sending order. */
  readonly kept: { readonly [name: string]: readonly Message[] };
  /** Peers that were connected and have since left Redis. */
  readonly away: readonly NodeId[];
  /** True if the cached peer list has expired. */
  readonly isOld: boolean;
  /** Peers to connect to and to disconnect from. */
  readonly toOpen: readonly NodeId[];
  readonly toClose: readonly Peer[];
  /** The pending exception, and the exit code of the process. */
  readonly raises: PythonException;
  readonly code: number;
};

/** The program's call in progress. */
export type Call = {
  /** The method name, such as `send`. */
  readonly name: string;
  /** The calling part. */
  readonly from: string;
  readonly outbox: readonly Message[];
  /** Number of outbox messages already sent. */
  readonly sent: number;
  /** For a broadcast: the topic whose subscribers get the single outbox message. */
  readonly topic: string | null;
  /** The sessions passed to `receive_by_id`. */
  readonly ids: readonly string[];
  /** True if the call returns replies rather than IDs. */
  readonly waits: boolean;
  /** True if the session was passed as a string rather than a list, which matters in v0.1. */
  readonly isText: boolean;
  readonly pending: readonly string[];
  readonly replies: readonly Message[];
  /** Longest wait for the next message, or 0 for no limit. */
  readonly timeout: Micros;
  /** The message that was replied to, as the program sees it afterwards. */
  readonly message: Message | null;
  /** Number of times this call has polled Redis because there were too few peers. */
  readonly looks: number;
  /** Number of sockets that `close` has closed. */
  readonly closed: number;
};

/** Upper bound on the sessions that a process opens in one incarnation. */
const MAX_SESSIONS = 100_000;

export function initialProxy({ self, opened, lives = 0 }: PartInput): Proxy {
  const given = opened as unknown as Pick<ProxyOptions, 'component_type' | 'expected_peers'>;
  const options: ProxyOptions = { ...DEFAULT_OPTIONS, ...given };
  return {
    self: self.node,
    options: options.version === 'v0.1' ? { ...options, max_retries: 5, ...given } : options,
    life: lives + 1,
    sessions: lives * MAX_SESSIONS,
    messages: lives * MAX_SESSIONS,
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

/** Returns the part name of a receiving socket, which is bound to this incarnation's port. */
export function getReceiver({ life }: Proxy, kind: 'unicast' | 'broadcast'): string {
  return `${kind}_receiver#${5000 + life}`;
}

export function getPort({ life }: Proxy): string {
  return String(5000 + life);
}

/** Returns the part name of the socket to a peer. */
export function senderTo(peer: NodeId): string {
  return `unicast_sender#${peer}`;
}

/** Returns the address as stored in Redis. In this model both sockets share one port. */
export function formatAddress({ self }: Proxy, port: string): Address {
  return `${self}:${port}`;
}

/** Returns the peer's part that receives messages of this kind. */
export function receiverAt(address: Address, kind: 'unicast' | 'broadcast'): Address {
  const colon = address.lastIndexOf(':');
  return `${address.slice(0, colon)}/${kind}_receiver#${address.slice(colon + 1)}`;
}

export function isListed({ peers }: Proxy, to: NodeId): boolean {
  for (const type in peers) if (peers[type]?.some(({ name }) => name === to)) return true;
  return false;
}

/** Returns all listed peers. */
export function getPeers({ peers }: Pick<Proxy, 'peers'>): readonly Peer[] {
  return Object.keys(peers)
    .sort(compareNames)
    .flatMap((type) => peers[type] ?? []);
}

/** Returns the expected types sorted by name, regardless of the order in the options. */
export function getPeerTypes({ options }: Proxy): readonly string[] {
  return Object.keys(options.expected_peers).sort(compareNames);
}
