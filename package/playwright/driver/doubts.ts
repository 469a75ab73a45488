/** Reasons why a claim may hold only by accident. Each is found by running a copy of the run on. */
import { formatList } from '../../../sim-core/base/text/format.ts';
import { describeLaterFailure, isTimedProtocol } from '../../../sim-core/run/live/accidents.ts';
import { isDecided } from '../../../sim-core/run/live/decided.ts';
import { MAX_END } from '../../../sim-core/spec/spec.ts';
import { isLeftOpen } from '../../../sim-core/trace/event.ts';
import type { Operation } from './scenario-types.ts';
import type { TestRun } from './test-run.ts';

/** Says why it is too early to rely on claims that hold now, or returns null. */
export function findEarlyCheck(run: TestRun, claims: readonly string[]): string | null {
  if (!run.getSpec().open) return null;
  const pending = run.listOperations().filter(({ outcome }) => outcome === 'pending');
  const history = run.prepared.cluster.claims.find(
    ({ name, historyModel }) => historyModel && claims.includes(name),
  );
  if (history && pending.length > 0)
    return `“${history.name}” is checked before the result of ${nameOperations(pending)}.`;
  const { verdicts } = run.previewEnd().record();
  const broken = verdicts.find(
    (one) => claims.includes(one.claim) && one.outcome === 'violated' && isDecided(one, verdicts),
  );
  if (!broken) return null;
  return `The verdict on “${broken.claim}” changes when the run goes on. ${broken.sentence}`;
}

/** Says what goes wrong in a user's protocol beyond the part that has run, or returns null. */
export function findLaterFailure(run: TestRun): string | null {
  if (!isTimedProtocol(run.getSpec())) return null;
  return describeLaterFailure(run.previewEnd().record());
}

/**
 * Says what waits forever in a user's protocol, or returns null. A fault that is never repaired
 * explains a wait, and so does the end of a busy run. Lessons have claims of their own for this.
 */
export function findEndlessWait(present: TestRun): string | null {
  if (!isTimedProtocol(present.getSpec())) return null;
  const run = present.previewEnd();
  const { nodes, isPartitioned, messages, network } = run.look().status;
  const isCutOff = isPartitioned || network.loss > 0 || messages.some(({ isHeld }) => isHeld);
  if (isCutOff || nodes.some(({ is }) => is !== 'up')) return null;
  const stuck = listStuck(run);
  return stuck.length > 0 ? `No result ever comes for ${nameOperations(stuck)}.` : null;
}

/** An open operation gets at least this many more microseconds. */
const LEAST_PATIENCE = 10_000_000;

function listStuck(run: TestRun): Pick<Operation, 'node' | 'name'>[] {
  const open = run.listEvents('end').filter(isLeftOpen);
  if (open.length === 0) return [];
  const extra = Math.max(run.getNow(), run.prepared.cluster.ends ?? 0, LEAST_PATIENCE);
  return run
    .copy({ ...run.getSpec(), ends: Math.min(run.getNow() + extra, MAX_END) })
    .listEvents('end')
    .filter((end) => isLeftOpen(end) && open.some(({ cause }) => cause === end.cause))
    .map(({ node, type }) => ({ node, name: type }));
}

function nameOperations(operations: readonly Pick<Operation, 'node' | 'name'>[]): string {
  return formatList([...new Set(operations.map(({ node, name }) => `${node}’s ${name}`))]);
}
