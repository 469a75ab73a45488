/**
 * The state of each node in a lesson, the most important cell first. The tables that a family's
 * guide declares select the readers. A user's protocol shows its own fields.
 */
import { getFields } from '../../../../../sim-core/base/text/fields.ts';
import { lowerFirst } from '../../../../../sim-core/base/text/format.ts';
import type { Json } from '../../../../../sim-core/base/json.ts';
import { listStandingFacts } from '../../../../../sim-core/run/live/standing.ts';
import type { TraceEvent } from '../../../../../sim-core/trace/event.ts';
import type { StatesTableSpec, StateTableSpec } from '../../../../../sim-core/trace/guide.ts';
import type { Moment } from '../../../../../sim-core/trace/moment.ts';
import type { HeldValue } from '../../../../../sim-core/trace/value-intervals.ts';
import { getWindow } from '../../../../model/axis/window.ts';
import type { OpenRecording } from '../../../../model/run/open-run.ts';
import type { StateCell } from '../sheet.ts';
import {
  listAwaitedReplies,
  listBusyThreads,
  listCalls,
  listHolders,
  listNamedStates,
  listWaiters,
} from './activity.ts';
import {
  listCaches,
  listConditions,
  listPeers,
  listQueues,
  listReceived,
  listServerWork,
  listSubscribers,
  listSubscription,
} from './queues.ts';
import { readFields, toValueCell, WAITING, type NodeSource } from './source.ts';
import { listEntries, listKeys, listRedisKeys, listSlots, listTables } from './stores.ts';
import { listAllFields, listBeliefs, listDeclaredValues, listDrawings } from './values.ts';

/** Returns the sources by lane. */
export function listSources(run: OpenRecording, { nodes }: Moment): NodeSource[] {
  const standing = listStandingFacts(run.trace);
  return nodes.map((node, lane) => ({ run, lane, node, facts: standing[lane] ?? [] }));
}

export function listItems(source: NodeSource): StateCell[] {
  const { run, node } = source;
  const isProtocol = run.trace.data.guide?.words?.isLiteral;
  const all = listOwnItems(source) ?? (isProtocol ? listProtocolItems : listFamilyItems)(source);
  const cells = all.filter((cell) => all.find(({ text }) => text === cell.text) === cell);
  if (!node.down) return cells;
  return [
    { text: cells.length > 0 ? 'down, on disk:' : 'down', brief: 'down', color: 'bad' },
    ...cells,
  ];
}

/** Returns null unless the lesson has worded the node's state itself. */
function listOwnItems(source: NodeSource): StateCell[] | null {
  const row = getWindow(source.run.trace)?.view.status.rows?.[source.node.name];
  const cells = row?.cells?.map((cell) =>
    cell.color === 'unknown' ? { ...cell, ...WAITING } : cell,
  );
  const calls = listCalls(source);
  if (!cells) return null;
  return calls.some(({ isDashed }) => isDashed) ? [...calls, ...cells] : [...cells, ...calls];
}

function listProtocolItems(source: NodeSource): StateCell[] {
  const lists = [
    listDeclaredValues,
    listDrawings,
    listHolders,
    listWaiters,
    listCalls,
    listAllFields,
  ];
  return lists.flatMap((list) => list(source));
}

function listFamilyItems(source: NodeSource): StateCell[] {
  const { keeps = [] } = source.run.trace.data.guide ?? {};
  const states = keeps.find((table) => table.shape === 'states');
  // The end of a statement does not say whether its table exists.
  const isDatabase = states && listTables(source, states).length > 0;
  const cells = [
    ...listHolders({ ...source, facts: source.facts.filter((fact) => !isInTable(fact, states)) }),
    ...listWaiters(source),
    ...listAwaitedReplies(source),
    ...listDeclaredValues(source, (held) => !isCovered(held, keeps, source)),
    ...listBeliefs(source),
    ...listRedisKeys(source, states?.key),
    ...keeps.flatMap((table) => listTable(source, table)),
    ...listCalls(source).filter(({ isDashed }) => isDashed || !isDatabase),
    ...listPeers(source),
  ];
  if (cells.length > 0 && source.run.trace.nodes.length > 1) return cells;
  const isUndescribed = keeps.length === 0 && !getWindow(source.run.trace)?.picture?.holds;
  return [...cells, ...listNamedStates(source), ...(isUndescribed ? listAllFields(source) : [])];
}

/** The cells of a pool and of a new table already say that they are held. */
function isInTable({ part, data }: TraceEvent, table?: StatesTableSpec): boolean {
  if (part === table?.works.part) return getFields(data)['mode'] === 'exclusive';
  return table?.slots.some((slots) => slots.part === part) ?? false;
}

/** True if another cell tells a declared value in more detail. */
function isCovered(
  { part, path: [field, , inner], fact }: HeldValue,
  keeps: readonly StateTableSpec[],
  source: NodeSource,
): boolean {
  if (field === 'holders' && inner === 'thread')
    return source.facts.some((one) => one.part === part);
  return keeps.some((table) => {
    if (table.shape === 'states') return table.slots.some((slots) => slots.part === part);
    if (table.shape === 'entries') return table.part === part && inner === 'content';
    if (table.shape === 'tree') return table.part === part && fact !== undefined;
    if (table.shape === 'sockets') return part === 'server' && field === 'job';
    return table.shape === 'conditions' && table.part === part;
  });
}

function listTable(source: NodeSource, table: StateTableSpec): StateCell[] {
  switch (table.shape) {
    case 'entries':
      return listEntries(source, table.part, table.ring);
    case 'tree':
      return [...listBusyThreads(source), ...listKeys(source, table.part)];
    case 'states':
      return [...listSlots(source, table), ...listTables(source, table)];
    case 'conditions':
      return [...listCaches(source), ...listConditions(source, table.part)];
    case 'sockets': {
      // Every MARO proxy has a publisher and a subscriber, and its peers say more.
      const news = listPeers(source).length > 0 ? [] : [listSubscription, listSubscribers];
      return [listReceived, listQueues, ...news, listServerWork].flatMap((list) => list(source));
    }
    case 'rows': {
      const rows = readFields(source, table.part)[table.field];
      return rows === undefined
        ? []
        : [toValueCell(lowerFirst(table.title), Array.isArray(rows) ? rows.map(nameRow) : rows)];
    }
    default:
      return [];
  }
}

/** A record in a list goes by its first text. */
function nameRow(row: Json): Json {
  return Object.values(getFields(row)).find((value) => typeof value === 'string') ?? row;
}
