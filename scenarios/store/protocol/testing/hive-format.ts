/** Formatting for hive stories. Each event is one short line. */
import type { Json } from '../../../../sim-core/base/json.ts';
import type { EventKind, TraceEvent } from '../../../../sim-core/kernel/events/event.ts';
import { formatEventLine } from '../../../../sim-core/testing/chapters.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import type { Peer } from '../../../shared/circle.ts';
import type { Ring } from '../nodes/ring-rules.ts';
import type { Shard } from '../nodes/shard.ts';

export function formatHiveEvent(event: TraceEvent): string[] {
  const words = FORMATTERS[event.kind]?.(event);
  return words === undefined ? [] : [formatEventLine(event, words)];
}

/** Formats each node's ring position and entries after an event. */
export function formatNodeStates(trace: Trace, index: number): string[] {
  return trace.nodes.flatMap((node, lane) => {
    if (node.group !== 'servers') return [];
    const parts = trace.stateAt(lane, index)?.parts ?? [];
    const [ring, store] = ['ring', 'store'].map((name) => parts.find((part) => part.name === name));
    if (!ring || !store || ring.value === null) return [];
    const isOut = OUT.includes(String(ring.value));
    const place = isOut ? '' : formatPosition(ring.context as unknown as Ring);
    const entries = formatEntries(store.context as unknown as Shard);
    return [`= ${node.name} ${String(ring.value).padEnd(11)} ${place}  ${entries}`.trimEnd()];
  });
}

/** States of nodes that are not in the ring. */
const OUT = ['waiting', 'joining', 'parted'];

function formatPosition({ self, predecessor, successors }: Ring): string {
  const before = predecessor?.node ?? (successors.length === 0 ? self : '?');
  return `]${before}; ${self}], then ${successors[0]?.node ?? 'none'}`;
}

function formatEntries({ entries, copies }: Shard): string {
  const own = Object.entries(entries).map(([alias, { content }]) => `${alias}=${content}`);
  const kept = Object.entries(copies).flatMap(([alias, { content, of }]) => {
    return content === null ? [] : [`(${alias}=${content} of ${of})`];
  });
  return [...own, ...kept].join(' ');
}

type Formatter = (event: TraceEvent) => string;

const message: Formatter = ({ type, data }) =>
  `${type} ${MESSAGES[type]?.(data) ?? formatValues(data)}`;

const FORMATTERS: Partial<Readonly<Record<EventKind, Formatter>>> = {
  deliver: message,
  lose: (event) => `✕ ${message(event)} lost: ${event.why}`,
  begin: ({ type, data }) => `[ ${type} ${formatValues((data as { args: Json }).args)}`,
  end: ({ type, why, data }) => `] ${type} ${why} ${formatValues(data)}`,
  partition: () => 'partition starts',
  heal: () => 'partition heals',
  crash: () => '✕ crash',
  restart: () => '↻ restart',
};

const MESSAGES: Readonly<Record<string, (data: Json) => string>> = {
  successor: (data) => formatNames((data as { successors: readonly Peer[] }).successors),
  neighbours: (data) => {
    const { predecessor, successors } = data as unknown as Ring;
    return `${predecessor?.node ?? 'none'} before, ${formatNames(successors)} after`;
  },
  replicate: (data) => Object.keys((data as unknown as { entries: object }).entries).join(' '),
  replicated: (data) => Object.keys((data as unknown as { versions: object }).versions).join(' '),
  migrate: formatRange,
  migrated: formatRange,
};

function formatRange(data: unknown): string {
  const { range } = data as { range?: { after: number; upto: number } };
  return range ? `]${range.after}; ${range.upto}]` : '';
}

function formatNames(peers: readonly Peer[]): string {
  return peers.length === 0 ? 'none' : peers.map(({ node }) => node).join(' ');
}

/** Joins the non-null field values. */
function formatValues(data: Json): string {
  const values = Object.values(data as { readonly [field: string]: Json });
  return values.filter((value) => value !== null).join(' ');
}
