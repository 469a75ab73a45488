/**
 * Search for a run of Raft that produces given logs. The logs must obey the rules in `rules.ts`.
 *
 * The steps of any run can be sorted by term. In each term, one server wins, appends entries, and
 * sends prefixes of its log. The search undoes the terms, the latest first. It assumes that every
 * log that the leader could have sent was empty before, because an empty log votes for anyone. A
 * term that has entries leaves no choice, since its leader has the most of them. In a term without
 * entries, any server may have led.
 */
import { getItem } from '../../base/checked.ts';
import { canWin } from './elections.ts';
import { compareLogs, getLastTerm, isPrefix, type Log, type Logs } from '../notation/logs.ts';

/** An election that the logs require, and that no server could have won. */
export interface LostElection {
  readonly term: number;
  readonly candidate: number;
  /** The least that each server held at the time. */
  readonly logs: readonly Log[];
}

/** A term that had a leader. In a run of these, no log loses an entry. */
export interface Reign {
  readonly leader: number;
  /** At the end of the term. */
  readonly logs: readonly Log[];
}

/**
 * Returns a run if one exists, and the obstacle if none does. The result is `unknown` if a run
 * would need a leader that won thanks to entries of which no copy is left.
 */
export function findOrigin(sketch: Logs): Reign[] | 'unknown' | LostElection {
  const { servers, leader } = sketch;
  const logs = servers.map(({ log }) => log);
  const term = sketch.term ?? Number.MAX_SAFE_INTEGER;
  if (leader === null || getLastTerm(getItem(logs, leader)) >= term) {
    return findRun(logs, term, leader ?? 0);
  }
  const earlier = findRun(undoReplication(logs, leader), term - 1, leader);
  return Array.isArray(earlier) ? [...earlier, { leader, logs }] : earlier;
}

/**
 * @param term the latest term in which a server may have led
 * @param favourite the server that leads if several have the same log
 */
function findRun(
  logs: readonly Log[],
  term: number,
  favourite: number,
): Reign[] | 'unknown' | LostElection {
  const run = searchBack(logs, term, favourite, () => 0);
  if (Array.isArray(run)) return run;
  const used = new Set(logs.flat());
  const findUnusedTerm = (below: number): number => {
    return used.has(below - 1) ? findUnusedTerm(below - 1) : below - 1;
  };
  const lenient = searchBack(logs, term, favourite, findUnusedTerm);
  return Array.isArray(lenient) ? 'unknown' : lenient;
}

/** Returns the logs before a leader sent any of its entries. */
function undoReplication(logs: readonly Log[], leader: number): Log[] {
  const sent = getItem(logs, leader);
  return logs.map((log, server) => (server !== leader && isPrefix(log, sent) ? [] : log));
}

/**
 * Returns the run if it reaches empty logs, or else the earliest election that stopped it.
 * @param findLostTerm returns the latest term below a given one whose entries may all have been
 * overwritten since, or 0. A server may have won with such an entry at the end of its log.
 */
function searchBack(
  start: readonly Log[],
  latest: number,
  favourite: number,
  findLostTerm: (below: number) => number,
): Reign[] | LostElection {
  const run: Reign[] = [];
  const failures: LostElection[] = [];
  const tried = new Map<string, number>();

  function undo(logs: readonly Log[], term: number): boolean {
    const top = Math.max(...logs.map(getLastTerm));
    if (top === 0) return true;
    const key = logs.map(({ length }) => length).join();
    if ((tried.get(key) ?? 0) >= term) return false;
    tried.set(key, term);
    const lostTerm = findLostTerm(top);
    const undoSpareTerm = (log: Log, leader: number): boolean => {
      const before = undoReplication(logs, leader);
      const best = lostTerm > getLastTerm(log) ? [lostTerm] : log;
      return canWin(best, before) && undoReign({ leader, logs }, before, term);
    };
    return undoTerm(logs, top) || (term > top && logs.some(undoSpareTerm));
  }

  function undoTerm(logs: readonly Log[], term: number): boolean {
    const candidate = logs.reduce((best, log, server) => {
      return compareLogs(log, getItem(logs, best)) > 0 ? server : best;
    }, favourite);
    const newest = getItem(logs, candidate);
    const log = newest.slice(0, newest.indexOf(term));
    const before = undoReplication(logs, candidate).with(candidate, log);
    if (canWin(log, before)) return undoReign({ leader: candidate, logs }, before, term);
    failures.push({ term, candidate, logs: before });
    return false;
  }

  function undoReign(reign: Reign, before: readonly Log[], term: number): boolean {
    const isFound = undo(before, term - 1);
    if (isFound) run.push(reign);
    return isFound;
  }

  if (undo(start, latest)) return run;
  failures.sort((a, b) => a.term - b.term || a.logs.flat().length - b.logs.flat().length);
  return getItem(failures, 0);
}
