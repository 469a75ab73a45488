/** Phrases about sketched logs. */
import { getItem } from '../../base/checked.ts';
import { formatList } from '../../base/text/format.ts';
import { getLastTerm, type Log, type Logs } from '../notation/logs.ts';

export function nameServer({ servers }: Logs, server: number): string {
  return getItem(servers, server).name;
}

export function nameServers(logs: Logs, servers: readonly number[]): string {
  return formatList(servers.map((server) => nameServer(logs, server)));
}

/** "term 2 at index 3" */
export function describeEntry({ firstIndex }: Logs, log: Log, offset: number): string {
  return `term ${getItem(log, offset)} at index ${firstIndex + offset}`;
}

/** Completes "S1’s log …". */
export function describeEnd({ firstIndex }: Logs, log: Log, tense: 'is' | 'was' = 'is'): string {
  const ends = tense === 'is' ? 'ends' : 'ended';
  const index = firstIndex + log.length - 1;
  if (log.length > 0) return `${ends} with term ${getLastTerm(log)} at index ${index}`;
  return index === 0 ? `${tense} empty` : `${ends} at index ${index}`;
}
