/**
 * Reads that wait: a leader may answer them out of its own state once a majority has answered a
 * round of heartbeats that it sent after they came (Ongaro's thesis, section 6.4).
 */
import { allOf, count } from '../../../sim-core/base/numbers-in-words.ts';
import { fieldsOf, type DataFields } from '../../words/words.ts';
import { awaitedIn } from './read-rounds.ts';

/** "round 3 of heartbeats: S2 has answered; 1 read waits for a majority"; null where none waits. */
export function readingWords({ reading }: DataFields): string | null {
  const { acknowledged, waiting } = fieldsOf(reading ?? null);
  if (!Array.isArray(waiting) || waiting.length === 0) return null;
  const reads = `${count(waiting.length, 'read')} ${waiting.length === 1 ? 'waits' : 'wait'}`;
  const rounds = awaitedIn(reading ?? null);
  // Without a round they wait until the leader knows all that is committed.
  if (rounds.length === 0) return `first entry is not committed yet: ${reads} for that`;
  const round = Math.min(...rounds);
  const answers = Object.entries(fieldsOf(acknowledged ?? null));
  const answered = answers.filter(([, newest]) => Number(newest) >= round).map(([name]) => name);
  const who = answered.length === 0 ? 'no server' : allOf(answered);
  const has = answered.length > 1 ? 'have' : 'has';
  return `round ${round} of heartbeats: ${who} ${has} answered; ${reads} for a majority`;
}
