/** Playback loop. Advances the playhead on every animation frame. */
import { currentSpan } from '../../../session/span.ts';
import { current } from '../../../session/current.ts';
import { onEveryFrame } from '../../../ui/page/frames.ts';
import { prefersReducedMotion } from '../../../ui/page/motion.ts';
import { advance, currentEvent, player } from '../../../session/player.ts';

/**
 * Maximum step in milliseconds, so that the playhead does not jump after the page was suspended.
 */
const MAX_FRAME_TIME = 100;

export function startPlayback(): void {
  let running = false;
  const start = (): void => {
    // The live screen has its own clock.
    if (!player.getState().playing || running || current.getState().place === 'live') return;
    running = true;
    onEveryFrame(createPlaybackStep(() => (running = false)));
  };
  player.subscribe(start);
  // A run that replaces the live screen starts to play before the route changes.
  current.subscribe((now, before) => now.place !== before.place && start());
}

function createPlaybackStep(onStop: () => void): (now: number) => boolean {
  const reducedMotion = prefersReducedMotion();
  let last = -1;
  let elapsed = 0;
  return (now) => {
    const { run } = current.getState();
    const state = player.getState();
    if (!run || !state.playing) {
      onStop();
      return false;
    }
    elapsed += last < 0 ? 0 : Math.min(now - last, MAX_FRAME_TIME);
    last = now;
    const next = { ...state, ...advance(elapsed, currentSpan(run))(state) };
    // With reduced motion, the playhead jumps from event to event.
    const isSameEvent = currentEvent(next, run.trace) === currentEvent(state, run.trace);
    if (reducedMotion && isSameEvent && next.playing) return true;
    elapsed = 0;
    player.setState(next);
    if (next.playing) return true;
    onStop();
    return false;
  };
}
