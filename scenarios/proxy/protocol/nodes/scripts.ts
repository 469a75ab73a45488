/**
 * Redis scripts for entries that expire unless renewed. This is our fix and not part of MARO.
 * Besides its hash field, each peer has a key with a time to live. Counting the peers skips those
 * whose key has expired.
 */
import type { Call, Scripts } from '../../../shared/redis/index.ts';

export const PEER_SCRIPTS: Scripts = {
  'enter for a while': registerWithExpiry,
  'living peers': listLivePeers,
};

function registerWithExpiry(call: Call, [hash = '']: readonly string[], args: readonly string[]) {
  const [name = '', address = '', PX = '0'] = args;
  call({ type: 'HSET', key: hash, field: name, value: address });
  return call({ type: 'SET', key: `${hash}:${name}`, value: address, PX: Number(PX) });
}

function listLivePeers(call: Call, [hash = '']: readonly string[]) {
  const names = call({ type: 'HKEYS', key: hash }) as readonly string[];
  const isAlive = (name: string) => call({ type: 'EXISTS', key: `${hash}:${name}` }) === 1;
  for (const name of names) {
    if (!isAlive(name)) call({ type: 'HDEL', key: hash, field: name });
  }
  return names.filter(isAlive);
}
