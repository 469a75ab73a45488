/**
 * Soak with a fixed number of tasks. Its result depends only on the seed, so it can be sharded
 * across machines. `cli/soak-answer.ts` merges the shards' results.
 */
import { isOwn, type Shard } from '../../cli/shard-file.ts';
import { addCounts, type Counts, type PlannedStage, type Progress } from '../../cli/soak-answer.ts';

export interface Stage extends PlannedStage {
  readonly tasks: readonly Task[];
}

/** A unit of work that is independent of other tasks and has the same result on every machine. */
export type Task = () => Done | Promise<Done>;

/** On failure, `wrong` says what failed and how to reproduce it. */
export type Done = { readonly counts: Counts } | { readonly wrong: string };

export interface Watcher {
  /** Called before each task, with its index in the stage. */
  onTask(stage: Stage, place: number): void;
  /** Called after a stage has passed. */
  onStage(stage: Stage, counts: Counts): void;
}

export function planned({ name, size, sentence }: Stage): PlannedStage {
  return { name, size, sentence };
}

/** Runs a shard's tasks in order until one fails. */
export async function workThrough(
  stages: readonly Stage[],
  shard: Shard,
  watcher: Watcher,
): Promise<Progress> {
  const counts: Counts[] = [];
  let before = 0;
  for (const stage of stages) {
    let sum: Counts = {};
    for (const [place, task] of stage.tasks.entries()) {
      if (!isOwn(shard, before + place)) continue;
      watcher.onTask(stage, place);
      const done = await attempted(task, `${stage.name}, task ${place + 1}`);
      if ('wrong' in done) {
        return { counts, wrong: { stage: counts.length, task: before + place, text: done.wrong } };
      }
      sum = addCounts(sum, done.counts);
    }
    watcher.onStage(stage, sum);
    counts.push(sum);
    before += stage.tasks.length;
  }
  return { counts, wrong: null };
}

export function wrongWords(what: string, how: object): string {
  return `${what}\n${JSON.stringify(how, null, 2)}`;
}

/** Treats an exception as a failure, because it would recur on every machine and attempt. */
async function attempted(task: Task, name: string): Promise<Done> {
  try {
    return await task();
  } catch (error) {
    return { wrong: wrongWords(name, [`Uncaught error: ${String(error)}`]) };
  }
}
