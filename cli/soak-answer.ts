/**
 * Result of a soak with a fixed number of tasks. Each machine runs its numbered tasks in order
 * until one fails. Every task before the first failure has therefore run, on one machine or on
 * many, and the result covers only those tasks and that failure.
 *
 * The tasks are in `scripts/soak`, which is not in the package, so a shard carries all the text.
 */
import { answer, json, type Answer } from './answer.ts';
import type { Work } from './shard-file.ts';

export type SoakWork = Work<Plan, Progress>;

export interface Plan {
  readonly seed: number;
  readonly stages: readonly PlannedStage[];
}

export interface PlannedStage {
  readonly name: string;
  /**
   * Number of runs, or for some stages of tasks. With the seed, it determines the stage's tasks.
   */
  readonly size: number;
  /**
   * The message if all tasks pass. A placeholder such as `{runs}` is replaced by that count's sum.
   */
  readonly sentence: string;
}

/** Progress of one machine. */
export interface Progress {
  /** Counts from this machine's tasks, per stage. */
  readonly counts: readonly Counts[];
  /** This machine's first failed task. Tasks are numbered across all stages. */
  readonly wrong: { readonly stage: number; readonly task: number; readonly text: string } | null;
}

export type Counts = { readonly [what: string]: number };

export function soakAnswer(plan: Plan, machines: readonly Progress[], isJson: boolean): Answer {
  const [first = null] = machines
    .flatMap(({ wrong }) => wrong ?? [])
    .toSorted((a, b) => a.task - b.task);
  const stages = plan.stages.slice(0, first?.stage).map((stage, place) => {
    const counts = machines.map((one) => one.counts[place] ?? {}).reduce(addCounts, {});
    return { name: stage.name, sentence: stageWords(stage, counts) };
  });
  const wrong = first?.text ?? null;
  const lines = [seedWords(plan), ...stages.map(({ sentence }) => sentence), wrong ?? []].flat();
  const out = isJson ? json({ seed: plan.seed, stages, wrong }) : lines.join('\n');
  return answer(out, wrong === null ? 0 : 1);
}

export function seedWords({ seed }: Plan): string {
  return `seed ${seed}`;
}

export function stageWords({ sentence }: PlannedStage, counts: Counts): string {
  return sentence.replace(/\{(\w+)\}/g, (_, what: string) => String(counts[what] ?? 0));
}

export function addCounts(a: Counts, b: Counts): Counts {
  const names = Object.keys({ ...a, ...b });
  return Object.fromEntries(names.map((what) => [what, (a[what] ?? 0) + (b[what] ?? 0)]));
}
