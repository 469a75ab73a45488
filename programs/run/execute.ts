/**
 * Execution of a plan in either kind of time. In virtual time, a run whose final reads fail goes
 * on: the wait doubles, and the reads are repeated.
 *
 *     requests ====== ... reads ...... reads ............ reads ........................ reads
 *
 * If later reads only confirm a result, the run is reported up to the first reads that had it.
 */
import type { Micros } from '../../sim-core/base/time.ts';
import type { Plan } from '../setup/options.ts';
import type { Work } from '../setup/work.ts';
import { excuseTransient, isRefusal } from './availability.ts';
import { adviseRecovery, NOT_RECOVERED } from './damage.ts';
import { Journal } from './journal.ts';
import { judgeRun, type Judged } from './judge.ts';
import { SECOND, toMicros } from './plan.ts';
import { runInRealTime } from './real-time.ts';
import { MAX_EXTRA_WAIT, Run, type RunOptions, type Subject, type Wait } from './run.ts';
import { runInVirtualTime } from './virtual-time.ts';

export interface FinishedRun extends Judged {
  readonly run: Run;
}

export interface ExecuteOptions extends RunOptions {
  /** The start of the line of progress. */
  readonly title: string;
  /** Limits the wait beyond the recovery, for a run whose kind of result is already known. */
  readonly maxExtraWait?: Micros | undefined;
}

/** The hard plan and seed 1, because a heavy test has time for only one of them. */
const MAX_JOINED_SEED = 1;
const MAX_JOINED_REQUESTS = 500;
const JOINED_HINT =
  ' In this run, messages can share a chunk of input. readline then emits their lines at once, ' +
  'before any await continues.';

/**
 * `readline` emits the lines of one chunk without running promises in between, which can expose a
 * race. Joining lines also blurs the causes in a figure, so only a second run of the first plans
 * does it, and that run is reported only if it does not hold.
 */
export function* executePlan(
  subject: Subject,
  plan: Plan,
  options: ExecuteOptions,
): Work<FinishedRun> {
  const plain = yield* executeOnce(subject, plan, options);
  const isDue = options.isFullLength && plan.seed <= MAX_JOINED_SEED && plain.run.state.couldJoin;
  if (!isDue || plain.verdict.outcome !== 'holds') return plain;
  const again = { ...options, journal: options.journal && new Journal(), printsLog: false };
  // A share of successes is meant for all requests.
  const isWhole = (subject.settings.availability ?? 1) < 1;
  const requests = isWhole ? plan.requests : plan.requests.slice(0, MAX_JOINED_REQUESTS);
  const joined = yield* executeOnce(subject, { ...plan, requests, joinsLines: true }, again);
  if (joined.verdict.outcome === 'holds') return plain;
  // A repetition must wait long enough for both runs.
  const extraWait = Math.max(plain.summary.extraWait, joined.summary.extraWait);
  return { ...joined, summary: { ...joined.summary, extraWait } };
}

function* executeOnce(subject: Subject, plan: Plan, options: ExecuteOptions): Work<FinishedRun> {
  const run = new Run(subject, plan, options);
  const first = yield* execute(run, run.schedule(0), options);
  return yield* retryRefused(yield* awaitRecovery(first, options), options);
}

function* awaitRecovery(first: FinishedRun, options: ExecuteOptions): Work<FinishedRun> {
  const { maxExtraWait = MAX_EXTRA_WAIT } = options;
  let shown = first;
  let rewind = first.run.mark();
  let last = first;
  while (last.isWorthWaiting && !last.run.isExhausted && last.run.extraWait < MAX_EXTRA_WAIT) {
    const wait = chooseExtraWait(last.run);
    if (wait > maxExtraWait) break;
    last = yield* readAgain(last.run, wait, options);
    if (last.verdict.sentence === shown.verdict.sentence && isSameKind(last, shown)) continue;
    shown = last;
    rewind = last.run.mark();
  }
  const advice =
    last.verdict.type === NOT_RECOVERED && !last.isUnanswered ? adviseRecovery(last.run) : '';
  rewind();
  const hint = first.run.plan.joinsLines && shown.verdict.outcome !== 'holds' ? JOINED_HINT : '';
  const verdict = { ...shown.verdict, sentence: shown.verdict.sentence + advice + hint };
  return { ...shown, verdict, summary: { ...shown.summary, verdict } };
}

function isSameKind({ verdict }: Judged, { verdict: other }: Judged): boolean {
  return verdict.outcome === other.outcome && verdict.signature === other.signature;
}

/** A cluster at rest that a read does not wake has only its clocks left to wait for. */
function chooseExtraWait(run: Run): Micros {
  const { beganAtRest, hasServerMessages } = run.finalRound;
  const isIdle = beganAtRest && !hasServerMessages && run.isAtRest;
  // Those reads may start a repair in turn, so the last ones follow them.
  const late = MAX_EXTRA_WAIT - 60 * SECOND;
  if (isIdle && run.extraWait < late) return late;
  const recovery = Math.max(SECOND, toMicros(run.subject.settings.recovery));
  return Math.min(MAX_EXTRA_WAIT, 2 * run.extraWait + recovery);
}

/** A final request that may change something is made only once, so it needs a new run. */
function readAgain(run: Run, extraWait: Micros, options: ExecuteOptions): Work<FinishedRun> {
  const { subject, plan } = run;
  if (subject.workload.isFinalReadOnly) return execute(run, run.readAgain(extraWait), options);
  const journal = options.journal && new Journal();
  const longer = new Run(subject, plan, { ...options, journal, printsLog: false });
  return execute(longer, longer.schedule(extraWait), options);
}

/** A node at rest may refuse requests only until its clock has advanced, as during a lease. */
function* retryRefused(finished: FinishedRun, options: ExecuteOptions): Work<FinishedRun> {
  const { run, summary } = finished;
  const refused = summary.outcomes.filter(isRefusal);
  const isRetried = refused.length > 0 && options.isFullLength && summary.verdict.type === null;
  if (!isRetried || !run.isAtRest) return finished;
  const { operations } = run.history;
  const made = operations.length;
  const requests = refused.flatMap(
    ({ name }) => operations.findLast((one) => one.name === name && one.planned)?.planned ?? [],
  );
  const rewind = run.mark();
  yield* passTime(run, run.retryLater(requests), options);
  const outcomes = summary.outcomes.map((one) => excuseTransient(one, operations.slice(made)));
  rewind();
  return { ...finished, summary: { ...summary, outcomes } };
}

function* execute(
  run: Run,
  waits: Generator<Wait, void>,
  options: ExecuteOptions,
): Work<FinishedRun> {
  yield* passTime(run, waits, options);
  return { run, ...judgeRun(run) };
}

function* passTime(run: Run, waits: Generator<Wait, void>, { title }: ExecuteOptions): Work<void> {
  const { runtime } = run.subject;
  const text = () => `${title}: ${Math.floor(run.cluster.now / SECOND)} s of ${runtime.time} time`;
  const work =
    runtime.time === 'virtual'
      ? runInVirtualTime(run, waits, runtime, text)
      : runInRealTime(run, waits, text);
  // A write within a step would count as the program's work.
  const printLog = () => run.log.length > 0 && process.stderr.write(run.log.splice(0).join(''));
  for (const progress of work) {
    printLog();
    yield progress;
  }
  printLog();
}
