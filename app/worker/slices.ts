/** Time slicing, which lets a worker report progress and serve other requests during long work. */
import type { Computation } from '../../sim-core/base/computation.ts';

/** Short enough for smooth progress updates, and long enough that they cost almost nothing. */
const SLICE_MS = 100;

/** Yields a report of the result so far after each slice but the last. */
export function* inSlices<Value, Interim, Report>(
  work: Computation<Value, Interim>,
  report: (result: Interim | undefined) => Report,
): Generator<Report, Value> {
  for (;;) {
    const until = performance.now() + SLICE_MS;
    let next = work.next();
    while (!next.done && performance.now() < until) next = work.next();
    if (next.done) return next.value;
    yield report(next.value.result?.());
  }
}
