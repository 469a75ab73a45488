/**
 * Rows for the nodes (ranks) of Flux's key-value store: each rank's lag behind the leader, and its
 * cached objects.
 */
import { count } from '../../../../sim-core/base/text/format.ts';
import { readFact } from '../../../../sim-core/checkers/claims/stated.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import { storeFacts } from '../../../model/trace-index/store-facts.ts';
import type { StoreStep } from '../shared/store-step.ts';
import { PRIMARY, readRank } from './kvs-state.ts';

export interface RankRow {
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
  /** Pending work: "2 commits queued", "1 commit awaiting a reply". */
  readonly waits: readonly string[];
  readonly changed: { readonly version: boolean; readonly objects: boolean };
}

export function computeRanks(trace: Trace, { stores, last }: StoreStep): readonly RankRow[] {
  const newest = Math.max(-1, ...stores.map(({ now, part }) => readRank(now, part).rootseq ?? -1));
  return stores.map(({ part, now, before }, place): RankRow => {
    const rank = readRank(now, part);
    const { rootseq: version, objects } = rank;
    const old = before ? readRank(before, part) : rank;
    return {
      name: now.name,
      version,
      objects,
      // Ranks are numbered from the root of the tree, and the lanes are in that order.
      standing: now.down ? 'down' : now.paused ? 'paused' : place === 0 ? 'leader' : '',
      behind: version === null ? 0 : newest - version,
      adopted: version === null ? null : findAdoption(trace, { node: now.name, version }, last),
      waits: describePending(rank),
      changed: {
        version: old.rootseq !== version,
        objects: old.objects !== objects,
      },
    };
  });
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

function describePending(rank: ReturnType<typeof readRank>): readonly string[] {
  const parked = Object.keys(rank.transaction_requests).length;
  const queued = rank.ready.length;
  const waiters = rank.wait_version_list.length;
  return [
    queued === 0 ? '' : `${count(queued, 'commit')} queued`,
    parked === 0 ? '' : `${count(parked, 'commit')} awaiting a reply`,
    waiters === 0 ? '' : `${count(waiters, 'client')} waiting for a version`,
  ].filter((words) => words !== '');
}
