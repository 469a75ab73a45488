/**
 * Soak with a fixed number of tasks. Its result depends only on the seed, so it can be sharded
 * across machines. `cli/shards/soak-result.ts` merges the shards' results.
 */
import { isInShard } from '../../cli/shards/shard-file.ts';
import {
  addCounts,
  type Counts,
  type PlannedStage,
  type SoakProgress,
} from '../../cli/shards/soak-result.ts';
import type { Shard } from '../../sim-core/jobs/job.ts';

export interface Stage extends PlannedStage {
  readonly tasks: readonly Task[];
}

/** A unit of work that is independent of other tasks and has the same result on every machine. */
export type Task = () => TaskResult | Promise<TaskResult>;

/** On failure, `wrong` says what failed and how to reproduce it. */
export type TaskResult = { readonly counts: Counts } | { readonly wrong: string };

export interface ProgressListener {
  /** Called before each task, with its index in the stage. */
  onTask(stage: Stage, index: number): void;
  /** Called after a stage has passed. */
  onStage(stage: Stage, counts: Counts): void;
}

export function toPlannedStage({ name, size, sentence }: Stage): PlannedStage {
  return { name, size, sentence };
}

/** Runs a shard's tasks in order until one fails. */
export async function runStages(
  stages: readonly Stage[],
  shard: Shard,
  listener: ProgressListener,
): Promise<SoakProgress> {
  const counts: Counts[] = [];
  let before = 0;
  for (const stage of stages) {
    let sum: Counts = {};
    for (const [index, task] of stage.tasks.entries()) {
      if (!isInShard(shard, before + index)) continue;
      listener.onTask(stage, index);
      const done = await runTask(task, `${stage.name}, task ${index + 1}`);
      if ('wrong' in done) {
        return { counts, wrong: { stage: counts.length, task: before + index, text: done.wrong } };
      }
      sum = addCounts(sum, done.counts);
    }
    listener.onStage(stage, sum);
    counts.push(sum);
    before += stage.tasks.length;
  }
  return { counts, wrong: null };
}

export function formatFailure(what: string, details: object): string {
  return `${what}\n${JSON.stringify(details, null, 2)}`;
}

/** Treats an exception as a failure, because it would recur on every machine and attempt. */
async function runTask(task: Task, name: string): Promise<TaskResult> {
  try {
    return await task();
  } catch (error) {
    return { wrong: formatFailure(name, [`Uncaught error: ${String(error)}`]) };
  }
}
