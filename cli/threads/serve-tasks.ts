/** A thread's side of the thread executor. It posts lines of progress, and then a task's result. */
import { parentPort } from 'node:worker_threads';
import { assert } from '../../sim-core/base/assert.ts';
import { finish } from '../../sim-core/base/computation.ts';
import { realm } from '../../sim-core/conventions/realm.ts';
import { reopenJob, type OpenJob } from '../../sim-core/jobs/execute.ts';
import { runTask, type TaskResult } from '../../sim-core/jobs/job.ts';
import type { JobRequest } from '../../sim-core/jobs/schemas.ts';
import type { Scenario } from '../../sim-core/lesson/scenario.ts';
import type { ProtocolOrigin } from '../protocol/load.ts';
import { throttleProgress } from '../terminal/terminal.ts';

export interface TaskMessage<Request = OpenJob['request']> {
  readonly request: Request;
  /** Null for a lesson. */
  readonly origin: ProtocolOrigin | null;
  readonly task: unknown;
}

/** A text is a line of progress. */
export type ThreadReply = TaskResult | string | { readonly notice: string };

/** An error ends the thread, and reaches the pool as an `error` event. */
export function serveTasks(
  load: (lesson: string, origin: ProtocolOrigin | null) => Promise<readonly Scenario[]>,
  guard = (work: () => Promise<TaskResult>) => work(),
): void {
  realm.isShared = false;
  const post = (reply: ThreadReply): void => parentPort?.postMessage(reply);
  parentPort?.on('message', ({ request, origin, task }: TaskMessage) => {
    void guard(async () => {
      const job = reopenJob(request as JobRequest, await load(request.spec.scenario, origin));
      assert(job.ok, 'a job that the main thread has opened also opens in a worker');
      const show = throttleProgress({ progress: post });
      return finish(runTask(job.value, task), ({ text, notice }) => {
        if (notice) post({ notice });
        if (text) show(text);
      });
    }).then(post);
  });
}
