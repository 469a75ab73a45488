/**
 * Rows for the nodes (ranks) of Flux's key-value store: each rank's lag behind the leader, and its
 * cached objects.
 */
import { count } from '../../../../sim-core/base/format.ts';
import { readFact } from '../../../../sim-core/checkers/stated.ts';
import type { NodeMoment } from '../../../../sim-core/trace/moment.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import { getFields, type DataFields } from '../../../model/text/format-data.ts';
import { storeFacts } from '../../../model/trace-index/store-facts.ts';
import { readPartFields, type StoreStep } from '../shared/store-step.ts';

export interface RankRow {
  readonly lane: number;
  readonly name: string;
  /** `leader`, `down`, `paused`, or '' for a running follower. */
  readonly standing: string;
  /** Null if the rank has not started, or is down with no root on disk. */
  readonly version: number | null;
  /** Number of versions behind the newest rank. */
  readonly behind: number;
  /** The event at which the rank adopted its version, or null for the initial version. */
  readonly adopted: number | null;
  /** Number of cached tree objects. */
  readonly objects: number;
  /** Pending work: "2 commits queued", "setroot paused, 1 held back". */
  readonly waits: readonly string[];
  readonly changed: { readonly version: boolean; readonly objects: boolean };
}

/** The namespace that always exists. */
export const PRIMARY = 'primary';

export function computeRanks(trace: Trace, { keepers, last }: StoreStep): readonly RankRow[] {
  const newest = Math.max(-1, ...keepers.map(({ now, part }) => readVersion(now, part) ?? -1));
  return keepers.map(({ lane, part, now, before }, place): RankRow => {
    const version = readVersion(now, part);
    const objects = countObjects(now, part);
    return {
      lane,
      name: now.name,
      version,
      objects,
      // Ranks are numbered from the root of the tree, and the lanes are in that order.
      standing: now.down ? 'down' : now.paused ? 'paused' : place === 0 ? 'leader' : '',
      behind: version === null ? 0 : newest - version,
      adopted: version === null ? null : findAdoption(trace, { node: now.name, version }, last),
      waits: describePending(readRoot(now, part)),
      changed: {
        version: before !== null && readVersion(before, part) !== version,
        objects: before !== null && countObjects(before, part) !== objects,
      },
    };
  });
}

/** Returns a rank's state for the primary namespace. For a crashed rank, reads it from disk. */
export function readRoot(node: NodeMoment, part: string): DataFields {
  return getFields(getFields(readPartFields(node, part)['namespaces'] ?? null)[PRIMARY] ?? null);
}

function readVersion(node: NodeMoment, part: string): number | null {
  const { rootseq } = readRoot(node, part);
  return typeof rootseq === 'number' ? rootseq : null;
}

function countObjects(node: NodeMoment, part: string): number {
  return Object.keys(getFields(readPartFields(node, part)['cache'] ?? null)).length;
}

interface Adoption {
  readonly node: string;
  readonly version: number;
}

/** Finds the event, up to `until`, at which a rank adopted a version. */
function findAdoption(trace: Trace, { node, version }: Adoption, until: number): number | null {
  const found = storeFacts(trace).findLast((fact) => {
    const adopted = fact.index <= until && fact.node === node ? readFact(fact, 'adopted') : null;
    return adopted?.store === PRIMARY && adopted.version === version;
  });
  return found?.index ?? null;
}

function describePending(root: DataFields): readonly string[] {
  const { setroot_queue: queue = null, ready, wait_version_list: waiting } = root;
  const parked = Object.keys(getFields(root['transaction_requests'] ?? null)).length;
  const [queued, waiters] = [getLength(ready), getLength(waiting)];
  return [
    queue === null ? '' : `setroot paused, ${getLength(queue)} held back`,
    queued === 0 ? '' : `${count(queued, 'commit')} queued`,
    parked === 0 ? '' : `${count(parked, 'commit')} awaiting a reply`,
    waiters === 0 ? '' : `${count(waiters, 'client')} waiting for a version`,
  ].filter((words) => words !== '');
}

function getLength(list: DataFields[string] | undefined): number {
  return Array.isArray(list) ? list.length : 0;
}
