/** Reasons why a claim may hold only by accident. Each is found by running a copy of the run on. */
import { formatList } from '../../sim-core/base/format.ts';
import { describeLaterFailure, isTimedProtocol } from '../../sim-core/run/live/accidents.ts';
import { isDecided } from '../../sim-core/run/live/decided.ts';
import { findDeadlock, findFlaw } from '../../sim-core/run/live/flaws.ts';
import { getLaterEnd } from '../../sim-core/run/live/look-ahead.ts';
import { isLeftOpen } from '../../sim-core/trace/event.ts';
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

/** The latest answer for each run, with the spec or the number of message types that it is for. */
const flaws = new WeakMap<TestRun, { readonly key: unknown; readonly flaw: string | null }>();

/**
 * Says why a user's protocol proves nothing about any claim in this run, or returns null.
 * @param isSoFar true in what may be a loop, which looks again only after a new type of message
 */
export function findRunFlaw(present: TestRun, isSoFar: boolean): string | null {
  if (present.getSpec().code === undefined) return null;
  const run = isSoFar ? present : present.previewEnd();
  const key = run.getSpec().open ? run.readLog().sends.size : run.getSpec();
  const known = flaws.get(run);
  const flaw = known?.key === key ? known.flaw : findFlaw(run.prepared.scenario, run.record());
  flaws.set(run, { key, flaw });
  return flaw;
}

/** Says what goes wrong in a user's protocol beyond the part that has run, or returns null. */
export function findLaterFailure(run: TestRun, claims: readonly string[]): string | null {
  if (!isTimedProtocol(run.getSpec())) return null;
  return describeLaterFailure(run.prepared.cluster, run.previewEnd().record(), claims);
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
  return stuck.length > 0
    ? `No result ever comes for ${nameOperations(stuck)}.`
    : findDeadlock(run.prepared.scenario, run.getSpec());
}

function listStuck(run: TestRun): Pick<Operation, 'node' | 'name'>[] {
  const open = run.listEvents('end').filter(isLeftOpen);
  if (open.length === 0) return [];
  return run
    .copy({ ...run.getSpec(), ends: getLaterEnd(run.prepared.cluster, run.getNow()) })
    .listEvents('end')
    .filter((end) => isLeftOpen(end) && open.some(({ cause }) => cause === end.cause))
    .map(({ node, type }) => ({ node, name: type }));
}

function nameOperations(operations: readonly Pick<Operation, 'node' | 'name'>[]): string {
  return formatList([...new Set(operations.map(({ node, name }) => `${node}’s ${name}`))]);
}
