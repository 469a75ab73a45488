/** The part of an executor that threads and web workers have in common: a queue of tasks. */
import { leaveUnmarked, type CodeGrade } from '../sim-core/teaching/code-grade.ts';
import type { GradeAll, GradeTask } from './task.ts';

/** By task, as JSON. */
export type KnownGrades = Map<string, CodeGrade>;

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
 * @param known the grades of earlier calls, which this executor uses and adds to
 */
export function shareTasks(
  limit: number,
  start: (isOnlyTask: boolean) => Grader,
  signal?: AbortSignal,
  known?: KnownGrades,
): GradeAll {
  return async (tasks, onProgress) => {
    const keys = tasks.map((task) => JSON.stringify(task));
    const distinct = new Map(keys.map((key, index) => [key, tasks[index]!]));
    const grades = new Map(known);
    for (const key of grades.keys()) distinct.delete(key);
    const isOnlyTask = distinct.size === 1;
    const report = (text: string): void =>
      onProgress?.({ grades: keys.map((key) => grades.get(key)), text });
    const queue = distinct.entries();
    const work = async (): Promise<void> => {
      let grader: Grader | undefined;
      try {
        for (const [key, task] of queue) {
          try {
            grader ??= start(isOnlyTask);
            const graded = grader.grade(task, (text) => isOnlyTask && report(text));
            const grade = await untilAborted(graded, signal);
            grades.set(key, grade);
            known?.set(key, grade);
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
    signal?.throwIfAborted();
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
