/** Rank rows for Flux's KVS: each rank's lag behind the leader, and its cached objects. */
import { count } from '../../../sim-core/base/numbers-in-words.ts';
import { stated } from '../../../sim-core/checkers/stated.ts';
import type { NodeMoment } from '../../../sim-core/trace/moment.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { fieldsOf, type DataFields } from '../../words/words.ts';
import { storeFacts } from '../../survey/store-facts.ts';
import { fieldsIn, type Turn } from './turn.ts';

export interface RankRow {
  readonly lane: number;
  readonly name: string;
  /** `leader`, `down`, `paused`, or '' for a running follower. */
  readonly standing: string;
  /** Null if the rank has not started, or is down with no root on disk. */
  readonly version: number | null;
  /** Number of versions behind the newest rank. */
  readonly behind: number;
  /** The event at which it adopted its version, or null for the initial version. */
  readonly adopted: number | null;
  /** Number of cached tree objects. */
  readonly objects: number;
  /** Pending work: "2 commits queued", "setroot paused, 1 held back". */
  readonly waits: readonly string[];
  readonly changed: { readonly version: boolean; readonly objects: boolean };
}

/** The namespace that always exists. */
export const PRIMARY = 'primary';

export function ranksAt(trace: Trace, { keepers, last }: Turn): readonly RankRow[] {
  const newest = Math.max(-1, ...keepers.map(({ now, part }) => versionOf(now, part) ?? -1));
  return keepers.map(({ lane, part, now, before }, place): RankRow => {
    const version = versionOf(now, part);
    const objects = objectsOf(now, part);
    return {
      lane,
      name: now.name,
      version,
      objects,
      // Ranks are numbered from the root of the tree, and the lanes are in that order.
      standing: now.down ? 'down' : now.paused ? 'paused' : place === 0 ? 'leader' : '',
      behind: version === null ? 0 : newest - version,
      adopted: version === null ? null : adoptionOf(trace, { node: now.name, version }, last),
      waits: waitsOf(rootOf(now, part)),
      changed: {
        version: before !== null && versionOf(before, part) !== version,
        objects: before !== null && objectsOf(before, part) !== objects,
      },
    };
  });
}

/** Returns a rank's state for the primary namespace. For a crashed rank, reads it from disk. */
export function rootOf(node: NodeMoment, part: string): DataFields {
  return fieldsOf(fieldsOf(fieldsIn(node, part)['namespaces'] ?? null)[PRIMARY] ?? null);
}

function versionOf(node: NodeMoment, part: string): number | null {
  const { rootseq } = rootOf(node, part);
  return typeof rootseq === 'number' ? rootseq : null;
}

function objectsOf(node: NodeMoment, part: string): number {
  return Object.keys(fieldsOf(fieldsIn(node, part)['cache'] ?? null)).length;
}

interface Adopted {
  readonly node: string;
  readonly version: number;
}

/** Finds the event, up to `until`, at which a rank adopted a version. */
function adoptionOf(trace: Trace, { node, version }: Adopted, until: number): number | null {
  const found = storeFacts(trace).findLast((fact) => {
    const adopted = fact.index <= until && fact.node === node ? stated(fact, 'adopted') : null;
    return adopted?.store === PRIMARY && adopted.version === version;
  });
  return found?.index ?? null;
}

function waitsOf(root: DataFields): readonly string[] {
  const { setroot_queue: queue = null, ready, wait_version_list: waiting } = root;
  const parked = Object.keys(fieldsOf(root['transaction_requests'] ?? null)).length;
  const [queued, waiters] = [lengthOf(ready), lengthOf(waiting)];
  return [
    queue === null ? '' : `setroot paused, ${lengthOf(queue)} held back`,
    queued === 0 ? '' : `${count(queued, 'commit')} queued`,
    parked === 0 ? '' : `${count(parked, 'commit')} awaiting a reply`,
    waiters === 0 ? '' : `${count(waiters, 'client')} waiting for a version`,
  ].filter((words) => words !== '');
}

function lengthOf(list: DataFields[string] | undefined): number {
  return Array.isArray(list) ? list.length : 0;
}
