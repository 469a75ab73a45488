/**
 * Task queue. Long tasks run one at a time in FIFO order, so the top of the page fills first and a
 * phone is not overloaded. The page is not idle until the queue is empty.
 */
import { wait } from '../page/loads.ts';

/** Starts a task, which calls `over` when it finishes. Returns a function that stops it early. */
export type Work = (over: () => void) => () => void;

/** Queues a task. Returns an effect cleanup that cancels it, whether or not it has started. */
export function inTurn(work: Work): () => void {
  const turn: Turn = { work, stop: null };
  const isOver = wait();
  const leave = (): void => {
    if (!line.delete(turn)) return;
    // Deferred: leaving the page cancels all of its tasks, and none should start in between.
    queueMicrotask(beginNext);
    isOver();
  };
  line.set(turn, leave);
  queueMicrotask(beginNext);
  return () => {
    if (line.has(turn)) turn.stop?.();
    leave();
  };
}

interface Turn {
  readonly work: Work;
  /** Null until the task starts. */
  stop: (() => void) | null;
}

/** Queued tasks, each with the function that dequeues it. */
const line = new Map<Turn, () => void>();

function beginNext(): void {
  const [first] = line;
  if (!first) return;
  const [turn, leave] = first;
  turn.stop ??= turn.work(leave);
}
