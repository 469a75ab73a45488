/**
 * Failed requests: their counts, and the share that must succeed. A failure counts against a
 * program only if the user set the deadline, or if waiting could not have turned it into a success.
 */
import { countLarge, formatNumber } from '../../sim-core/base/text/format.ts';
import { groupBy } from '../../sim-core/checkers/linearizability/linearizability-parts.ts';
import type { PlannedFault } from '../setup/options.ts';
import { NO_REPLY, type ClientOperation } from './client.ts';
import { toMicros } from './plan.ts';
import type { Run } from './run.ts';

export interface OperationCounts {
  readonly name: string;
  readonly calls: number;
  readonly succeeded: number;
  /** Errors that a correct node gives in normal use. */
  readonly ordinary: number;
  /** Other failures during a fault of the hard or a given plan, which may never let up. */
  readonly excused: number;
  /** Of the remaining failures, those of a node that may only be slow. */
  readonly transient: number;
  /** Describes a call that did not succeed, or is ''. */
  readonly example: string;
}

/** Too few requests succeeded. */
export interface Shortfall {
  readonly sentence: string;
  readonly example: ClientOperation;
  /** False if only a default timeout has passed. */
  readonly isDecided: boolean;
  readonly isTotal: boolean;
}

export const SLOW_ADVICE =
  'The program may only be slow. Give it longer with --reply-timeout or --time-limit, or demand ' +
  'answers with --availability.';

/** `not-supported` and `malformed-request`. */
const PERMANENT_ERRORS: readonly (number | null)[] = [10, 12];

export function findShortfall(run: Run): Shortfall | null {
  const { subject, history } = run;
  const { availability, nemesis } = subject.settings;
  const isStopped = nemesis.includes('kill') || nemesis.includes('pause');
  const required = availability ?? (subject.workload.needsEveryReply && !isStopped ? 1 : 0);
  // A share is meant for faults that come and go, and the long one would decide it alone.
  const end = required < 1 ? findLongFault(run) : undefined;
  const calls = history.operations.filter(
    ({ request, planned }) => request !== null && (!end || (planned && planned.at < end.at)),
  );
  const failed = calls.filter(({ outcome }) => outcome !== 'ok');
  const [first] = failed;
  if (!first || (calls.length - failed.length) / calls.length >= required) return null;
  const { isAtRest } = run;
  const decisive = failed.find(
    (one) => availability !== null || one.error !== NO_REPLY || !isTransient(one, run, isAtRest),
  );
  const example = decisive ?? first;
  const when = end ? ' before the long fault' : '';
  const done = formatNumber(calls.length - failed.length);
  const share = `${done} of ${countLarge(calls.length, 'request')}${when}`;
  const percent = Math.round(required * 1e4) / 100;
  const sentence =
    required === 1
      ? `Every request must succeed, but ${describeFailure(example)}`
      : `${share} succeeded, but ${percent}% must. ${describeFailure(example)}`;
  const advice = decisive
    ? ''
    : ' The reply may only be late. Set a deadline with --reply-timeout.';
  return { sentence: sentence + advice, example, isDecided: !!decisive, isTotal: required === 1 };
}

export function countOutcomes(run: Run, calls: readonly ClientOperation[]): OperationCounts[] {
  const excuses = findLongFault(run) || !run.options.isFullLength ? run.plan.faults : [];
  const { isAtRest } = run;
  return [...groupBy(calls, ({ name }) => name)].map(([name, all]) => {
    const failed = all.filter(({ outcome }) => outcome !== 'ok');
    const unusual = failed.filter(({ isOrdinary }) => !isOrdinary);
    const unexcused = unusual.filter((one) => !overlapsFault(one, excuses));
    const example = unusual[0] ?? failed[0];
    return {
      name,
      calls: all.length,
      succeeded: all.length - failed.length,
      ordinary: failed.length - unusual.length,
      excused: unusual.length - unexcused.length,
      transient: unexcused.filter((one) => isTransient(one, run, isAtRest)).length,
      example: example ? describeFailure(example) : '',
    };
  });
}

/** True if no call succeeded, and some failures count against the program. */
export function isRefusal(counts: OperationCounts): boolean {
  const { calls, succeeded, ordinary, excused, transient } = counts;
  return succeeded === 0 && calls > ordinary + excused + transient;
}

/** The failures were transient if a much later call of the same kind was served. */
export function excuseTransient(
  counts: OperationCounts,
  later: readonly ClientOperation[],
): OperationCounts {
  const { name, calls, succeeded, ordinary, excused } = counts;
  const isServed = later.some(
    (one) => one.name === name && (one.outcome === 'ok' || one.isOrdinary),
  );
  return isServed ? { ...counts, transient: calls - succeeded - ordinary - excused } : counts;
}

function isTransient(failed: ClientOperation, { subject }: Run, isAtRest: boolean): boolean {
  if (failed.error !== NO_REPLY) return !isAtRest && !PERMANENT_ERRORS.includes(failed.code);
  return !subject.workload.isTimeoutGiven && (failed.hasLateReply || !isAtRest);
}

function overlapsFault(operation: ClientOperation, faults: readonly PlannedFault[]): boolean {
  const { planned, begunAt, endedAt } = operation;
  if (!planned) return false;
  const end = planned.at + (endedAt ?? 0) - (begunAt ?? 0);
  return faults.some(({ at, until }) => at <= end && planned.at <= until);
}

/** Only the hard plan has a fault that outlasts the time limit. */
function findLongFault({ plan, subject, options }: Run): PlannedFault | undefined {
  const end = toMicros(subject.settings.timeLimit);
  return options.isFullLength ? plan.faults.find(({ until }) => until > end) : undefined;
}

function describeFailure(operation: ClientOperation): string {
  const { lane, name, server, code, error, errorText } = operation;
  if (error === NO_REPLY && errorText !== '') return `${lane}’s ${name} got no reply: ${errorText}`;
  if (error === NO_REPLY) return `${server} did not reply to ${lane}’s ${name} in time.`;
  const words = errorText === '' ? '.' : `: ${errorText}`;
  const reply = error === `error ${code}` ? error : `error ${code} (${error})`;
  return `${server} answered ${lane}’s ${name} with ${reply}${words}`;
}
