/**
 * The live clock. It moves the playhead, and asks the worker only when the playhead reaches the
 * next event. The run is never ahead of the playhead, so an action can happen now.
 */
import { ok } from '../../../sim-core/base/result.ts';
import { MAX_END } from '../../../sim-core/spec/spec.ts';
import { onEveryFrame } from '../../ui/page/frames.ts';
import { replaceAddress } from '../address.ts';
import { addNotices, current } from '../current.ts';
import { player } from '../player.ts';
import { getLiveSnapshot, live, type LiveState } from './live.ts';
import { findLessonEnd, findNextPlayhead } from './pace.ts';
import { enqueue, fetchView, hasTasks, showView, toRequest } from './requests.ts';
import { findUnreadBeat } from './shown-caption.ts';

/** The most real milliseconds that one frame makes up for. A slow worker slows the clock. */
const MAX_LEAD = 100;
/** Real milliseconds between writes of the URL while the run plays. */
const ADDRESS_INTERVAL = 1000;

const LESSON_ENDS = 'The lesson ends here. End the run for its verdicts, or play on.';

/** Runs the clock whenever the store says so. */
export function startClock(): void {
  let stop: (() => void) | null = null;
  live.subscribe((state) => {
    if (isRunning(state) === (stop !== null)) return;
    stop?.();
    stop = isRunning(state) ? onEveryFrame(createTick()) : null;
    player.setState({ playing: stop !== null });
  });
}

function isRunning({ view, isPlaying, holds }: LiveState): boolean {
  return view !== null && isPlaying && holds === 0;
}

function createTick(): (now: number) => boolean {
  let last = -1;
  let written = -Infinity;
  let lead = 0;
  return (now) => {
    const { view, setup, spec, speed, stopsAt } = live.getState();
    if (!view || !setup || !spec) return false;
    lead = Math.min(MAX_LEAD, lead + (last < 0 ? 0 : now - last));
    last = now;
    if (now - written >= ADDRESS_INTERVAL) {
      written = now;
      replaceAddress();
    }
    if (hasTasks() || findUnreadBeat()) return true;
    // A finished run and a run at its limit play only up to their end.
    const end = spec.open && view.limit === null ? MAX_END : view.ends;
    const from = player.getState().at;
    const lessonEnds = findLessonEnd(view, setup, spec);
    const stop = stopsAt ?? lessonEnds;
    const goal = stop !== null && from < stop ? stop : Infinity;
    const at = Math.min(end, goal, findNextPlayhead(view, setup, from, (lead * speed) / 1000));
    if (at === goal) live.setState({ isPlaying: false });
    if (at === goal && goal === lessonEnds) current.setState(addNotices([LESSON_ENDS]));
    lead = 0;
    if (at < Math.min(end, goal, view.nextAt ?? end)) player.setState({ at });
    else void enqueue(() => advanceTo(at));
    return true;
  };
}

async function advanceTo(at: number) {
  const now = getLiveSnapshot();
  if (!now) return ok(null);
  const request = toRequest({ spec: now.spec, at: Math.floor(at) });
  const view = await fetchView(request);
  if (view.ok) showView(request, view.value, at);
  else {
    live.setState({ isPlaying: false });
    current.setState(addNotices([view.error]));
  }
  return ok(null);
}
