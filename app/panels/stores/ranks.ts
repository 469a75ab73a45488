/** Flux's KVS, rank by rank: how far each follows the leader, and what it has of the tree. */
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
  /** `leader`, `down`, `paused`; '' for a follower that runs. */
  readonly standing: string;
  /** Null where it knows no root: it has not begun, or is down and has none on its disk. */
  readonly version: number | null;
  /** Versions that the furthest rank is ahead. */
  readonly behind: number;
  /** The event at which it came to its version; null where it began with it. */
  readonly adopted: number | null;
  /** Objects of the tree that it has. */
  readonly objects: number;
  /** What waits there: "2 commits queued", "setroot paused, 1 held back". */
  readonly waits: readonly string[];
  readonly changed: { readonly version: boolean; readonly objects: boolean };
}

/** The namespace that there always is. */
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
      // Ranks are numbered from the root of the tree, and stand in that order.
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

/** What a rank knows of the namespace, or had on its disk. */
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

/** The event, up to another one, at which a rank came to a version. */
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
    parked === 0 ? '' : `${count(parked, 'commit')} unanswered`,
    waiters === 0 ? '' : `${count(waiters, 'client')} waiting for a version`,
  ].filter((words) => words !== '');
}

function lengthOf(list: DataFields[string] | undefined): number {
  return Array.isArray(list) ? list.length : 0;
}
