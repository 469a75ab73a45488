/** The terminal's executor for grading. */
import { shareTasks, type Grader } from '../../grading/share-tasks.ts';
import type { GradeAll } from '../../grading/task.ts';
import type { CodeGrade } from '../../sim-core/teaching/code-grade.ts';
import { findWorker, startWorker } from './pool.ts';

/** A thread that needs more ends by itself, before the system has to end the whole process. */
const MAX_HEAP_MB = 1024;

/**
 * One core also gets a thread, so that a crash costs one answer on any machine. Without a signal, a
 * single task runs inline, which starts sooner but cannot notice an interruption.
 */
export function gradeOnThreads(cores: number, signal?: AbortSignal): GradeAll {
  return shareTasks(
    cores,
    (isOnlyTask) => (isOnlyTask && !signal ? INLINE : startThread()),
    signal,
  );
}

const INLINE: Grader = {
  grade: async (task, onText) => (await import('./grade-inline.ts')).gradeInline(task, onText),
  close: () => undefined,
};

function startThread(): Grader {
  const worker = startWorker(findWorker('grade-worker'), MAX_HEAP_MB);
  const crash = new Promise<never>((_, reject) => {
    worker.on('error', reject);
    worker.on('exit', (code) => reject(new Error(`Its thread ended with exit code ${code}.`)));
  });
  return {
    grade(task, onText) {
      const graded = new Promise<CodeGrade>((resolve) => {
        worker.removeAllListeners('message').on('message', (reply: CodeGrade | string) => {
          return typeof reply === 'string' ? onText(reply) : resolve(reply);
        });
      });
      worker.postMessage(task);
      return Promise.race([graded, crash]);
    },
    close: () => void worker.terminate(),
  };
}
