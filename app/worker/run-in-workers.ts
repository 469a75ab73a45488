/**
 * The web-worker executor. One worker runs a whole job. Several workers share its tasks. The page
 * has no scenario, so a worker also plans the job and concludes it.
 */
import { assert } from '../../sim-core/base/assert.ts';
import { TaskQueue } from '../../sim-core/jobs/job.ts';
import type { JobRequest } from '../../sim-core/jobs/schemas.ts';
import type { JobResponse, JobStep } from './job-messages.ts';
import type { SimulationWorker, WorkerResponse } from './messages.ts';

/** @param onResponse receives the results so far, and then the last result or an error */
export function runInWorkers(
  request: JobRequest,
  workers: readonly SimulationWorker[],
  onResponse: (response: WorkerResponse) => void,
): void {
  const [first] = workers;
  assert(first !== undefined, 'a job needs a worker');
  const handlers: ((response: JobResponse) => void)[] = [];
  const send = (
    worker: SimulationWorker,
    step: JobStep | null,
    handle: (typeof handlers)[0],
  ): void =>
    worker.postMessage({
      ...request,
      type: 'job',
      id: handlers.push(handle) - 1,
      ...(step && { step }),
    });
  for (const worker of workers) {
    // A worker answers a job's message with a `JobResponse` or an error.
    worker.addEventListener('message', ({ data }) =>
      'error' in data ? onResponse(data) : handlers[data.id]?.(data as JobResponse),
    );
  }
  if (workers.length === 1) return send(first, null, onResponse);
  send(first, { do: 'plan' }, (plan) => {
    if (plan.type !== 'plan') return;
    const queue = new TaskQueue(plan.tasks);
    let shown = 0;
    const conclude = (worker: SimulationWorker, then?: () => void): void => {
      const { accepted, parts } = queue;
      const isOver = queue.isCutShort || accepted === plan.tasks.length;
      send(worker, { do: 'conclude', parts }, (response) => {
        // Another worker may have concluded more parts meanwhile.
        if (response.type === 'job' && accepted >= shown) onResponse({ ...response, isOver });
        shown = Math.max(shown, accepted);
        then?.();
      });
    };
    const runNext = (worker: SimulationWorker): void => {
      const [next] = queue;
      if (!next) return;
      const [task, complete] = next;
      send(worker, { do: 'run', task }, (response) => {
        if (response.type !== 'part') return onResponse(response);
        const before = queue.accepted;
        complete(response);
        if (queue.accepted > before) conclude(worker, () => runNext(worker));
        else runNext(worker);
      });
    };
    if (plan.tasks.length === 0) conclude(first);
    workers.forEach(runNext);
  });
}
