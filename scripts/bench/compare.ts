/**
 * Before-and-after measurement. The current code and an earlier commit are bundled in the same way,
 * and each runs in its own process. They take turns on every task, so that background load affects
 * both equally. Times are CPU times.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { bundleTaskProgram, extractCommit } from './measure/baseline.ts';
import type { Figures } from './measure/figure.ts';
import type { Task, TaskResult } from './measure/tasks.ts';
import { ROOT } from '../tools/command.ts';

/** Paths of the bundled task runners. `before` is null if the earlier commit is not available. */
export interface Builds {
  readonly before: string | null;
  readonly after: string;
}

/** One task's results in both builds. */
export interface ResultPair {
  readonly before: TaskResult | null;
  readonly after: TaskResult;
}

/** Builds both sides in a temporary folder, and yields the figures that `measure` yields. */
export async function* withBuilds(
  commit: string,
  measure: (builds: Builds) => AsyncIterable<Figures>,
): AsyncIterable<Figures> {
  const folder = mkdtempSync(join(tmpdir(), 'lightcone-bench-'));
  try {
    const before = join(folder, 'before.mjs');
    const after = join(folder, 'after.mjs');
    writeFileSync(after, await bundleTaskProgram(ROOT));
    const extracted = extractCommit(commit, folder);
    if (extracted.ok) writeFileSync(before, await bundleTaskProgram(folder));
    process.stderr.write(
      extracted.ok
        ? `Comparing with commit ${commit}. Above 1, speedUp favours the current code.\n`
        : `Measuring only the current code, because ${extracted.error}.\n`,
    );
    yield* measure({ before: extracted.ok ? before : null, after });
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** Runs the tasks in a new process per build. Throws if the builds' outcomes differ. */
export async function runTasks(builds: Builds, tasks: readonly Task[]): Promise<ResultPair[]> {
  const earlier = builds.before === null ? null : startRunner(builds.before);
  const current = startRunner(builds.after);
  const pairs: ResultPair[] = [];
  try {
    for (const task of tasks) {
      const before = earlier && (await earlier.run(task));
      const after = await current.run(task);
      if (before && (before.outcome !== after.outcome || before.work !== after.work)) {
        const outcomes = `before: ${before.outcome}\nafter:  ${after.outcome}`;
        throw new Error(`The results differ for ${JSON.stringify(task)}.\n${outcomes}`);
      }
      pairs.push({ before, after });
    }
    return pairs;
  } finally {
    await Promise.all([earlier?.stop(), current.stop()]);
  }
}

/**
 * Returns the totals of the tasks as `before`, `after` and `speedUp`.
 * @param unit `cpuSeconds`, or the name of a rate such as `eventsPerCpuSecond`
 */
export function toComparison(name: string, unit: string, pairs: readonly ResultPair[]): Figures {
  const work = sum(pairs.map(({ after }) => after.work));
  const toFigure = (seconds: number) => (unit === 'cpuSeconds' ? seconds : work / seconds);
  const after = sum(pairs.map((pair) => pair.after.cpuSeconds));
  const current = { [`${name}.after.${unit}`]: toFigure(after) };
  if (pairs.some((pair) => pair.before === null)) return current;
  const before = sum(pairs.map((pair) => pair.before?.cpuSeconds ?? 0));
  return {
    [`${name}.before.${unit}`]: toFigure(before),
    ...current,
    [`${name}.speedUp`]: before / after,
  };
}

function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0);
}

function startRunner(script: string) {
  const child = spawn(process.execPath, [script], {
    env: { ...process.env, NODE_ENV: 'production' },
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  const closed = once(child, 'close');
  const lines = createInterface(child.stdout)[Symbol.asyncIterator]();
  // If the runner has ended, `run` reports that.
  child.stdin.on('error', () => undefined);
  return {
    async run(task: Task): Promise<TaskResult> {
      child.stdin.write(`${JSON.stringify(task)}\n`);
      const line = await lines.next();
      if (line.done) throw new Error(`The benchmark task ${JSON.stringify(task)} failed.`);
      return JSON.parse(line.value) as TaskResult;
    },
    async stop(): Promise<void> {
      child.stdin.end();
      await closed;
    },
  };
}
