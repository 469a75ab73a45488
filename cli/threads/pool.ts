/** The thread executor. It runs the tasks of any job on worker threads. */
import { extname } from 'node:path';
import { Worker } from 'node:worker_threads';
import { finish } from '../../sim-core/base/computation.ts';
import { runTask, TaskQueue } from '../../sim-core/jobs/job.ts';
import type { Job, Shard, TaskResult } from '../../sim-core/jobs/job.ts';
import type { ProtocolOrigin } from '../protocol/load.ts';
import { throttleProgress } from '../terminal/terminal.ts';
import type { TaskMessage, ThreadReply } from './serve-tasks.ts';

export const MAX_CORES = 256;

/** Parts are merged in groups of this size, so that a long job needs little memory. */
const MAX_PARTS = 1000;

export interface PoolOptions {
  readonly cores: number;
  /** A script that calls `serveTasks`. Defaults to `job-worker`. */
  readonly script?: URL;
  readonly maxHeapMb?: number;
  /** Receives the progress of one long task at a time, and '' when that task has ended. */
  readonly onProgress?: (text: string) => void;
  readonly onNotice?: (notice: string) => void;
}

interface PooledJob extends Job<unknown> {
  /** A thread opens the same job from this request. */
  readonly request: object;
  /** The user's protocol, if the job is not about a lesson. */
  readonly origin?: ProtocolOrigin | null;
}

export class ThreadPool {
  private readonly workers: Worker[] = [];
  private readonly idle: Worker[] = [];
  private readonly waiting: (() => void)[] = [];
  private claimed = 0;
  private isClosed = false;
  /** The thread whose progress is shown. */
  private reporter: Worker | null = null;
  private readonly options: PoolOptions;

  constructor(options: PoolOptions) {
    this.options = options;
  }

  /**
   * Returns the merged parts of all tasks, or of one shard. Jobs start in the order of these calls.
   * Rejects if a task throws.
   */
  async run(job: PooledJob, shard?: Shard, onPart?: (part: unknown) => void): Promise<unknown> {
    const first = await this.runQueue(job, job.plan(shard), onPart);
    const followUps = job.planFollowUps?.(first, shard) ?? [];
    const rest = await Promise.all(followUps.map((tasks) => this.runQueue(job, tasks, onPart)));
    return rest.length === 0 ? first : job.merge([first, ...rest]);
  }

  private async runQueue(
    job: PooledJob,
    tasks: Iterable<unknown>,
    onPart?: (part: unknown) => void,
  ): Promise<unknown> {
    const queue = new TaskQueue(tasks);
    const { cores, script, onProgress, onNotice } = this.options;
    // A single thread would only load the same code again.
    const isInline = cores === 1 && !script;
    const show = throttleProgress({ progress: (text) => onProgress?.(text) });
    // A thread stays with its job while that has tasks, because it keeps only one job open.
    const work = async (): Promise<void> => {
      let worker: Worker | undefined;
      for (const [task, complete] of queue) {
        if (this.isClosed) throw new Error('The thread pool is closed.');
        const result = isInline
          ? finish(runTask(job, task), ({ text, notice }) => {
              if (notice) onNotice?.(notice);
              if (text) show(text);
            })
          : await this.send((worker ??= this.idle.pop() ?? this.start()), {
              request: job.request,
              origin: job.origin ?? null,
              task,
            });
        if (isInline || this.reporter === worker) {
          this.reporter = null;
          onProgress?.('');
        }
        complete(result);
        onPart?.(result.part);
        if (queue.parts.length >= MAX_PARTS) queue.parts = [job.merge(queue.parts)];
      }
      if (worker) this.idle.push(worker);
    };
    await Promise.all(Array.from({ length: cores }, () => this.withCore(work)));
    return job.merge(queue.parts);
  }

  async close(): Promise<void> {
    this.isClosed = true;
    await Promise.all(this.workers.map((worker) => worker.terminate()));
  }

  private async withCore(work: () => Promise<void>): Promise<void> {
    if (++this.claimed > this.options.cores)
      await new Promise<void>((resolve) => this.waiting.push(resolve));
    try {
      await work();
    } finally {
      this.claimed--;
      this.waiting.shift()?.();
    }
  }

  private start(): Worker {
    const { script = findWorker('job-worker'), maxHeapMb } = this.options;
    const worker = startWorker(script, maxHeapMb);
    this.workers.push(worker);
    return worker;
  }

  private send(worker: Worker, message: TaskMessage<object>): Promise<TaskResult> {
    return new Promise((resolve, reject) => {
      const receive = (reply: ThreadReply): void => {
        if (typeof reply === 'string') {
          if ((this.reporter ??= worker) === worker) this.options.onProgress?.(reply);
          return;
        }
        if ('notice' in reply) return this.options.onNotice?.(reply.notice);
        worker.off('message', receive).off('error', reject);
        resolve(reply);
      };
      worker.on('message', receive).on('error', reject).postMessage(message);
    });
  }
}

/** Returns the script of a worker in this folder, in the sources or in the build. */
export function findWorker(name: string): URL {
  return new URL(`${name}${extname(import.meta.url)}`, import.meta.url);
}

/**
 * Worker threads do not inherit the TypeScript loader, so a checkout starts each worker
 * with a script that registers it. The URLs are absolute, so any working directory will do.
 */
export function startWorker(worker: URL, maxHeapMb?: number): Worker {
  const options = maxHeapMb ? { resourceLimits: { maxOldGenerationSizeMb: maxHeapMb } } : {};
  if (extname(worker.pathname) !== '.ts') return new Worker(worker, options);
  const loader = JSON.stringify(import.meta.resolve('tsx/esm/api'));
  const start = `import { register } from ${loader}; register(); await import("${worker.href}");`;
  return new Worker(new URL(`data:text/javascript,${encodeURIComponent(start)}`), options);
}
