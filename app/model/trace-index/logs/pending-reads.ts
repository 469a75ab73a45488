/**
 * Pending reads. A leader may serve a read from its own state once a majority has acknowledged a
 * heartbeat round sent after the read arrived (Ongaro's thesis, section 6.4).
 */
import { formatList, count } from '../../../../sim-core/base/text/format.ts';
import type { ServerState } from '../../shapes/raft.ts';
import { getAwaitedRounds } from './read-rounds.ts';

/** "heartbeat round 3: S2 has replied; 1 read waits for a majority", or null if no read waits. */
export function describePendingReads({ reading }: ServerState): string | null {
  const { acknowledged, waiting } = reading;
  if (waiting.length === 0) return null;
  const reads = `${count(waiting.length, 'read')} ${waiting.length === 1 ? 'waits' : 'wait'}`;
  const rounds = getAwaitedRounds(reading);
  // Reads without a round wait until the leader knows which entries are committed.
  if (rounds.length === 0) return `${reads} for the leader’s first entry to commit`;
  const round = Math.min(...rounds);
  const acks = Object.entries(acknowledged);
  const replied = acks.filter(([, newest]) => newest >= round).map(([name]) => name);
  const who = replied.length === 0 ? 'no server' : formatList(replied);
  const has = replied.length > 1 ? 'have' : 'has';
  return `heartbeat round ${round}: ${who} ${has} replied; ${reads} for a majority`;
}
