/**
 * Redis entries. A proxy stores its address as a field in the hash of its group and type. The entry
 * stays until it is removed, unless entries expire (`scripts.ts`).
 */
import { redis } from '../../../shared/redis/index.ts';
import { formatAddress, getPort, type Proxy } from './proxy.ts';

/** Returns the key of the hash that holds all peers of a type. */
export function getHashKey({ options }: Proxy, type: string): string {
  return `${options.group_name}:${type}`;
}

export function registerInRedis(proxy: Proxy) {
  const { self, options } = proxy;
  const key = getHashKey(proxy, options.component_type);
  const address = formatAddress(proxy, getPort(proxy));
  if (options.entry_lifetime === 0) {
    return redis({ type: 'HSET', key, field: self, value: address });
  }
  const lifetime = String(options.entry_lifetime / 1000);
  const args = [self, address, lifetime];
  return redis({ type: 'EVAL', script: 'enter for a while', keys: [key], args });
}

export function leaveRedis(proxy: Proxy) {
  const key = getHashKey(proxy, proxy.options.component_type);
  return redis({ type: 'HDEL', key, field: proxy.self });
}

/** Requests the number of peers of a type, or their names. */
export function queryPeers(proxy: Proxy, type: string, command: 'HLEN' | 'HKEYS') {
  const key = getHashKey(proxy, type);
  if (proxy.options.entry_lifetime === 0) return redis({ type: command, key });
  return redis({ type: 'EVAL', script: 'living peers', keys: [key], args: [] });
}
