/** The part of an executor that threads and web workers have in common: a queue of tasks. */
import { leaveUnmarked, type CodeGrade } from '../sim-core/teaching/code-grade.ts';
import type { GradeAll, GradeTask } from './task.ts';

/** A thread or a web worker. It grades one task at a time. */
export interface Grader {
  /** Rejects if the grader has crashed. */
  grade(task: GradeTask, onText: (text: string) => void): Promise<CodeGrade>;
  close(): void;
}

/**
 * Returns an executor with at most `limit` graders. It grades equal tasks once. A crash leaves one
 * task unmarked, and the next task gets a new grader.
 *
 * @param start is told whether there is only one task
 * @param signal closes the graders. The executor then rejects with the signal's reason.
 */
export function shareTasks(
  limit: number,
  start: (isOnlyTask: boolean) => Grader,
  signal?: AbortSignal,
): GradeAll {
  return async (tasks, onProgress) => {
    signal?.throwIfAborted();
    const keys = tasks.map((task) => JSON.stringify(task));
    const distinct = new Map(keys.map((key, index) => [key, tasks[index]!]));
    const isOnlyTask = distinct.size === 1;
    const grades = new Map<string, CodeGrade>();
    const report = (text: string): void =>
      onProgress?.({ isGraded: keys.map((key) => grades.has(key)), text });
    const queue = distinct.entries();
    const work = async (): Promise<void> => {
      let grader: Grader | undefined;
      try {
        for (const [key, task] of queue) {
          try {
            grader ??= start(isOnlyTask);
            const graded = grader.grade(task, (text) => isOnlyTask && report(text));
            grades.set(key, await untilAborted(graded, signal));
          } catch (error) {
            signal?.throwIfAborted();
            grades.set(key, leaveUnmarked(describeCrash(error)));
            grader?.close();
            grader = undefined;
          }
          report('');
          signal?.throwIfAborted();
        }
      } finally {
        grader?.close();
      }
    };
    report('');
    await Promise.all(Array.from({ length: Math.min(limit, distinct.size) }, work));
    return keys.map((key) => grades.get(key)!);
  };
}

function untilAborted<Value>(work: Promise<Value>, signal?: AbortSignal): Promise<Value> {
  return new Promise((resolve, reject) => {
    signal?.addEventListener('abort', reject);
    work.then(resolve, reject).finally(() => signal?.removeEventListener('abort', reject));
  });
}

function describeCrash(error: unknown): string {
  return `The grader stopped. ${error instanceof Error ? error.message : String(error)}`;
}
