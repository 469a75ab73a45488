/**
 * Replicated log detection. A part has a log if its state has a `log` of entries with terms, as in
 * Figure 2 of the Raft paper. This file is small because the page loads it for every run.
 */
import type { Json } from '../../../../sim-core/base/json.ts';
import { hasField } from '../../../../sim-core/trace/columns.ts';
import type { NodeSnapshot, PartSnapshot } from '../../../../sim-core/trace/states.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import { memoize } from '../../../ui/page/memoize.ts';
import { getFields } from '../../text/format-data.ts';
import { read, getPartFields } from '../../shapes/shape.ts';
import { SERVER, ENTRY, type ServerState } from '../../shapes/raft.ts';

/** The fields that say which entries a server has, and which of them are committed. */
export const LOG_FIELDS: ReadonlySet<string> = new Set<keyof ServerState>([
  'log',
  'commitIndex',
  'firstIndex',
  'snapshot',
  'lastIncludedIndex',
]);

/** True if any log has had an entry by the end of the run. The page then shows the log table. */
export function hasLogs(trace: Trace): boolean {
  return lastLogs(trace).some((fields) => getFirstIndex(fields) + fields.log.length > 1);
}

/** True if any log has had a command, apart from the no-op entries that start a term. */
export function hasCommands(trace: Trace): boolean {
  return lastLogs(trace).some((fields) => {
    return getFirstIndex(fields) > 1 || fields.log.some((entry) => read(ENTRY, entry).command);
  });
}

const equalities = new WeakMap<Trace, boolean>();

/** True if all logs end with the same entry, and no leader has overwritten an entry. */
export function hasEqualLogs(trace: Trace): boolean {
  return memoize(equalities, trace, () => {
    const ends = lastLogs(trace).map((fields) => {
      return `${getFirstIndex(fields) + fields.log.length} ${read(ENTRY, fields.log.at(-1)).term}`;
    });
    // A server also reports a truncation whenever it restarts.
    const isOverwrite = (_: number, event: number): boolean =>
      trace.type(event) === 'truncated' && !('lastTerm' in getFields(trace.event(event).data));
    return new Set(ends).size === 1 && !trace.data.kind.some(isOverwrite);
  });
}

export function countLogs(trace: Trace): number {
  return lastLogs(trace).length;
}

const cache = new WeakMap<Trace, readonly ServerState[]>();

/** Returns the final state of each part that has a log. */
function lastLogs(trace: Trace): readonly ServerState[] {
  return memoize(cache, trace, () => {
    if (!hasField(trace.data.states, 'log')) return [];
    return trace.nodes.flatMap((_, lane) => {
      const part = findLogPart(trace.stateAt(lane, trace.length - 1));
      return part ? [readServer(part)] : [];
    });
  });
}

/** Returns the index of a log's first remaining entry, or of the next entry if the log is empty. */
export function getFirstIndex({ firstIndex, lastIncludedIndex }: ServerState): number {
  return lastIncludedIndex === null ? (firstIndex ?? 1) : lastIncludedIndex + 1;
}

export function findLogPart(state: NodeSnapshot | null): PartSnapshot | null {
  return state?.parts.find((part) => isLog(getPartFields(part)['log'])) ?? null;
}

export function readServer(part: PartSnapshot | null): ServerState {
  return read(SERVER, getPartFields(part));
}

function isLog(log: Json | undefined): boolean {
  return Array.isArray(log) && log.every((entry) => typeof getFields(entry)['term'] === 'number');
}
