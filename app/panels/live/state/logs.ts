/** The state of servers that replicate a log. */
import { getFields } from '../../../../sim-core/base/text/fields.ts';
import type { Json } from '../../../../sim-core/base/json.ts';
import { listHighestApplied } from '../../../../sim-core/run/live/applied.ts';
import type { Moment } from '../../../../sim-core/trace/moment.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import { isCut } from '../../../model/run/sides.ts';
import type { ServerState } from '../../../model/shapes/raft.ts';
import { read } from '../../../model/shapes/shape.ts';
import { formatData } from '../../../model/text/format-data.ts';
import { describeEntry, isGivenEntry } from '../../../model/trace-index/logs/entry-label.ts';
import {
  findLogPart,
  getFirstIndex,
  readServer,
} from '../../../model/trace-index/logs/log-parts.ts';
import { getEntry, getLastIndex, getTerm, isRetry, listLogColumns } from './log-columns.ts';
import type { Log, LogColumn } from './log-columns.ts';
import { FREE, type StateCell, type StateRow, type StateSheet } from './sheet.ts';

interface Server extends Log {
  readonly lane: number;
  readonly name: string;
  readonly isLeader: boolean;
  readonly isRunning: boolean;
  readonly fields: ServerState;
}

/** @param lanes the lanes that have a row */
export function describeLogs(
  trace: Trace,
  moment: Moment,
  lanes: readonly number[],
  places: number,
): StateSheet {
  const all = markCommitted(trace, listServers(moment));
  const servers = all.filter(({ lane }) => lanes.includes(lane));
  const columns = listLogColumns(servers, places);
  const rows = servers.map((server): StateRow => {
    const leader = all.find(
      (one) => isLeaderOf(one, server) && !isCut(trace, moment, one.lane, server.lane),
    );
    const last = getLastIndex(server);
    const showsRetry = server.isLeader && columns.at(-1)?.from === last && isRetry(server, last);
    const retry = showsRetry ? `entry ${last} is a retry` : '';
    const cells = columns.map((column) => describeColumn(server, column));
    return { lane: server.lane, cells, note: leader ? describeRepair(leader, server) : retry };
  });
  const hasDashes = rows.some(({ cells }) => cells.some(({ isDashed }) => isDashed));
  const plain = servers.some(({ first }) => first > 1) ? 'Logs. Snap: in a snapshot.' : 'Logs';
  const title = hasDashes ? 'Logs. Dashed: not committed.' : plain;
  return { shape: 'logs', title, heads: columns.map(formatRange), rows };
}

/** True if the servers were started with logs, which may be long and differ anywhere. */
export function hasGivenLogs(moment: Moment): boolean {
  return listServers(moment).some(({ entries }) => entries.some(isGivenEntry));
}

/** Shows only each entry's term, as an exercise does. */
export function describeTerms(
  trace: Trace,
  moment: Moment,
  lanes: readonly number[],
  places: number,
): StateSheet {
  const sheet = describeLogs(trace, moment, lanes, places);
  const rows = sheet.rows.map((row) => ({ ...row, cells: row.cells.map(keepTerm) }));
  const heads = (sheet.heads ?? []).map((head) => (/^\d+$/.test(head) ? head : '…'));
  // Nothing says which entries were committed before the start.
  const title = 'Terms. Dashed: not known to be committed.';
  return { ...sheet, title, heads, rows, columns: places, isNarrow: true };
}

function keepTerm({ detail: _, brief: __, ...cell }: StateCell): StateCell {
  if (cell.text === '') return cell;
  return { ...cell, text: typeof cell.color === 'number' ? String(cell.color) : '…' };
}

function listServers({ nodes }: Moment): Server[] {
  return nodes.flatMap(({ name, state, down, paused }, lane) => {
    const part = findLogPart(state);
    if (!part) return [];
    const fields = readServer(part);
    const first = getFirstIndex(fields);
    const committed = Math.max(first - 1, fields.commitIndex ?? 0);
    const isLeader = part.value === 'leader';
    const isRunning = !down && !paused;
    return { lane, name, isLeader, isRunning, fields, first, entries: fields.log, committed };
  });
}

/** An entry is committed once any server has committed it, even if its holder has not heard. */
function markCommitted(trace: Trace, servers: readonly Server[]): Server[] {
  const applied = listHighestApplied(trace);
  return servers.map((server) => {
    // One leader wrote a term's entries in order, so a committed one commits those before it.
    const lastApplied = server.entries.findLastIndex((_, offset) => {
      const index = server.first + offset;
      return applied.some((one) => index <= one.index && one.term === getTerm(server, index));
    });
    const known = servers.map((source) => Math.min(source.committed, findMatch(source, server)));
    return {
      ...server,
      committed: Math.max(server.committed, server.first + lastApplied, ...known),
    };
  });
}

/** Returns the last index at which two logs agree. By Log Matching, they agree before it too. */
function findMatch(a: Log, b: Log): number {
  const first = Math.max(a.first, b.first);
  for (let index = Math.min(getLastIndex(a), getLastIndex(b)); index >= first; index--)
    if (getTerm(a, index) === getTerm(b, index)) return index;
  return 0;
}

function isLeaderOf(leader: Server, follower: Server): boolean {
  const isSameTerm = leader.fields.currentTerm === follower.fields.currentTerm;
  const areRunning = leader.isRunning && follower.isRunning;
  return leader.isLeader && !follower.isLeader && isSameTerm && areRunning;
}

/** A healthy follower can lack this many committed entries, which are on their way. */
const USUAL_LAG = 2;

/** Returns '' unless the follower has a conflicting entry, or has fallen behind. */
function describeRepair(leader: Server, follower: Server): string {
  const { matchIndex, nextIndex } = leader.fields;
  const next = nextIndex[follower.name];
  const last = getLastIndex(follower);
  if (next === undefined) return '';
  const isComparable = last >= Math.max(leader.first, follower.first);
  const hasConflict = isComparable && getTerm(leader, last) !== getTerm(follower, last);
  const isBehind = last < next - 1 || last < leader.committed - USUAL_LAG;
  if (!hasConflict && !isBehind) return '';
  return `matchIndex ${matchIndex[follower.name] ?? 0}, nextIndex ${next}`;
}

function describeColumn(log: Log, column: LogColumn): StateCell {
  const from = column.from;
  const to = Math.min(column.to, getLastIndex(log));
  if (to < from) return FREE;
  const range = formatRange({ from, to });
  if (to < log.first) return { text: 'snap', description: `${range}: in the snapshot` };
  const { term, text } = labelEntry(getEntry(log, to));
  const size = to - from + 1;
  const isDashed = to > log.committed;
  const open = from > log.committed ? 'not committed' : `committed up to ${log.committed}`;
  const style = (content: string) => ({
    ...(getTerm(log, from) === term && { color: term }),
    isDashed,
    description: `${range}: ${content}, term ${term}, ${isDashed ? open : 'committed'}`,
  });
  if (size === 1) return { text, detail: `term ${term}`, ...style(text) };
  if (hasOnlyCopies(log, { from, to })) {
    const detail = `×${size}`;
    return { text, detail, brief: `${text}${detail}`, ...style(`${size} copies of ${text}`) };
  }
  const compacted = from < log.first ? `${log.first - from} of them in the snapshot, ` : '';
  const content = `${size} entries, ${compacted}the last ${text}`;
  return { text: String(size), detail: 'entries', brief: range, ...style(content) };
}

function hasOnlyCopies(log: Log, { from, to }: LogColumn): boolean {
  for (let index = to; index > from; index--) if (!isRetry(log, index)) return false;
  return true;
}

/** A write without a key sets the one register, which the history calls `x`. */
export function labelEntry(entry: Json): { term: number; text: string } {
  const { term, words } = describeEntry(entry);
  const { command } = read({ command: { command: 'json' } }, entry).command;
  const { op, key = 'x', value = null } = getFields(command);
  return { term, text: op === 'write' ? `${formatData(key)}=${formatData(value)}` : words };
}

function formatRange({ from, to }: LogColumn): string {
  return from === to ? String(from) : `${from}–${to}`;
}
