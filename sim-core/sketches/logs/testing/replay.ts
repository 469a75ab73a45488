/** An oracle for the account of a run. It reads the sentences, and shares no code with the key. */
import { assert } from '../../../base/assert.ts';
import { getItem } from '../../../base/checked.ts';
import type { Logs } from '../../notation/logs.ts';

/** Throws unless Raft allows each step, and the run ends as sketched. The servers are S1, S2, …. */
export function replayAccount(sketch: Logs, account: string): void {
  const logs = sketch.servers.map((): number[] => []);
  const listServers = (text: string) => (text.match(/(?<=S)\d/g) ?? []).map((n) => Number(n) - 1);
  const rank = (log: readonly number[]) => (log.at(-1) ?? 0) * 100 + log.length;
  const check = (holds: boolean, rule: string) => assert(holds, `${rule}: ${account}`);
  let term = 0;
  let leader = -1;
  for (const [, number, deeds = ''] of account.matchAll(/In term (\d+), ([^.]*)/g)) {
    check(Number(number) > term, 'the terms rise');
    term = Number(number);
    leader = getItem(listServers(deeds), 0);
    const log = getItem(logs, leader);
    const named = /votes? of ((?:S\d|, | and )+)/.exec(deeds)?.[1];
    const voters = new Set(named ? [leader, ...listServers(named)] : logs.keys());
    const isWilling = (voter: number) => rank(getItem(logs, voter)) <= rank(log);
    check(voters.size * 2 > logs.length && [...voters].every(isWilling), 'a majority votes');
    const [, first, last = first] = /appends entr\w+ (\d+)(?: to (\d+))?/.exec(deeds) ?? [];
    check(!first || Number(first) === sketch.firstIndex + log.length, 'a leader only appends');
    while (sketch.firstIndex + log.length <= Number(last)) log.push(term);
    for (const [, index, names = ''] of deeds.matchAll(/index (\d+) on ((?:S\d|, | and )+)/g)) {
      const length = Number(index) - sketch.firstIndex + 1;
      check(length <= log.length, 'a leader sends what it has');
      for (const follower of listServers(names)) {
        check(getItem(logs, follower).length < length, 'a follower’s log grows');
        logs[follower] = log.slice(0, length);
      }
    }
  }
  check(logs.join(';') === sketch.servers.map(({ log }) => log).join(';'), 'the logs result');
  check(term <= (sketch.term ?? term), 'no term is beyond the latest');
  if (sketch.leader === null) return;
  check(leader === sketch.leader && term === (sketch.term ?? term), 'the named leader is the last');
}
