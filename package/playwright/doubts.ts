/** Reasons why a claim may hold only by accident. Each is found by running a copy of the run on. */
import { formatList } from '../../sim-core/base/format.ts';
import { formatTime, type Micros } from '../../sim-core/base/time.ts';
import { DEADLOCK } from '../../sim-core/lesson/scenario.ts';
import { isDecided } from '../../sim-core/run/live/decided.ts';
import { buildCluster, runCluster, type RunResult } from '../../sim-core/run/run.ts';
import { findSteps } from '../../sim-core/run/steps.ts';
import { mayMatch } from '../../sim-core/spec/protocol-code.ts';
import { MAX_END, type RunSpec } from '../../sim-core/spec/spec.ts';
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

/** Says what goes wrong in a user's protocol beyond the part that has run, or returns null. */
export function findLaterFailure(present: TestRun, claims: readonly string[]): string | null {
  if (present.getSpec().code === undefined || findSteps(present.getSpec())) return null;
  const run = present.previewEnd();
  const { verdicts, ended, spec } = run.record();
  const failure = verdicts.find((one) => one.code === 'handler-error' || one.claim === BOUNDED);
  if (failure)
    return `The run does not reach its end. ${failure.sentence} Fix the protocol’s code.`;
  // An end that the test or the protocol has chosen stands, but the default one is arbitrary.
  if (ended !== 'planned' || !hasDefaultEnd(spec)) return null;
  const broken = judgeLonger(run).find(({ claim, kind, outcome, code }) => {
    const isViolated = kind !== 'eventually' && outcome === 'violated' && code === undefined;
    return isViolated && claims.includes(claim);
  });
  if (!broken) return null;
  return (
    `The run is cut off at ${formatTime(run.getNow())}, and the verdict on “${broken.claim}” ` +
    `changes after that. ${broken.sentence} Set the length of the run with sim.duration.`
  );
}

const BOUNDED = 'run-is-bounded';

/**
 * Says what waits forever in a user's protocol, or returns null. A fault that is never repaired
 * explains a wait, and so does the end of a busy run. Lessons have claims of their own for this.
 */
export function findEndlessWait(present: TestRun): string | null {
  if (present.getSpec().code === undefined || findSteps(present.getSpec())) return null;
  const run = present.previewEnd();
  const { nodes, isPartitioned, messages, network } = run.look().status;
  const isCutOff = isPartitioned || network.loss > 0 || messages.some(({ isHeld }) => isHeld);
  if (isCutOff || nodes.some(({ is }) => is !== 'up')) return null;
  const stuck = listStuck(run);
  return stuck.length > 0
    ? `No result ever comes for ${nameOperations(stuck)}.`
    : findDeadlock(run);
}

function listStuck(run: TestRun): Pick<Operation, 'node' | 'name'>[] {
  const open = run.listEvents('end').filter(isLeftOpen);
  if (open.length === 0) return [];
  return run
    .copy(extend(run))
    .listEvents('end')
    .filter((end) => isLeftOpen(end) && open.some(({ cause }) => cause === end.cause))
    .map(({ node, type }) => ({ node, name: type }));
}

/** True for a run of a protocol whose end neither the test nor `sim.duration` has chosen. */
export function hasDefaultEnd({ code, ends }: RunSpec): boolean {
  return code !== undefined && ends === undefined && !mayMatch(code, [SETS_DURATION]);
}

/** A line that is commented out does not count. The line with the imported code does. */
const SETS_DURATION = /^(?![ \t]*\/\/(?!#)).*\bduration\(/m;

/** Returns the end of a run that lasts at least twice as long as one that ends at this time. */
export function getLaterEnd(run: TestRun, end: Micros): Micros {
  const extra = Math.max(end, run.prepared.cluster.ends ?? 0, LEAST_PATIENCE);
  return Math.min(end + extra, MAX_END);
}

function extend(run: TestRun): RunSpec {
  return { ...run.getSpec(), ends: getLaterEnd(run, run.getNow()) };
}

const laterVerdicts = new WeakMap<RunSpec, RunResult['verdicts']>();

/** Most checks of a busy protocol need this run, so it records nothing. */
function judgeLonger(run: TestRun): RunResult['verdicts'] {
  const verdicts =
    laterVerdicts.get(run.getSpec()) ??
    runCluster(run.prepared.cluster, extend(run), { skipFingerprint: true }).verdicts;
  laterVerdicts.set(run.getSpec(), verdicts);
  return verdicts;
}

/** A longer run gets at least this many more microseconds. */
const LEAST_PATIENCE = 10_000_000;

function findDeadlock(run: TestRun): string | null {
  const watched = run.prepared.scenario.watchDeadlocks?.();
  if (!watched) return null;
  const { verdicts } = runCluster(buildCluster(watched, run.getSpec()), run.getSpec());
  const found = verdicts.find(({ claim, outcome }) => claim === DEADLOCK && outcome === 'violated');
  return found ? `The run ends in a deadlock. ${found.sentence}` : null;
}

function nameOperations(operations: readonly Pick<Operation, 'node' | 'name'>[]): string {
  return formatList([...new Set(operations.map(({ node, name }) => `${node}’s ${name}`))]);
}
