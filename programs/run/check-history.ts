/** The workload's check of a run's history. A pass that rests on a guess is no pass. */
import type { Operation, TestWorkload, WorkloadCheck } from '../workloads/workload.ts';
import { withholdPass } from '../workloads/report.ts';
import { ERRORS } from './client.ts';

/** @param finalStart the index of the latest final requests. Earlier ones become ordinary reads. */
export function checkHistory(
  workload: TestWorkload,
  operations: readonly Operation[],
  finalStart: number,
): WorkloadCheck {
  const history = operations.map((one, index) => (index < finalStart ? unmark(one) : one));
  const check = workload.check(history);
  const doubtful = history.find(hasUnknownError);
  if (!doubtful || workload.hasOwnErrors || check.verdicts[0]?.outcome !== 'holds') return check;
  const failed = history.map((one) => (hasUnknownError(one) ? { ...one, outcome: FAIL } : one));
  if (workload.check(failed).verdicts[0]?.outcome === 'holds') return check;
  return withholdPass(
    check,
    `The run passes only if a request took effect although it got an unknown error, such as ` +
      `${doubtful.code}. Answer with the code 13 if a request may have taken effect, and with 14 ` +
      'if it has not.',
  );
}

const FAIL = 'fail' as const;

function unmark(operation: Operation): Operation {
  if (!('final?' in operation.details)) return operation;
  const { 'final?': _, ...details } = operation.details;
  return { ...operation, details };
}

function hasUnknownError({ outcome, code }: Operation): boolean {
  return outcome === 'info' && code !== null && !ERRORS.has(code);
}
