/**
 * Result of a soak test with a fixed number of tasks. Each machine runs its numbered tasks in order
 * until one fails. Every task before the first failure has therefore run, on one machine or on
 * many, and the result covers only those tasks and that failure.
 *
 * The tasks are defined in `scripts/soak`, which is not in the package, so each shard carries all
 * the text that `merge` prints.
 */
import { count } from '../../sim-core/base/text/format.ts';
import { commandResult, toJson, type CommandResult } from '../terminal/command-result.ts';
import type { ShardWork } from './shard-file.ts';

export type SoakWork = ShardWork<SoakPlan, SoakProgress>;

export interface SoakPlan {
  readonly seed: number;
  readonly stages: readonly PlannedStage[];
}

export interface PlannedStage {
  readonly name: string;
  /**
   * Number of runs, or of tasks in some stages. The size and the seed determine the stage's tasks.
   */
  readonly size: number;
  /**
   * The message if all tasks pass. A placeholder such as `{runs}` is replaced by that count's sum.
   */
  readonly sentence: string;
}

/** Progress of one machine. */
export interface SoakProgress {
  /** Counts from this machine's tasks, per stage. */
  readonly counts: readonly Counts[];
  /** This machine's first failed task. Tasks are numbered across all stages. */
  readonly wrong: { readonly stage: number; readonly task: number; readonly text: string } | null;
}

export type Counts = { readonly [name: string]: number };

export function reportSoak(
  plan: SoakPlan,
  machines: readonly SoakProgress[],
  isJson: boolean,
): CommandResult {
  const [first = null] = machines
    .flatMap(({ wrong }) => wrong ?? [])
    .toSorted((a, b) => a.task - b.task);
  const stages = plan.stages.slice(0, first?.stage).map((stage, index) => {
    const counts = machines.map((one) => one.counts[index] ?? {}).reduce(addCounts, {});
    return { name: stage.name, sentence: describeStage(stage, counts) };
  });
  const wrong = first?.text ?? null;
  const lines = [describeSeed(plan), ...stages.map(({ sentence }) => sentence), wrong ?? []].flat();
  const out = isJson ? toJson({ seed: plan.seed, stages, wrong }) : lines.join('\n');
  return commandResult(out, wrong === null ? 0 : 1);
}

export function describeSeed({ seed }: SoakPlan): string {
  return `seed ${seed}`;
}

/** A noun that repeats its placeholder, as in `{runs} runs`, agrees with the number. */
export function describeStage({ sentence }: PlannedStage, counts: Counts): string {
  return sentence.replace(/\{(\w+)\}( \1\b)?/g, (_, name: string, noun?: string) => {
    const number = counts[name] ?? 0;
    return noun ? count(number, name.slice(0, -1)) : String(number);
  });
}

export function addCounts(a: Counts, b: Counts): Counts {
  const names = Object.keys({ ...a, ...b });
  return Object.fromEntries(names.map((name) => [name, (a[name] ?? 0) + (b[name] ?? 0)]));
}
