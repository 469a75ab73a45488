/** The thread that grades code. It posts lines of progress, and then a task's grade. */
import { parentPort } from 'node:worker_threads';
import type { GradeTask } from '../../grading/task.ts';
import { gradeInline } from './grade-inline.ts';

// An error ends the thread, and reaches the executor as an `error` event.
parentPort?.on('message', (task: GradeTask) => {
  const post = (reply: unknown): void => parentPort?.postMessage(reply);
  void gradeInline(task, post).then(post);
});
