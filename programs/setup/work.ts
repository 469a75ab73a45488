/** Work: a computation that can also wait, because a run in real time waits for its processes. */
import { setImmediate } from 'node:timers/promises';

interface WorkProgress {
  readonly text?: (() => string) | undefined;
  /** The work may continue only when this has settled. */
  readonly pause?: Promise<unknown> | undefined;
}

export type Work<Value> = Generator<WorkProgress, Value>;

/** Lets the event loop turn at each step, so that signals arrive and dead realms are freed. */
export async function completeWork<Value>(
  work: Work<Value>,
  onProgress?: (describe: () => string) => void,
): Promise<Value> {
  for (let next = work.next(); ; next = work.next()) {
    if (next.done) return next.value;
    if (next.value.text) onProgress?.(next.value.text);
    await (next.value.pause ?? setImmediate());
  }
}
