/** The progress line of one stage of the class job, with an estimate of the time that is left. */
import { count } from '../../sim-core/base/text/format.ts';
import type { ClassProgress } from './request.ts';

/** A shorter time says too little about the rest. */
const MIN_MILLISECONDS = 1000;

/**
 * The first report starts the clock, so work that an earlier job has done does not count as fast.
 * @param now returns the time in milliseconds
 */
export function createProgress(
  stage: string,
  total: number,
  now = (): number => performance.now(),
): (done: number) => Required<ClassProgress> {
  let start: { readonly time: number; readonly done: number } | undefined;
  return (done) => {
    start ??= { time: now(), done };
    const elapsed = now() - start.time;
    const text = `${stage}: ${done} of ${count(total, 'student')}`;
    const fraction = done / total;
    if (done === start.done || done === total || elapsed < MIN_MILLISECONDS)
      return { text, fraction };
    const seconds = Math.ceil(((total - done) / (done - start.done)) * (elapsed / 1000));
    const left =
      seconds < 100 ? count(seconds, 'second') : count(Math.round(seconds / 60), 'minute');
    return { text: `${text}, about ${left} left`, fraction };
  };
}
