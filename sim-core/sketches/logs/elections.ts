/** Who can win an election now, and who can lead in any continuation of the run. */
import { majoritySize } from '../../base/random/integers.ts';
import { getItem } from '../../base/checked.ts';
import { compareLogs, countShared, HOLE, type Log, type Logs } from '../notation/logs.ts';

export interface Election {
  /** Both are positions in `servers`. A server that is down is in neither. */
  readonly voters: readonly number[];
  readonly refusers: readonly number[];
  readonly isWon: boolean;
}

export function holdElection({ servers }: Logs, candidate: number): Election {
  const { log } = getItem(servers, candidate);
  const running = servers.flatMap(({ isDown }, server) => (isDown ? [] : server));
  const voters = running.filter((server) => compareLogs(log, getItem(servers, server).log) >= 0);
  const refusers = running.filter((server) => !voters.includes(server));
  const isWon = running.includes(candidate) && voters.length >= majoritySize(servers.length);
  return { voters, refusers, isWon };
}

export function canWin(candidate: Log, logs: readonly Log[]): boolean {
  const votes = logs.filter((log) => compareLogs(candidate, log) >= 0);
  return votes.length >= majoritySize(logs.length);
}

export interface FutureLeader {
  readonly server: number;
  /** Null if the server can win at once, when all servers are up. */
  readonly after: Overwrite | null;
}

/** A leader replaces the end of another log with its entry at `offset`, and then crashes. */
interface Overwrite {
  readonly leader: number;
  readonly follower: number;
  readonly offset: number;
}

/**
 * Lists the servers that can ever lead with their present logs, the most up to date first.
 *
 * A server that cannot win now needs the logs above its own to become less up to date. That happens
 * only where a leader replaces the end of a log with an older entry. If two possible leaders differ
 * in such an entry, they can take turns until every other log ends in it: one spreads its own log,
 * and the other cuts that log back. If no two do, their logs keep those entries forever.
 */
export function listFutureLeaders({ servers }: Logs): FutureLeader[] {
  const logs = servers.map(({ log }) => log);
  const ranked = [...logs.entries()].sort(([, a], [, b]) => compareLogs(b, a));
  const leaders: FutureLeader[] = [];
  for (const [server, log] of ranked) {
    const after = canWin(log, logs) ? null : findOverwrite(logs, leaders, log);
    if (after === undefined) break;
    leaders.push({ server, after });
  }
  return leaders;
}

/** Finds an overwrite after which a possible leader would vote for the candidate. */
function findOverwrite(
  logs: readonly Log[],
  leaders: readonly FutureLeader[],
  candidate: Log,
): Overwrite | undefined {
  const overwrites = leaders.flatMap(({ server: leader }) =>
    leaders.map(({ server: follower }) => {
      const offset = countShared(getItem(logs, leader), getItem(logs, follower));
      return { leader, follower, offset };
    }),
  );
  return overwrites.find(({ leader, offset }) => {
    const log = getItem(logs, leader);
    return offset < log.length && compareLogs(candidate, log.slice(0, offset + 1)) >= 0;
  });
}

export interface Safety {
  /** The entries that every future leader has, up to the first hole. */
  readonly safe: Log;
  /** An unsafe entry, preferably the most widespread one that follows the safe entries. */
  readonly threat: Threat | null;
}

export interface Threat {
  readonly offset: number;
  readonly term: number;
  readonly holders: readonly number[];
  /** A future leader that lacks the entry. */
  readonly rival: FutureLeader;
}

export function findSafety(logs: Logs): Safety {
  const leaders = listFutureLeaders(logs);
  const getLog = (server: number): Log => getItem(logs.servers, server).log;
  const newest = getLog(getItem(leaders, 0).server);
  const shared = leaders.map(({ server }) => countShared(newest, getLog(server)));
  const length = Math.min(...shared, newest.includes(HOLE) ? newest.indexOf(HOLE) : Infinity);
  const threats = logs.servers.flatMap(({ log }) => {
    const start = Math.min(length, countShared(log, newest));
    const offset = log.findIndex((term, at) => at >= start && term !== HOLE);
    const term = log[offset];
    const rival = leaders.find(({ server }) => getLog(server)[offset] !== term);
    if (!term || !rival) return [];
    const holders = [...logs.servers.keys()].filter((server) => getLog(server)[offset] === term);
    return { offset, term, holders, rival };
  });
  threats.sort((a, b) => b.offset - a.offset || b.holders.length - a.holders.length);
  return { safe: newest.slice(0, length), threat: threats[0] ?? null };
}
