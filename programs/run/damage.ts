/**
 * The meaning of wrong final reads when the user has set no deadline. They are a violation only if
 * the run shows that waiting cannot repair them. A node whose timer still runs may always be about
 * to, so most other runs have no verdict yet.
 */
import { formatNumber } from '../../sim-core/base/text/format.ts';
import { formatJson } from '../../sim-core/checkers/workloads/results.ts';
import type { WorkloadCheck } from '../workloads/workload.ts';
import { SECOND } from './plan.ts';
import type { Run } from './run.ts';

export interface Damage {
  /** True for a violation, if no later final reads do better. */
  readonly isLasting: boolean;
  /** True if later final reads can change the verdict. */
  readonly isWorthWaiting: boolean;
  /** Sentences that follow the checker's, each after a space. */
  readonly reason: string;
}

/** The type of a verdict that more time might have turned into a pass. */
export const NOT_RECOVERED = 'not-recovered';

const AT_REST = ' No timer or message is pending, so waiting cannot help.';

export function assessDamage(run: Run, check: WorkloadCheck): Damage {
  const isEarlier = check.isViolatedEarlier === true;
  if (run.subject.runtime.time === 'real')
    return { isLasting: isEarlier, isWorthWaiting: false, reason: '' };
  const { beganAtRest, usedStaleReply } = run.finalRound;
  // More reads would push the service forwards, and so hide that the first ones may be stale.
  if (usedStaleReply)
    return { isLasting: beganAtRest || isEarlier, isWorthWaiting: false, reason: '' };
  // A read may start a repair, or a node may look at its clock, so even rest is confirmed.
  if (beganAtRest)
    return { isLasting: true, isWorthWaiting: true, reason: isEarlier ? '' : AT_REST };
  const forgotten = check.verdicts[0]?.outcome === 'violated' ? describeForgotten(run) : null;
  if (forgotten !== null) return { isLasting: true, isWorthWaiting: false, reason: forgotten };
  return { isLasting: isEarlier, isWorthWaiting: true, reason: '' };
}

/** Returns the sentences that end the verdict `NOT_RECOVERED`, each after a space. */
export function adviseRecovery(run: Run): string {
  const seconds = formatNumber(Math.round(run.finalRound.waited / SECOND));
  const cause =
    run.subject.runtime.time === 'real'
      ? `In real time, the test waits only ${seconds} s, and the nodes may need longer.`
      : `After ${seconds} s the nodes are still active, so they may yet recover.`;
  return ` ${cause} To decide, set a deadline with --recovery, as in --recovery 60.`;
}

function describeForgotten({ state: { lives }, cluster, subject, history }: Run): string | null {
  const { isUpdate } = subject.workload;
  if (!lives || !isUpdate) return null;
  const updates = history.operations.filter((one) => one.outcome === 'ok' && isUpdate(one));
  const update = lives.findForgotten(updates, cluster.listInFlight());
  if (!update) return null;
  const { lane, name, input } = update;
  return (
    ` Every process that could know of ${lane}’s ${name} of ${formatJson(input)} was killed, ` +
    'so waiting cannot help.'
  );
}
