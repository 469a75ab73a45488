/**
 * The web-worker executor. One worker runs a whole job. Several workers share its tasks. The page
 * has no scenario, so a worker also plans the job and concludes it.
 */
import { assert } from '../../sim-core/base/assert.ts';
import { TaskQueue, type TaskResult } from '../../sim-core/jobs/job.ts';
import type { JobRequest } from '../../sim-core/jobs/schemas.ts';
import { isLastResponse, type JobResponse, type JobStep } from './job-messages.ts';
import type { SimulationWorker, WorkerResponse } from './messages.ts';
import { releaseWorker } from './start-worker.ts';

/** Receives the results so far, and then the last result or an error. */
type Listener = (response: WorkerResponse) => void;

/** Returns a function that stops the job and frees the workers. Call it after the end, too. */
export function runInWorkers(
  request: JobRequest,
  workers: readonly SimulationWorker[],
  onResponse: Listener,
): () => void {
  return withConnections(workers, onResponse, async (connections) => {
    const [first] = connections;
    assert(first !== undefined, 'a job needs a worker');
    if (workers.length === 1) return onResponse(await first.send(request));
    const { tasks } = await first.send<'plan'>(request, { do: 'plan' });
    if (tasks === null) return onResponse(await first.send(request));
    const queue = new TaskQueue(tasks);
    let shown = 0;
    const conclude = async (connection: Connection): Promise<void> => {
      const { accepted, parts } = queue;
      const isOver = queue.isCutShort || accepted === tasks.length;
      const response = await connection.send(request, { do: 'conclude', parts });
      // Another worker may have concluded more parts meanwhile.
      if (accepted >= shown) onResponse({ ...response, isOver });
      shown = Math.max(shown, accepted);
    };
    if (tasks.length === 0) return conclude(first);
    const run: TaskRunner = (one, task) => one.send<'part'>(request, { do: 'run', task });
    return shareQueue(queue, connections, run, conclude);
  });
}

/**
 * Runs several jobs, each in one worker. Their last responses arrive in the order of the requests.
 * Short runs finish first, so any other order would bias the counts that the page shows meanwhile.
 */
export function runAllInWorkers(
  requests: readonly JobRequest[],
  workers: readonly SimulationWorker[],
  onResponse: Listener,
): () => void {
  const queue = new TaskQueue(requests);
  // The queue returns the requests and the responses that it is given.
  const run: TaskRunner = async (one, task) => ({
    part: await one.send(task as JobRequest),
    isFinal: false,
  });
  return withConnections(workers, onResponse, (connections) =>
    shareQueue(queue, connections, run, () => {
      for (const part of queue.parts.splice(0)) onResponse(part as JobResponse);
    }),
  );
}

type TaskRunner = (connection: Connection, task: unknown) => Promise<TaskResult>;

async function shareQueue(
  queue: TaskQueue,
  connections: readonly Connection[],
  run: TaskRunner,
  onAccepted: (connection: Connection) => unknown,
): Promise<void> {
  const work = async (connection: Connection): Promise<void> => {
    for (const [task, complete] of queue) {
      const result = await run(connection, task);
      const before = queue.accepted;
      complete(result);
      if (queue.accepted > before) await onAccepted(connection);
    }
  };
  await Promise.all(connections.map(work));
}

function withConnections(
  workers: readonly SimulationWorker[],
  onResponse: Listener,
  work: (connections: readonly Connection[]) => Promise<void>,
): () => void {
  const stopper = new AbortController();
  void work(workers.map((worker) => connect(worker, onResponse, stopper.signal)));
  return () => stopper.abort();
}

interface Connection {
  /** Waits for the last response. After an error or a stop, the promise never settles. */
  send<Type extends JobResponse['type'] = 'job'>(
    request: JobRequest,
    step?: JobStep,
  ): Promise<Extract<JobResponse, { type: Type }>>;
}

/** A connection carries one request at a time. The listener gets every response but the last. */
function connect(worker: SimulationWorker, onResponse: Listener, signal: AbortSignal): Connection {
  let id = 0;
  let isIdle = false;
  let finish: ((response: never) => void) | undefined;
  const receive = ({ data }: MessageEvent<WorkerResponse>): void => {
    if ('error' in data || !isLastResponse(data)) return onResponse(data);
    isIdle = true;
    // The request determines the type of its last response.
    finish?.(data as never);
  };
  const fail = ({ message = '' }: ErrorEvent): void =>
    onResponse({ type: 'internalError', id, error: message });
  worker.addEventListener('message', receive, { signal });
  worker.addEventListener('error', fail, { signal });
  // A worker that is busy, has failed or may still fail to load is of no use to another job.
  signal.addEventListener('abort', () => (isIdle ? releaseWorker(worker) : worker.terminate()));
  return {
    send: (request, step) =>
      new Promise((resolve) => {
        if (signal.aborted) return;
        isIdle = false;
        finish = resolve;
        worker.postMessage({ ...request, type: 'job', id: ++id, ...(step && { step }) });
      }),
  };
}
