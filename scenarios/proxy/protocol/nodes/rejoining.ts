/**
 * Rejoining (`enable_rejoin`, as in v0.2). Before sending, a proxy whose peer list is older than 10
 * s rereads Redis and connects, disconnects or reconnects. A proxy that does not send never
 * refreshes the list, and neither does a blocked call.
 *
 *     enough peers of the type     continues sending
 *     too few                      polls every 10 s; after 300 s it exits with code 65, which
 *                                  stops the whole job
 */
import type { Json } from '../../../../sim-core/base/json.ts';
import type { NodeId } from '../../../../sim-core/base/names.ts';
import type { KeyedTimer, PartCall } from '../../../../sim-core/kernel/parts/effects.ts';
import type { Fact } from '../../../../sim-core/kernel/parts/facts.ts';
import { redis } from '../../../shared/redis/index.ts';
import { nextOutgoing, isUnknownPeer } from './calling.ts';
import { hasAllTypes, type RedisReply } from './joining.ts';
import { getPeerTypes, type Peer, type Proxy } from './proxy.ts';
import { getHashKey } from './redis-entries.ts';

/** Timer after which the cached peer list expires. */
export function lifetime(): KeyedTimer {
  return { name: 'lifetime', key: '' };
}

/** True if the peer list is complete and will need refreshing. */
export function shouldExpireList(proxy: Proxy): boolean {
  return proxy.options.enable_rejoin && hasAllTypes(proxy);
}

export function markStale(): Partial<Proxy> {
  return { isOld: true };
}

export function shouldRefresh({ options, isOld }: Proxy): boolean {
  return options.enable_rejoin && isOld;
}

export function requestPeers(proxy: Proxy): PartCall {
  return redis({
    type: 'HGETALL',
    key: getHashKey(proxy, getPeerTypes(proxy)[proxy.typeIndex] ?? ''),
  });
}

/** Updates the list to all peers in Redis. The number expected at startup no longer matters. */
export function updatePeers(proxy: Proxy, { value }: RedisReply): Partial<Proxy> {
  const type = getPeerTypes(proxy)[proxy.typeIndex] ?? '';
  const before = proxy.peers[type] ?? [];
  const now = parsePeers(value);
  const isIn = (list: readonly Peer[], { name, address }: Peer) =>
    list.some((one) => one.name === name && one.address === address);
  const toOpen = now.filter((peer) => !isIn(before, peer));
  const names = now.map(({ name }) => name);
  const departed = before.map(({ name }) => name).filter((name) => !names.includes(name));
  return {
    away: [...proxy.away.filter((name) => !names.includes(name)), ...departed],
    peers: { ...proxy.peers, [type]: now },
    toClose: [...proxy.toClose, ...before.filter((peer) => !isIn(now, peer))],
    toOpen: [...proxy.toOpen, ...toOpen.map(({ name }) => name)],
    typeIndex: proxy.typeIndex + 1,
  };
}

/** Parses a flat list of alternating names and addresses. */
function parsePeers(value: Json): readonly Peer[] {
  const flat = value as readonly string[];
  const names = flat.filter((_, index) => index % 2 === 0);
  return names.map((name, index) => ({ name, address: flat[index * 2 + 1] ?? '' }));
}

export function beginRefresh(): Partial<Proxy> {
  return { isOld: false, typeIndex: 0 };
}

/**
 * True if the destination's type cannot be extracted from its name. The names that v0.3 generates
 * lack the separator, so the first send terminates the process.
 */
export function hasUnknownType(proxy: Proxy): boolean {
  const { options, call } = proxy;
  if (!options.enable_rejoin || call?.topic !== null) return false;
  const { destination = '' } = nextOutgoing(proxy) ?? {};
  const hasSeparator = options.version !== 'v0.3' || destination.includes('_proxy_');
  return !hasSeparator || !getPeerTypes(proxy).includes(parseType(destination));
}

/**
 * Returns `worker` for `worker_1` and `worker_eval` for `worker_eval_1`. A name without a number is
 * a type.
 */
function parseType(name: NodeId): string {
  return name.replace(/(?:_proxy)?_\d+$/, '');
}

/** True if there are too few peers of the next message's type. */
export function hasTooFewPeers(proxy: Proxy): boolean {
  const { options, peers, call } = proxy;
  if (!options.enable_rejoin) return false;
  const type = call?.topic ?? parseType(nextOutgoing(proxy)?.destination ?? '');
  return (peers[type] ?? []).length < Math.max(1, options.minimal_peers);
}

export function retryRefresh({ call }: Proxy): Partial<Proxy> {
  return { ...beginRefresh(), call: call && { ...call, looks: call.looks + 1 } };
}

export function isOverdue({ call, options }: Proxy): boolean {
  const { peers_catch_lifetime, timeout_for_minimal_peer_number } = options;
  return ((call?.looks ?? 0) + 1) * peers_catch_lifetime >= timeout_for_minimal_peer_number;
}

// The message cache for peers that have left.

export function isPeerAway(proxy: Proxy): boolean {
  return proxy.away.includes(nextOutgoing(proxy)?.destination ?? '') && isUnknownPeer(proxy);
}

export function reportUnsent(proxy: Proxy): readonly Fact[] {
  const { destination = '', tag = '', session_id = '' } = nextOutgoing(proxy) ?? {};
  return proxy.options.enable_message_cache_for_rejoin
    ? [{ fact: 'noticed', about: `${tag} for ${destination}`, value: 'kept until it is back' }]
    : [{ fact: 'dropped', to: destination, why: 'no peer', for: session_id }];
}

/**
 * Caches a message for a peer that has left, or drops it if the cache is disabled. Either way, the
 * call's result omits the message's session ID.
 */
export function cacheOrDrop({ call, kept, options }: Proxy): Partial<Proxy> {
  const message = call?.outbox[call.sent];
  if (!call || !message) return {};
  const rest = { call: { ...call, outbox: call.outbox.toSpliced(call.sent, 1) } };
  if (!options.enable_message_cache_for_rejoin) return rest;
  const { destination } = message;
  const all = [...(kept[destination] ?? []), message];
  const newest = all.slice(-options.max_length_for_message_cache);
  return { ...rest, kept: { ...kept, [destination]: newest } };
}

/**
 * True if messages are cached for a peer that has rejoined. They are sent before the new message,
 * and the call's result includes their session IDs.
 */
export function hasCached(proxy: Proxy): boolean {
  const destination = nextOutgoing(proxy)?.destination ?? '';
  return (proxy.kept[destination] ?? []).length > 0;
}

export function sendCached({ call, kept }: Proxy): Partial<Proxy> {
  if (!call) return {};
  const { outbox, sent } = call;
  const destination = outbox[sent]?.destination ?? '';
  const { [destination]: waiting = [], ...others } = kept;
  return { call: { ...call, outbox: outbox.toSpliced(sent, 0, ...waiting) }, kept: others };
}
