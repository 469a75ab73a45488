/** Whether Raft can produce given logs, and if not, the rule that they break. */
import { majoritySize } from '../../base/random/integers.ts';
import { getItem } from '../../base/checked.ts';
import { count, formatList } from '../../base/text/format.ts';
import { quoted } from '../../base/text/quoted.ts';
import { canWin } from './elections.ts';
import { compareLogs, countShared, getLastTerm, HOLE } from '../notation/logs.ts';
import type { Log, Logs, Place } from '../notation/logs.ts';
import { findOrigin, type LostElection } from './origins.ts';
import { describeEnd, describeEntry, nameServer, nameServers } from './words.ts';

export interface Breach {
  readonly rule: 'hole' | 'order' | 'term' | 'matching' | 'one leader' | 'votes';
  /** The rule, and then the entries that break it. */
  readonly reason: string;
  readonly places: readonly Place[];
}

export type Verdict = 'possible' | 'unknown' | Breach;

export function judgeLogs(logs: Logs): Verdict {
  const servers = [...logs.servers.keys()];
  const breaches = [
    ...servers.map((server) => checkLog(logs, server)),
    ...servers.flatMap((b) => servers.slice(0, b).map((a) => checkPair(logs, a, b))),
  ];
  return breaches.find((breach) => breach !== null) ?? checkLeader(logs) ?? checkElections(logs);
}

/**
 * Judges some logs, whatever the others are. Empty logs stand in the way of no election. A question
 * may show only a leader and one follower, so the cluster gets a further server.
 */
export function judgeSome(logs: Logs, kept: readonly number[]): Verdict {
  const empty = { name: '', log: [], commands: [], isDown: false };
  const servers = logs.servers.map((server, position) =>
    kept.includes(position) ? server : empty,
  );
  return judgeLogs({ ...logs, servers: [...servers, empty] });
}

function checkLog(logs: Logs, server: number): Breach | null {
  const { name, log } = getItem(logs.servers, server);
  const at = (...offsets: number[]): Place[] => offsets.map((offset) => ({ server, offset }));
  const hole = log.indexOf(HOLE);
  if (hole >= 0) {
    const fact = `${name} lacks index ${logs.firstIndex + hole} and has a later entry`;
    return { rule: 'hole', reason: `A log has no holes, but ${fact}.`, places: at(hole) };
  }
  const fall = log.findIndex((term, offset) => term < (log[offset - 1] ?? 0));
  if (fall >= 0) {
    const [first, second] = [fall - 1, fall].map((offset) => describeEntry(logs, log, offset));
    const reason = `The terms in a log never fall, but ${name} has ${first} and ${second}.`;
    return { rule: 'order', reason, places: at(fall - 1, fall) };
  }
  const early = log.findIndex((term) => term > (logs.term ?? Infinity));
  if (early < 0) return null;
  const fact = `${name} has ${describeEntry(logs, log, early)}`;
  const reason = `No server has gone beyond term ${logs.term}, but ${fact}.`;
  return { rule: 'term', reason, places: at(early) };
}

function checkPair(logs: Logs, a: number, b: number): Breach | null {
  const one = getItem(logs.servers, a);
  const other = getItem(logs.servers, b);
  const names = nameServers(logs, [a, b]);
  const inBoth = (offset: number): Place[] => [a, b].map((server) => ({ server, offset }));
  const shared = countShared(one.log, other.log);
  const match = one.log.findIndex((term, offset) => offset > shared && term === other.log[offset]);
  if (match >= 0) {
    const reason =
      `Log matching: ${names} both have ${describeEntry(logs, one.log, match)}, so they must ` +
      `agree on all earlier entries. They differ at index ${logs.firstIndex + shared}.`;
    return { rule: 'matching', reason, places: [...inBoth(shared), ...inBoth(match)] };
  }
  for (const [offset, command] of one.commands.slice(0, shared).entries()) {
    const rival = getItem(other.commands, offset);
    if (command === '' || rival === '' || command === rival) continue;
    const reason =
      `Log matching: ${names} both have ${describeEntry(logs, one.log, offset)}, so they must ` +
      `have the same command there. They have ${quoted(command)} and ${quoted(rival)}.`;
    return { rule: 'matching', reason, places: inBoth(offset) };
  }
  const term = one.log.slice(shared).find((own) => other.log.includes(own, shared));
  if (term === undefined) return null;
  const here = one.log.indexOf(term);
  const there = other.log.indexOf(term);
  const reason =
    `A term has one leader, whose entries start at one index. Term ${term} starts at index ` +
    `${logs.firstIndex + here} on ${one.name}, and at ${logs.firstIndex + there} on ${other.name}.`;
  const places = [
    { server: a, offset: here },
    { server: b, offset: there },
  ];
  return { rule: 'one leader', reason, places };
}

/** The leader has every entry of its term, and its voters have accepted no other entries since. */
function checkLeader(logs: Logs): Breach | null {
  if (logs.leader === null) return null;
  const { name, log } = getItem(logs.servers, logs.leader);
  const all = logs.servers.map((server) => server.log);
  const ahead = listAhead(all, log);
  const place = ahead.find(({ server }) => getLastTerm(getItem(all, server)) === logs.term);
  if (place) {
    const entry = describeEntry(logs, getItem(all, place.server), place.offset);
    const reason =
      `Only the leader creates entries of its term, and it deletes none. ` +
      `${nameServer(logs, place.server)} has ${entry}, which ${name} lacks.`;
    return { rule: 'one leader', reason, places: [place] };
  }
  if (canWin(log, all)) return null;
  const refusers = ahead.map(({ server }) => server);
  const reason =
    `A leader needs ${count(majoritySize(all.length), 'vote')}. ${name}’s log ` +
    `${describeEnd(logs, log)}, so ${nameServers(logs, refusers)} would have refused.`;
  return { rule: 'votes', reason, places: ahead };
}

function checkElections(logs: Logs): Verdict {
  const origin = findOrigin(logs);
  if (Array.isArray(origin)) return 'possible';
  return origin === 'unknown' ? origin : describeLostElection(logs, origin);
}

function describeLostElection(logs: Logs, lost: LostElection): Breach {
  const log = getItem(lost.logs, lost.candidate);
  const ahead = listAhead(lost.logs, log);
  const entries = ahead.map(({ server, offset }) => {
    return describeEntry(logs, getItem(lost.logs, server), offset);
  });
  const votes = count(majoritySize(lost.logs.length), 'vote');
  const reason =
    `A leader needs ${votes}, and the leader of term ${lost.term} could not get them. Its log ` +
    `${describeEnd(logs, log, 'was')}, while ${count(ahead.length, 'server')} already had ` +
    `a more up-to-date log, with ${formatList([...new Set(entries)])}.`;
  const first = { server: lost.candidate, offset: log.length };
  return { rule: 'votes', reason, places: [first, ...ahead] };
}

/** Returns the last entry of each log that is more up to date than the candidate's. */
function listAhead(logs: readonly Log[], candidate: Log): Place[] {
  return logs.flatMap((log, server) => {
    return compareLogs(log, candidate) > 0 ? { server, offset: log.length - 1 } : [];
  });
}
