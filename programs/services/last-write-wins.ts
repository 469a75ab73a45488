/**
 * `lww-kv`, an eventually consistent store with two replicas. Before each request, a random replica
 * is merged into a random replica, which may be the same one. A random replica then serves the
 * request. Each write has a Lamport timestamp, and a merge keeps the write with the higher one.
 */
import type { Json } from '../../sim-core/base/json.ts';
import type { Draw } from '../workloads/draw.ts';
import { execute, getKey } from './key-value.ts';
import type { Service } from './service.ts';

interface Replica {
  clock: number;
  readonly writes: Map<string, { readonly time: number; readonly value: Json }>;
  /** The keys that were written since the last merge into the other replica. */
  readonly unsent: Set<string>;
}

export function createLastWriteWinsStore(draw: Draw): Service {
  const first = createReplica();
  const second = createReplica();
  const pick = (): Replica => (draw(2) === 0 ? first : second);
  return (_, request, onStale) => {
    merge(pick(), pick());
    const replica = pick();
    const key = getKey(request);
    const { reply, written } = execute(request, replica.writes.get(key)?.value);
    const other = replica === first ? second : first;
    const isBehind = (other.writes.get(key)?.time ?? -1) > (replica.writes.get(key)?.time ?? -1);
    if (isBehind && request['type'] !== 'write') onStale?.();
    if (written !== undefined) {
      replica.writes.set(key, { time: replica.clock++, value: written });
      replica.unsent.add(key);
    }
    return reply;
  };
}

function createReplica(): Replica {
  return { clock: 0, writes: new Map(), unsent: new Set() };
}

function merge(source: Replica, target: Replica): void {
  if (source === target) return;
  target.clock = Math.max(target.clock, source.clock);
  for (const key of source.unsent) {
    const write = source.writes.get(key);
    if (write && write.time >= (target.writes.get(key)?.time ?? 0)) target.writes.set(key, write);
  }
  source.unsent.clear();
}
