/** The account of a run of Raft that produces given logs: one sentence for each leader. */
import { assert } from '../../base/assert.ts';
import { getItem } from '../../base/checked.ts';
import { formatList } from '../../base/text/format.ts';
import { canWin } from './elections.ts';
import { compareLogs, countShared, getLastTerm, type Log, type Logs } from '../notation/logs.ts';
import { findOrigin, type Reign } from './origins.ts';
import { nameServer, nameServers } from './words.ts';

/** The logs must be possible. */
export function tellRun(logs: Logs): string {
  const origin = findOrigin(logs);
  assert(Array.isArray(origin), 'the logs are possible');
  const run = omitIdleReigns(logs, replicateEarly(origin));
  if (run.length === 0) return 'No leader has appended an entry yet.';
  const sentences = ['This run gives them.'];
  let term = 0;
  for (const [at, reign] of run.entries()) {
    const isNamed = logs.leader !== null && at === run.length - 1;
    const least = Math.max(term + 1, getLastTerm(getItem(reign.logs, reign.leader)));
    term = (isNamed ? logs.term : null) ?? least;
    sentences.push(`In term ${term}, ${tellReign(logs, reign, getLogsBefore(run, at))}.`);
  }
  if (term < (logs.term ?? 0)) sentences.push('No later term has a leader.');
  return sentences.join(' ');
}

function getLogsBefore(run: readonly Reign[], at: number): readonly Log[] {
  return run[at - 1]?.logs ?? getItem(run, at).logs.map(() => []);
}

/**
 * The search sends each entry as late as it can. A run is easier to follow if each leader sends its
 * own entries, so they move forward wherever every later leader still wins.
 */
function replicateEarly(late: readonly Reign[]): readonly Reign[] {
  let run = late;
  for (const [at, { leader }] of late.entries()) {
    for (const [follower, last] of getItem(late, late.length - 1).logs.entries()) {
      const { logs } = getItem(run, at);
      const sent = last.slice(0, countShared(last, getItem(logs, leader)));
      if (sent.length <= getItem(logs, follower).length) continue;
      const early = run.map((reign, other) => {
        const isAffected = other >= at && getItem(reign.logs, follower).length < sent.length;
        return isAffected ? { ...reign, logs: reign.logs.with(follower, sent) } : reign;
      });
      if (areAllElected(early)) run = early;
    }
  }
  return run;
}

function areAllElected(run: readonly Reign[]): boolean {
  return run.every(({ leader }, at) => {
    const before = getLogsBefore(run, at);
    return canWin(getItem(before, leader), before);
  });
}

/** Omits the terms that change no log, unless the sketch's leader needs the last one. */
function omitIdleReigns({ leader, term }: Logs, run: readonly Reign[]): Reign[] {
  const busy = run.filter(({ logs }, at) => {
    return logs.flat().length > getLogsBefore(run, at).flat().length;
  });
  const last = run.at(-1);
  const lastBusy = busy.at(-1);
  if (leader === null || !last || last === lastBusy) return busy;
  return lastBusy?.leader === leader && term === null ? busy : [...busy, last];
}

function tellReign(logs: Logs, reign: Reign, before: readonly Log[]): string {
  const { leader } = reign;
  const old = getItem(before, leader);
  const followers = [...before.keys()].filter((server) => server !== leader);
  const voters = followers.filter((server) => compareLogs(old, getItem(before, server)) >= 0);
  const votes = `the ${voters.length === 1 ? 'vote' : 'votes'} of ${nameServers(logs, voters)}`;
  const deeds = [voters.length < followers.length ? `wins with ${votes}` : 'wins'];
  const copies = listCopies(logs, reign, before);
  const first = logs.firstIndex + old.length;
  const last = logs.firstIndex + getItem(reign.logs, leader).length - 1;
  if (last >= first) {
    const entries = last === first ? `entry ${first}` : `entries ${first} to ${last}`;
    deeds.push(`appends ${entries}${copies.length === 0 ? ' only to its own log' : ''}`);
  }
  if (copies.length > 0) deeds.push(`replicates ${copies.join(', and ')}`);
  return `${nameServer(logs, leader)} ${formatList(deeds)}`;
}

/** "up to index 3 on S2 and S3", the longest first. */
function listCopies(logs: Logs, reign: Reign, before: readonly Log[]): string[] {
  const lengths = reign.logs.map(({ length }, server) => {
    return server !== reign.leader && length > getItem(before, server).length ? length : 0;
  });
  const distinct = [...new Set(lengths)].filter((length) => length > 0).sort((a, b) => b - a);
  return distinct.map((length) => {
    const servers = [...lengths.keys()].filter((server) => lengths[server] === length);
    return `up to index ${logs.firstIndex + length - 1} on ${nameServers(logs, servers)}`;
  });
}
