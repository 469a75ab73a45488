/** The view of a link that names only an axis. Released links depend on this rule. */
import { getTimeScale } from '../axis/time-scale.ts';
import { fitTo, type TimeView } from '../axis/view.ts';
import type { OpenRun } from './open-run.ts';
import type { Axis } from '../axis/axis.ts';

/** A run with at most this many events is readable as a whole, so it is not zoomed. */
const MAX_READABLE_EVENTS = 200;

/** A story that covers at least this fraction of the diagram is not zoomed. */
const MIN_STORY_FRACTION = 0.4;

/** Returns the range of the beats with a margin, or null if the whole run should be shown. */
export function findBeatsView({ beats, trace }: RunWithBeats, axis: Axis): TimeView | null {
  const beatTimes = beats.filter(({ event }) => event >= 0).map(({ event }) => trace.at(event));
  // With a single beat, the range starts at the beginning of the run.
  const times = beatTimes.length === 1 ? [0, ...beatTimes] : beatTimes;
  const first = Math.min(...times);
  const last = Math.max(...times);
  if (times.length < 2 || trace.length <= MAX_READABLE_EVENTS) return null;
  const scale = getTimeScale(trace, axis);
  const fraction =
    (scale.toAxis(last) - scale.toAxis(first)) / Math.max(scale.toAxis(trace.ends), 1);
  return fraction < MIN_STORY_FRACTION ? fitTo(times, scale) : null;
}

type RunWithBeats = Pick<OpenRun, 'beats' | 'trace'>;
