/** Preparation of a test, and its executor in the calling thread. All front ends share both. */
import { basename } from 'node:path';
import { suggest } from '../sim-core/base/text/nearest.ts';
import { quoted } from '../sim-core/base/text/quoted.ts';
import { err, ok, type Result } from '../sim-core/base/result.ts';
import { TaskQueue, type Shard } from '../sim-core/jobs/job.ts';
import { createTestJob, type TestJob, type TestSpec, type TestTask } from './job.ts';
import type { Plan } from './setup/options.ts';
import { loadProgram, openRuntime, type Program } from './program.ts';
import type { TestPart } from './report.ts';
import { toMicros, type NamedWorkload } from './run/plan.ts';
import type { Settings } from './run/settings.ts';
import { completeWork } from './setup/work.ts';
import { WORKLOADS } from './workloads/all.ts';
import type { TestWorkload } from './workloads/workload.ts';

/** As in Maelstrom. */
export const DEFAULT_WORKLOAD = 'lin-kv';

export interface TestInput extends Pick<TestSpec, 'shrinks' | 'draws' | 'printsLog'> {
  readonly bin: string;
  readonly args: readonly string[];
  readonly workload: string | TestWorkload;
  readonly settings: Settings;
  readonly isRealTime: boolean;
  readonly plan?: Plan;
}

/** With a workload's name, it can be posted to another thread, which opens the same job. */
export interface TestRequest extends TestInput {
  readonly program: Program;
  readonly watchdogMillis?: number;
}

export interface OpenTest extends TestJob {
  /** Ends every process. */
  close(): Promise<void>;
}

export async function prepareTest(input: TestInput): Promise<Result<TestRequest>> {
  const workload = createWorkload(input);
  if (!workload.ok) return workload;
  const planned = input.plan?.workload;
  const { name } = workload.value;
  if (planned !== undefined && planned !== name)
    return err(`The plan is for the workload ${planned}, not ${name}. Repeat its test’s options.`);
  const program = await loadProgram(input.bin, input.isRealTime);
  if (!program.ok) return program;
  if (program.value.kind === 'executable' && input.settings.nemesis.includes('clock'))
    return err('The nemesis clock needs virtual time, which runs JavaScript and Go source.');
  return ok({ ...input, program: program.value });
}

export async function openTest(request: TestRequest): Promise<Result<OpenTest>> {
  const { bin, args, settings, program, shrinks, draws, printsLog, plan, watchdogMillis } = request;
  const workload = createWorkload(request);
  if (!workload.ok) return workload;
  const opened = await openRuntime(program, args);
  if (!opened.ok) return opened;
  const runtime = opened.value;
  const title = [basename(bin), ...args].join(' ');
  const spec = { title, runtime: program.kind, shrinks, draws, printsLog, ...(plan && { plan }) };
  const job = createTestJob({ settings, workload: workload.value, runtime, watchdogMillis }, spec);
  return ok({ ...job, close: async () => (runtime.time === 'real' ? runtime.close() : undefined) });
}

export interface InlineOptions {
  readonly shard?: Shard | undefined;
  /** The number of runs at a time, which helps only in real time. */
  readonly width?: number;
  readonly onProgress?: (describe: () => string) => void;
}

export async function runInline(job: TestJob, options: InlineOptions = {}): Promise<TestPart> {
  const { shard, width = 1, onProgress } = options;
  const runAll = async (tasks: Iterable<TestTask>): Promise<TestPart> => {
    // The queue holds the job's own tasks and parts.
    const queue = new TaskQueue(tasks);
    const work = async (): Promise<void> => {
      for (const [task, complete] of queue) {
        const part = await completeWork(job.run(task as TestTask), onProgress);
        complete({ part, isFinal: job.isFinal?.(part) ?? false });
      }
    };
    await Promise.all(Array.from({ length: width }, work));
    return job.merge(queue.parts as TestPart[]);
  };
  const first = await runAll(job.plan(shard));
  return job.merge([first, await runAll(job.planFollowUps?.(first).flat() ?? [])]);
}

function createWorkload(input: TestInput): Result<NamedWorkload> {
  const found = findWorkload(input);
  const { replyTimeout } = input.settings;
  if (!found.ok || replyTimeout === null) return found;
  return ok({ ...found.value, timeout: toMicros(replyTimeout), isTimeoutGiven: true });
}

function findWorkload({ workload, settings }: TestInput): Result<NamedWorkload> {
  if (typeof workload !== 'string') return ok({ ...workload, name: workload.claim });
  const create = WORKLOADS.get(workload);
  const created = create?.(settings);
  if (created) return created.ok ? ok({ ...created.value, name: workload }) : created;
  return err(`Unknown workload ${quoted(workload)}. ${suggest(workload, [...WORKLOADS.keys()])}`);
}
