/** The pace of playback. A lesson with long waits slows down while a message is in flight. */
import type { LiveSettings } from '../../../sim-core/lesson/live.ts';
import type { LiveView } from '../../../sim-core/run/live/view.ts';

/** @param seconds of playback at normal speed */
export function findNextPlayhead(
  { status, nextAt }: Pick<LiveView, 'status' | 'nextAt'>,
  { pace, messagePace = pace }: LiveSettings,
  from: number,
  seconds: number,
): number {
  const slowly = from + seconds * messagePace;
  // A message that is held, or delayed for long, is a wait.
  const isBusy = status.messages.some(({ due }) => due !== null && due - from < NEAR * messagePace);
  if (isBusy) return slowly;
  // The next event may send a message, which one quick frame would skip.
  return Math.max(slowly, Math.min(from + seconds * pace, nextAt ?? Infinity));
}

/** Seconds before a message's arrival in which playback is slow. */
const NEAR = 3;
