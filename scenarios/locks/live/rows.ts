/** The state column of the lease's servers: the lock's holder, the tokens and the count. */
import type { LiveReading, NodeRow } from '../../../sim-core/lesson/live.ts';
import type { NodeMoment } from '../../../sim-core/trace/moment.ts';
import { readPart } from '../../shared/live/captions/outcomes.ts';
import type { Storage } from '../protocol/lease/nodes/storage.machine.ts';

interface Keys {
  readonly db: Readonly<Record<string, { readonly value: unknown }>>;
}

export function readLeaseRows(nodes: readonly NodeMoment[]): Partial<LiveReading> {
  const servers = nodes.filter(({ name, down }) => !down && ['Redis', 'file'].includes(name));
  const rows = servers.map((node) => [
    node.name,
    (node.name === 'file' ? readFile : readRedis)(node),
  ]);
  return { rows: Object.fromEntries(rows) };
}

function readRedis({ state }: NodeMoment): NodeRow {
  const { lock, counter } = readPart<Keys>(state?.parts, 'redis').db ?? {};
  const label = lock ? `${lock.value} has the lock` : 'lock is free';
  const token = counter ? [{ text: `last token = ${counter.value}` }] : [];
  return { label, cells: [{ text: label, color: lock ? 'ok' : 'bare' }, ...token] };
}

function readFile({ state }: NodeMoment): NodeRow {
  const { value = 0, highest } = readPart<Storage>(state?.parts, 'storage');
  const label = `count = ${value}`;
  const token = highest ? [{ text: `highest token = ${highest}` }] : [];
  return { label, cells: [{ text: label }, ...token] };
}
