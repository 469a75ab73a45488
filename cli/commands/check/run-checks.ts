/** Opens the jobs of `check`, and runs them on the thread pool. */
import { printable } from '../../../sim-core/base/text/quoted.ts';
import { ok, type Result } from '../../../sim-core/base/result.ts';
import type { CheckPart, CheckTask } from '../../../sim-core/jobs/check.ts';
import { openJob, type OpenJob } from '../../../sim-core/jobs/execute.ts';
import type { Shard } from '../../../sim-core/jobs/job.ts';
import type { CheckRow } from '../../../sim-core/lesson/check-row.ts';
import type { Scenario } from '../../../sim-core/lesson/scenario.ts';
import { loadMatchingScenarios } from '../../input/library.ts';
import type { ProtocolOrigin } from '../../protocol/load.ts';
import type { Terminal } from '../../terminal/terminal.ts';
import { ThreadPool } from '../../threads/pool.ts';
import { CheckProgress } from './progress.ts';
import type { CheckRequest } from './shards.ts';

/** Opens one job for each lesson. */
export async function openChecks(
  { selected, limits }: CheckRequest,
  protocol?: Scenario,
): Promise<Result<OpenJob<'check'>[]>> {
  const jobs: OpenJob<'check'>[] = [];
  const { parameters = {}, ...options } = limits;
  for (const { lesson, variant } of selected) {
    const spec = { scenario: lesson.id, parameters, ...(variant !== undefined && { variant }) };
    const scenarios = protocol ? [protocol] : await loadMatchingScenarios(lesson.id);
    const job = openJob({ job: 'check', spec, fixesParameters: true, ...options }, scenarios);
    if (!job.ok) return job;
    jobs.push(job.value);
  }
  return ok(jobs);
}

/** The threads of one command. All its protocols share them, because a thread is slow to start. */
export class CheckRunner {
  private readonly pool: ThreadPool;
  private readonly terminal: Terminal;
  private progress: CheckProgress | null = null;

  constructor(cores: number, terminal: Terminal) {
    this.pool = new ThreadPool({
      cores,
      onProgress: (text) => this.progress?.setDetail(text),
      onNotice: (notice) => this.progress?.addNotice(notice),
    });
    this.terminal = terminal;
  }

  /** The round-robin of the shards continues from one lesson to the next. */
  async run(
    jobs: readonly OpenJob[],
    origin: ProtocolOrigin | null,
    { part, of }: Shard = { part: 1, of: 1 },
  ): Promise<CheckPart[]> {
    const file = origin?.file ? `${printable(origin.file)}: ` : '';
    const progress = new CheckProgress(
      (line) => this.terminal.progress(file + line),
      (notice) => this.terminal.announce?.(`Found: ${file}${printable(notice)}`),
    );
    this.progress = progress;
    let planned = 0;
    // The casts are safe because these are `check` jobs.
    const running = jobs.map((job) => {
      const own = { part: ((part - 1 + of - (planned % of)) % of) + 1, of };
      planned += [...job.plan()].length;
      progress.addTasks(job.plan(own) as CheckTask[]);
      const planFollowUps: OpenJob['planFollowUps'] = (...found) => {
        const lists = job.planFollowUps?.(...found) ?? [];
        progress.addTasks(lists.flat() as CheckTask[]);
        return lists;
      };
      const onPart = (one: unknown): void => progress.addPart(one as CheckPart);
      return this.pool.run({ ...job, planFollowUps, origin }, own, onPart);
    });
    return (await Promise.all(running)) as CheckPart[];
  }

  async close(): Promise<void> {
    this.terminal.progress('');
    await this.pool.close();
  }
}

/** @param parts for each job, the parts of all shards */
export function concludeChecks(
  jobs: readonly OpenJob<'check'>[],
  parts: readonly (readonly CheckPart[])[],
): Result<CheckRow[]> {
  const rows: CheckRow[] = [];
  for (const [index, job] of jobs.entries()) {
    const result = job.conclude(job.merge(parts[index] ?? []));
    if (!result.ok) return result;
    rows.push(...result.value.rows);
  }
  return ok(rows);
}
