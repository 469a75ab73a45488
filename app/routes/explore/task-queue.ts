/**
 * Task queue. Long tasks run one at a time in FIFO order, so the top of the page fills first and a
 * phone is not overloaded. The page is not idle until the queue is empty.
 */
import { trackPending } from '../../ui/page/loads.ts';

/**
 * Starts a task, which calls `onDone` when it finishes. Returns a function that stops the task
 * early.
 */
export type Task = (onDone: () => void) => () => void;

/** Queues a task. Returns an effect cleanup that cancels it, whether or not it has started. */
export function enqueueTask(work: Task): () => void {
  const entry: QueueEntry = { work, stop: null };
  const markDone = trackPending();
  const dequeue = (): void => {
    if (!queue.delete(entry)) return;
    // Deferred: leaving the page cancels all of its tasks, and none should start in between.
    queueMicrotask(startNext);
    markDone();
  };
  queue.set(entry, dequeue);
  queueMicrotask(startNext);
  return () => {
    if (queue.has(entry)) entry.stop?.();
    dequeue();
  };
}

interface QueueEntry {
  readonly work: Task;
  /** Null until the task starts. */
  stop: (() => void) | null;
}

/** Queued tasks, each with the function that dequeues it. */
const queue = new Map<QueueEntry, () => void>();

function startNext(): void {
  const [first] = queue;
  if (!first) return;
  const [entry, dequeue] = first;
  entry.stop ??= entry.work(dequeue);
}
