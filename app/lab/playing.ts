/** Playback loop. Advances the playhead on every animation frame. */
import { spanNow } from '../session/span.ts';
import { current } from '../session/current.ts';
import { onEveryFrame } from '../page/frames.ts';
import { wantsNoMotion } from '../page/motion.ts';
import { advance, currentEvent, player } from '../session/player.ts';

/**
 * Maximum step in milliseconds, so that the playhead does not jump after the page was suspended.
 */
const LONGEST_FRAME = 100;

export function startPlaying(): void {
  let running = false;
  player.subscribe(({ playing }) => {
    if (!playing || running) return;
    running = true;
    onEveryFrame(playFrom(() => (running = false)));
  });
}

function playFrom(over: () => void): (now: number) => boolean {
  const still = wantsNoMotion();
  let last = -1;
  let owed = 0;
  return (now) => {
    const { run } = current.getState();
    const state = player.getState();
    if (!run || !state.playing) {
      over();
      return false;
    }
    owed += last < 0 ? 0 : Math.min(now - last, LONGEST_FRAME);
    last = now;
    const next = { ...state, ...advance(owed, spanNow(run))(state) };
    // With reduced motion, the playhead jumps from event to event.
    const waits = currentEvent(next, run.trace) === currentEvent(state, run.trace);
    if (still && waits && next.playing) return true;
    owed = 0;
    player.setState(next);
    if (next.playing) return true;
    over();
    return false;
  };
}
