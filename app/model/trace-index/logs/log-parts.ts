/**
 * Replicated log detection. A part has a log if its state has a `log` of entries with terms, as in
 * Figure 2 of the Raft paper. This file is small because the page loads it for every run.
 */
import type { Json } from '../../../../sim-core/base/json.ts';
import { hasField } from '../../../../sim-core/trace/columns.ts';
import type { NodeSnapshot, PartSnapshot } from '../../../../sim-core/trace/states.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import { memoize } from '../../../ui/page/memoize.ts';
import { getFields, type DataFields } from '../../text/format-data.ts';

/** True if any log has had an entry by the end of the run. The page then shows the log table. */
export function hasLogs(trace: Trace): boolean {
  return lastLogs(trace).some((fields) => getFirstIndex(fields) + getEntries(fields).length > 1);
}

/** True if any log has had a command, apart from the no-op entries that start a term. */
export function hasCommands(trace: Trace): boolean {
  return lastLogs(trace).some((fields) => {
    return getFirstIndex(fields) > 1 || getEntries(fields).some(({ command }) => command);
  });
}

export function countLogs(trace: Trace): number {
  return lastLogs(trace).length;
}

const cache = new WeakMap<Trace, readonly DataFields[]>();

/** Returns the final state of each part that has a log. */
function lastLogs(trace: Trace): readonly DataFields[] {
  return memoize(cache, trace, () => {
    if (!hasField(trace.data.states, 'log')) return [];
    return trace.nodes.flatMap((_, lane) => {
      const part = findLogPart(trace.stateAt(lane, trace.length - 1));
      return part ? [getPartFields(part)] : [];
    });
  });
}

/** Returns the index of a log's first remaining entry, or of the next entry if the log is empty. */
export function getFirstIndex({ firstIndex, lastIncludedIndex }: DataFields): number {
  // A recording may give the snapshot's last index instead, as in Figure 13 of the Raft paper.
  if (typeof lastIncludedIndex === 'number') return lastIncludedIndex + 1;
  return typeof firstIndex === 'number' ? firstIndex : 1;
}

export function findLogPart(state: NodeSnapshot | null): PartSnapshot | null {
  return state?.parts.find((part) => isLog(getPartFields(part)['log'])) ?? null;
}

function isLog(log: Json | undefined): boolean {
  return (
    Array.isArray(log) && log.every((entry) => typeof getFields(entry as Json)['term'] === 'number')
  );
}

/** Returns the part's context, or its durable state if its process is down. */
export function getPartFields({ value, context, durable }: PartSnapshot): DataFields {
  return value === null ? getFields(durable) : context;
}

export function getEntries({ log }: DataFields): readonly DataFields[] {
  return Array.isArray(log) ? log.map((entry) => getFields(entry as Json)) : [];
}
