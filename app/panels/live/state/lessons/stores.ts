/** The contents of the store, Flux's KVS, Redis and PostgreSQL, and of FlowKit's pools. */
import type { Shard, StoreRing } from '../../../../../scenarios/store/protocol/shown-data.ts';
import type { RedisServer } from '../../../../../scenarios/shared/redis/shown-data.ts';
import type { Postgres } from '../../../../../scenarios/queries/protocol/shown-data.ts';
import type { FluxBroker, Watcher } from '../../../../../scenarios/kvs/protocol/shown-data.ts';
import type { StatesTableSpec } from '../../../../../sim-core/trace/guide.ts';
import { read, type Shape } from '../../../../model/shapes/shape.ts';
import { readSlots } from '../../../systems/queries/states-at.ts';
import { readRank } from '../../../systems/kvs/kvs-state.ts';
import { computeTree } from '../../../systems/kvs/tree.ts';
import type { StateCell } from '../sheet.ts';
import { MINOR, readFields, toListCell, toValueCell, WAITING, type NodeSource } from './source.ts';

const SHARD = {
  entries: { '*': { content: 'json' } },
  copies: { '*': { content: 'json' } },
} satisfies Shape<Shard>;
const RING = { successors: [{ node: 'string' }] } satisfies Shape<StoreRing>;

export function listEntries(source: NodeSource, part: string, ring = ''): StateCell[] {
  const fields = readFields(source, part);
  if (!('entries' in fields)) return [];
  const { entries, copies } = read(SHARD, fields);
  const toCells = (table: typeof entries, prefix: string): StateCell[] =>
    Object.entries(table).flatMap(([key, { content }]) =>
      content === null ? [] : toValueCell(prefix + key, content),
    );
  const cells = [...toCells(entries, ''), ...toCells(copies, 'copy of ')];
  const [successor] = read(RING, readFields(source, ring)).successors;
  return [
    ...(cells.length > 0 ? cells : [{ text: 'no entries', ...MINOR }]),
    ...toListCell('successor', successor ? [successor.node] : [], MINOR),
  ];
}

const WATCHER = { key: 'string' } satisfies Shape<Watcher>;
const BROKER = {
  lost: ['string'],
  subscriptions: [{ by: 'string', topic: 'string' }],
} satisfies Shape<FluxBroker>;

/** A broker has only the keys that it has cached. The key that was written last comes first. */
export function listKeys(source: NodeSource, part: string): StateCell[] {
  const { run, node } = source;
  const { rootseq } = readRank(node, part);
  const { lost, subscriptions } = read(BROKER, readFields(source, 'broker'));
  const keys = computeTree(run.trace, { now: node, part }, run.trace.length - 1)
    .filter(({ value, isHere, became }) => value !== null && isHere && became !== 'removed')
    .sort((a, b) => (b.written ?? -1) - (a.written ?? -1));
  const watched = (node.state?.parts ?? [])
    .filter(({ name, value }) => name.startsWith('watcher#') && value === 'watching')
    .map(({ context }) => read(WATCHER, context).key);
  return [
    ...toListCell('has lost', [...new Set(lost)], { color: 'bad' }),
    // A module's name has its broker's before a slash.
    ...subscriptions
      .filter(({ by }) => !by.includes('/'))
      .map(({ by, topic }) => ({ text: `${by} subscribes to ${topic}` })),
    ...(rootseq === null ? [] : [toValueCell('version', rootseq)]),
    ...keys.map(({ key, value }) => toValueCell(key, value)),
    ...toListCell('watch of', watched, MINOR),
  ];
}

const REDIS = { db: { '*': { value: 'json' } } } satisfies Shape<RedisServer>;

/**
 * A hash shows the names of its fields.
 * @param suffix ends the key of a query's state. The keys below such a key are its transitions.
 */
export function listRedisKeys(source: NodeSource, suffix?: string): StateCell[] {
  const fields = readFields(source, 'redis');
  const cells = Object.entries(read(REDIS, fields).db).flatMap(([key, { value }]) => {
    if (suffix && key.includes(`${suffix}:`)) return [];
    const name = suffix && key.endsWith(suffix) ? key.slice(0, -suffix.length) : key;
    return toValueCell(name, Array.isArray(value) ? value.map(([field]) => field) : value);
  });
  const isServer = 'db' in fields && source.node.state?.parts.length === 1;
  return isServer && cells.length === 0 ? [{ text: 'no keys', ...MINOR }] : cells;
}

const POSTGRES = { tables: { '*': 'string' } } satisfies Shape<Postgres>;

export function listTables(source: NodeSource, { works }: StatesTableSpec): StateCell[] {
  const fields = readFields(source, works.part);
  if (!('tables' in fields)) return [];
  const { tables } = read(POSTGRES, fields);
  const names = Object.keys(tables);
  if (names.length === 0) return [{ text: 'no tables', ...MINOR }];
  return [
    ...toListCell(
      'tables:',
      names.filter((name) => tables[name] === ''),
    ),
    ...toListCell(
      'not committed:',
      names.filter((name) => tables[name] !== ''),
      WAITING,
    ),
  ];
}

export function listSlots(source: NodeSource, { slots }: StatesTableSpec): StateCell[] {
  return slots.flatMap((spec) => {
    const { title, size, taken } = readSlots(readFields(source, spec.part), spec, source.node.name);
    const noun = title.toLowerCase().split(' ').at(-1);
    return toListCell(
      `${taken.length} of ${size} ${noun}:`,
      taken.map(({ name }) => name),
    );
  });
}
