/** Execution of a plan in either kind of time. */
import type { Plan } from '../options.ts';
import type { Work } from '../work.ts';
import { judgeRun, type Judged } from './judge.ts';
import { SECOND } from './plan.ts';
import { runInRealTime } from './real-time.ts';
import { Run, type RunOptions, type Subject } from './run.ts';
import { runInVirtualTime } from './virtual-time.ts';

export interface FinishedRun extends Judged {
  readonly run: Run;
}

export interface ExecuteOptions extends RunOptions {
  /** The start of the line of progress. */
  readonly title: string;
}

export function* executePlan(
  subject: Subject,
  plan: Plan,
  options: ExecuteOptions,
): Work<FinishedRun> {
  const run = new Run(subject, plan, options);
  const { runtime } = subject;
  const text = () =>
    `${options.title}: ${Math.floor(run.cluster.now / SECOND)} s of ${runtime.time} time`;
  const work =
    runtime.time === 'virtual' ? runInVirtualTime(run, runtime, text) : runInRealTime(run, text);
  // A write within a step would count as the program's work.
  const printLog = () => run.log.length > 0 && process.stderr.write(run.log.splice(0).join(''));
  for (const progress of work) {
    printLog();
    yield progress;
  }
  printLog();
  return { run, ...judgeRun(run) };
}
