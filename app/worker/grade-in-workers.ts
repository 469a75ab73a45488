/** The page's executor for grading. The page and a worker can both use it. */
import { shareTasks, type Grader, type KnownGrades } from '../../grading/share-tasks.ts';
import type { GradeAll } from '../../grading/task.ts';
import type { Grading, GradingRequest } from './assignment-messages.ts';

/**
 * @param limit the most workers at a time; see `countWorkers`
 * @param signal ends the workers. The executor then rejects with the signal's reason.
 */
export function gradeInWorkers(limit: number, signal?: AbortSignal, known?: KnownGrades): GradeAll {
  return shareTasks(limit, startGrader, signal, known);
}

const NOT_LOADED = 'Check the connection, and try again.';

function startGrader(): Grader {
  const worker = new Worker(new URL('./assignment-worker.ts', import.meta.url), { type: 'module' });
  return {
    grade: (task, onText) =>
      new Promise((resolve, reject) => {
        worker.onmessage = ({ data }: MessageEvent<Grading>) => {
          if (data.status === 'done') {
            const { status: _, short: __, ...grade } = data;
            resolve(grade);
          } else if (data.status === 'working') onText(data.text);
          else reject(new Error(data.text));
        };
        worker.onerror = (event) => {
          // Otherwise the error would also reach the owner of this worker.
          event.preventDefault();
          reject(new Error(event.message || NOT_LOADED));
        };
        worker.postMessage({ ...task, omitsRun: true } satisfies GradingRequest);
      }),
    close: () => worker.terminate(),
  };
}
