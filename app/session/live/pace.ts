/** The pace of playback. A lesson with long waits slows down while a message is in flight. */
import type { LiveSettings } from '../../../sim-core/lesson/live.ts';
import type { LiveView } from '../../../sim-core/run/live/view.ts';
import type { RunSpec } from '../../../sim-core/spec/spec.ts';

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

/**
 * Returns the time at which playback pauses, or null. A lesson that is still busy at its end could
 * get other verdicts in a longer run. A run with commands is the user's own, and goes on.
 */
export function findLessonEnd(
  { nextAt }: Pick<LiveView, 'nextAt'>,
  { scriptEnds, isBusyAtEnd }: LiveSettings,
  { open, interventions }: RunSpec,
): number | null {
  if (!open || nextAt === null || interventions.some((one) => one.do === 'command')) return null;
  return isBusyAtEnd ? (scriptEnds ?? null) : null;
}

/** Seconds before a message's arrival in which playback is slow. */
const NEAR = 3;
