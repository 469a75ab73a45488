/**
 * Peer discovery (`_join`). A proxy registers in Redis, polls until there are enough peers of each
 * type, reads their addresses, connects, and sleeps.
 *
 *     HSET group:worker worker_1 worker_1:5001      now peers count it, even if it gives up
 *     HLEN group:master                             too few: sleep, twice as long each time
 *     HKEYS group:master                            keeps only the expected number
 *     HMGET group:master master_1                   one may have left meanwhile
 */
import type { Range } from '../../base/integers.ts';
import type { Json } from '../../base/json.ts';
import type { PartCall } from '../../kernel/effects.ts';
import { redis } from '../redis/index.ts';
import { typesOf, type Peer, type Proxy } from './proxy.ts';
import { askForPeers, hashOf } from './redis-entries.ts';

/** A reply from Redis. */
export interface Answer {
  readonly type: 'result';
  readonly value: Json;
  readonly error: string;
}

/** True if Redis is unreachable and the version does not retry. Only v0.3 retries. */
export function failsAtOnce(proxy: Proxy, answer: Answer): boolean {
  return isError(proxy, answer) && proxy.options.version !== 'v0.3';
}

export function isError(_proxy: Proxy, { error }: Answer): boolean {
  return error !== '';
}

function typeNow(proxy: Proxy): string {
  return typesOf(proxy)[proxy.typeIndex] ?? '';
}

export function expectsNone(proxy: Proxy): boolean {
  return typesOf(proxy).length === 0;
}

export function countPeers(proxy: Proxy): PartCall {
  return askForPeers(proxy, typeNow(proxy), 'HLEN');
}

export function areEnough(proxy: Proxy, { value }: Answer): boolean {
  const count = Array.isArray(value) ? value.length : Number(value);
  return count >= (proxy.options.expected_peers[typeNow(proxy)] ?? 0);
}

export function countTry({ tries }: Proxy): Partial<Proxy> {
  return { tries: tries + 1 };
}

/** The last pause is wasted, because no further check follows it. */
export function hasNoTryLeft({ tries, options }: Proxy): boolean {
  return tries >= options.max_retries;
}

export function pauseBeforeTry({ options, tries }: Pick<Proxy, 'options' | 'tries'>): Range {
  let pause = options.retry_interval_base_value;
  for (let n = 1; n < tries; n++) pause *= 2;
  return { low: pause, high: pause };
}

export function nameThem(proxy: Proxy): PartCall {
  return askForPeers(proxy, typeNow(proxy), 'HKEYS');
}

/**
 * True if all peers have left since they were counted, or if zero were expected, which is invalid.
 */
export function areNone(proxy: Proxy, { value }: Answer): boolean {
  const expected = proxy.options.expected_peers[typeNow(proxy)] ?? 0;
  return !Array.isArray(value) || value.slice(0, expected).length === 0;
}

/** Lists only the expected number of peers. A surplus peer still assumes that it is a member. */
export function listThem(proxy: Proxy, { value }: Answer): Partial<Proxy> {
  const type = typeNow(proxy);
  const names = (value as readonly string[]).slice(0, proxy.options.expected_peers[type]);
  const listed = names.map((name) => ({ name, address: '' }));
  return { peers: { ...proxy.peers, [type]: listed }, typeIndex: proxy.typeIndex + 1, tries: 0 };
}

export function hasAllTypes(proxy: Proxy): boolean {
  return proxy.typeIndex >= typesOf(proxy).length;
}

export function firstType(): Partial<Proxy> {
  return { typeIndex: 0, tries: 0 };
}

export function askWhere(proxy: Proxy): PartCall {
  const type = typeNow(proxy);
  const fields = (proxy.peers[type] ?? []).map(({ name }) => name);
  return redis({ type: 'HMGET', key: hashOf(proxy, type), fields });
}

/** True if a peer has left since its name was read. */
export function isGone(_proxy: Proxy, { value }: Answer): boolean {
  return !Array.isArray(value) || value.includes(null);
}

export function noteWhere(proxy: Proxy, { value }: Answer): Partial<Proxy> {
  const type = typeNow(proxy);
  const addresses = value as readonly string[];
  const listed = (proxy.peers[type] ?? []).map(({ name }, place) => {
    return { name, address: addresses[place] ?? '' };
  });
  return {
    peers: { ...proxy.peers, [type]: listed },
    typeIndex: proxy.typeIndex + 1,
    toOpen: [...proxy.toOpen, ...listed.map(({ name }) => name)],
  };
}

/** Skips discovery. Lists the configured peers at their initial addresses. */
export function knowAll(proxy: Proxy): Partial<Proxy> {
  const peers = typesOf(proxy).map((type): [string, readonly Peer[]] => {
    const names = proxy.options.knows?.[type] ?? [];
    return [type, names.map((name) => ({ name, address: `${name}:5001` }))];
  });
  return {
    peers: Object.fromEntries(peers),
    toOpen: peers.flatMap(([, listed]) => listed.map(({ name }) => name)),
  };
}

export function isLastType(proxy: Proxy): boolean {
  return proxy.typeIndex + 1 >= typesOf(proxy).length;
}

/** True until the constructor returns. */
export function isStarting({ call }: Proxy): boolean {
  return call?.name === 'Proxy';
}

export function sleepsFor({ options }: Pick<Proxy, 'options'>): Range {
  const delay = options.knows === null ? options.delay_for_slow_joiner : 0;
  return { low: delay, high: delay };
}

export function isKnown({ options }: Proxy): boolean {
  return options.knows !== null;
}
