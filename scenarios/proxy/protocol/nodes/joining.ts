/**
 * Peer discovery (`_join`). A proxy registers in Redis, polls until there are enough peers of each
 * type, reads their addresses, connects, and sleeps.
 *
 *     HSET group:worker worker_1 worker_1:5001      now peers count it, even if it gives up
 *     HLEN group:master                             too few: sleep, twice as long each time
 *     HKEYS group:master                            keeps only the expected number
 *     HMGET group:master master_1                   one may have left meanwhile
 */
import type { Range } from '../../../../sim-core/base/random/integers.ts';
import type { Json } from '../../../../sim-core/base/json.ts';
import type { PartCall } from '../../../../sim-core/kernel/parts/effects.ts';
import { redis } from '../../../shared/redis/index.ts';
import { getPeerTypes, type Peer, type Proxy } from './proxy.ts';
import { queryPeers, getHashKey } from './redis-entries.ts';

/** A reply from Redis. */
export interface RedisReply {
  readonly type: 'result';
  readonly value: Json;
  readonly error: string;
}

/** True if Redis is unreachable and the version does not retry. Only v0.3 retries. */
export function failsWithoutRetry(proxy: Proxy, reply: RedisReply): boolean {
  return isError(proxy, reply) && proxy.options.version !== 'v0.3';
}

export function isError(_proxy: Proxy, { error }: RedisReply): boolean {
  return error !== '';
}

function currentType(proxy: Proxy): string {
  return getPeerTypes(proxy)[proxy.typeIndex] ?? '';
}

export function expectsNone(proxy: Proxy): boolean {
  return getPeerTypes(proxy).length === 0;
}

export function countPeers(proxy: Proxy): PartCall {
  return queryPeers(proxy, currentType(proxy), 'HLEN');
}

export function hasEnoughPeers(proxy: Proxy, { value }: RedisReply): boolean {
  const count = Array.isArray(value) ? value.length : Number(value);
  return count >= (proxy.options.expected_peers[currentType(proxy)] ?? 0);
}

export function countTry({ tries }: Proxy): Partial<Proxy> {
  return { tries: tries + 1 };
}

/**
 * True if the retries are used up. Checked after each pause, so the last pause is wasted: no poll
 * follows it.
 */
export function hasNoTryLeft({ tries, options }: Proxy): boolean {
  return tries >= options.max_retries;
}

export function getRetryDelay({ options, tries }: Pick<Proxy, 'options' | 'tries'>): Range {
  let pause = options.retry_interval_base_value;
  for (let n = 1; n < tries; n++) pause *= 2;
  return { low: pause, high: pause };
}

export function requestNames(proxy: Proxy): PartCall {
  return queryPeers(proxy, currentType(proxy), 'HKEYS');
}

/**
 * True if all peers have left since they were counted, or if zero were expected, which is invalid.
 */
export function hasNoNames(proxy: Proxy, { value }: RedisReply): boolean {
  const expected = proxy.options.expected_peers[currentType(proxy)] ?? 0;
  return !Array.isArray(value) || value.slice(0, expected).length === 0;
}

/**
 * Adds only the expected number of peers to the list. A peer that is left out still assumes that it
 * is a member.
 */
export function listPeers(proxy: Proxy, { value }: RedisReply): Partial<Proxy> {
  const type = currentType(proxy);
  const names = (value as readonly string[]).slice(0, proxy.options.expected_peers[type]);
  const listed = names.map((name) => ({ name, address: '' }));
  return { peers: { ...proxy.peers, [type]: listed }, typeIndex: proxy.typeIndex + 1, tries: 0 };
}

export function hasAllTypes(proxy: Proxy): boolean {
  return proxy.typeIndex >= getPeerTypes(proxy).length;
}

export function resetTypeIndex(): Partial<Proxy> {
  return { typeIndex: 0, tries: 0 };
}

export function requestAddresses(proxy: Proxy): PartCall {
  const type = currentType(proxy);
  const fields = (proxy.peers[type] ?? []).map(({ name }) => name);
  return redis({ type: 'HMGET', key: getHashKey(proxy, type), fields });
}

/** True if a peer has left since its name was read. */
export function hasPeerLeft(_proxy: Proxy, { value }: RedisReply): boolean {
  return !Array.isArray(value) || value.includes(null);
}

export function storeAddresses(proxy: Proxy, { value }: RedisReply): Partial<Proxy> {
  const type = currentType(proxy);
  const addresses = value as readonly string[];
  const listed = (proxy.peers[type] ?? []).map(({ name }, index) => {
    return { name, address: addresses[index] ?? '' };
  });
  return {
    peers: { ...proxy.peers, [type]: listed },
    typeIndex: proxy.typeIndex + 1,
    toOpen: [...proxy.toOpen, ...listed.map(({ name }) => name)],
  };
}

/** Skips discovery. Lists the configured peers at their initial addresses. */
export function listKnownPeers(proxy: Proxy): Partial<Proxy> {
  const peers = getPeerTypes(proxy).map((type): [string, readonly Peer[]] => {
    const names = proxy.options.knows?.[type] ?? [];
    return [type, names.map((name) => ({ name, address: `${name}:5001` }))];
  });
  return {
    peers: Object.fromEntries(peers),
    toOpen: peers.flatMap(([, listed]) => listed.map(({ name }) => name)),
  };
}

export function isLastType(proxy: Proxy): boolean {
  return proxy.typeIndex + 1 >= getPeerTypes(proxy).length;
}

/** True until the constructor returns. */
export function isStarting({ call }: Proxy): boolean {
  return call?.name === 'Proxy';
}

export function getJoinDelay({ options }: Pick<Proxy, 'options'>): Range {
  const delay = options.knows === null ? options.delay_for_slow_joiner : 0;
  return { low: delay, high: delay };
}

export function hasKnownPeers({ options }: Proxy): boolean {
  return options.knows !== null;
}
