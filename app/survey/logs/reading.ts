/**
 * Pending reads. A leader may serve a read from its own state once a majority has acknowledged a
 * heartbeat round sent after the read arrived (Ongaro's thesis, section 6.4).
 */
import { allOf, count } from '../../../sim-core/base/numbers-in-words.ts';
import { fieldsOf, type DataFields } from '../../words/words.ts';
import { awaitedIn } from './read-rounds.ts';

/** "heartbeat round 3: S2 has replied; 1 read waits for a majority", or null if no read waits. */
export function readingWords({ reading }: DataFields): string | null {
  const { acknowledged, waiting } = fieldsOf(reading ?? null);
  if (!Array.isArray(waiting) || waiting.length === 0) return null;
  const reads = `${count(waiting.length, 'read')} ${waiting.length === 1 ? 'waits' : 'wait'}`;
  const rounds = awaitedIn(reading ?? null);
  // Reads without a round wait until the leader knows which entries are committed.
  if (rounds.length === 0) return `${reads} for the leader’s first entry to commit`;
  const round = Math.min(...rounds);
  const answers = Object.entries(fieldsOf(acknowledged ?? null));
  const answered = answers.filter(([, newest]) => Number(newest) >= round).map(([name]) => name);
  const who = answered.length === 0 ? 'no server' : allOf(answered);
  const has = answered.length > 1 ? 'have' : 'has';
  return `heartbeat round ${round}: ${who} ${has} replied; ${reads} for a majority`;
}
