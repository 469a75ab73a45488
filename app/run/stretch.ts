/** Initial view. Finds the time range of a run that contains the lesson's story. */
import { paceOf } from '../axis/pace.ts';
import { fitTo, type TimeView } from '../axis/view.ts';
import type { OpenRun } from './open-run.ts';
import type { Axis } from '../axis/axis.ts';

/** A run with at most this many events is readable as a whole, so it is not zoomed. */
const FEW = 200;

/** A story that covers at least this fraction of the diagram is not zoomed. */
const ENOUGH = 0.4;

/** Returns the range of the beats with a margin, or null if the whole run should be shown. */
export function storyStretch({ beats, trace }: Told, axis: Axis): TimeView | null {
  const told = beats.filter(({ event }) => event >= 0).map(({ event }) => trace.at(event));
  // With a single beat, the range starts at the beginning of the run.
  const times = told.length === 1 ? [0, ...told] : told;
  const [first, last] = [Math.min(...times), Math.max(...times)];
  if (times.length < 2 || trace.length <= FEW) return null;
  const pace = paceOf(trace, axis);
  const share = (pace.toAxis(last) - pace.toAxis(first)) / Math.max(pace.toAxis(trace.ends), 1);
  return share < ENOUGH ? fitTo(times, pace) : null;
}

type Told = Pick<OpenRun, 'beats' | 'trace'>;
