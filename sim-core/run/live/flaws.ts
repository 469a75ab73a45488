/**
 * Mistakes in a user's protocol that no verdict shows, although any claim may hold because of them:
 * a message that nothing takes, a run that is not the one that its code means, and a deadlock.
 */
import { DEADLOCK, type Scenario } from '../../lesson/scenario.ts';
import type { RunSpec } from '../../spec/spec.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { buildCluster, runCluster, type RunResult } from '../run.ts';

/** Says why the run proves nothing about any claim, or returns null. */
export function findFlaw(scenario: Scenario, result: RunResult): string | null {
  const { spec } = result;
  if (spec.code === undefined) return null;
  return findUnhandledMessage(scenario, spec, [spec.seed]);
}

/** Describes the first message in these seeds' runs that its receiver can never take. */
export function findUnhandledMessage(
  scenario: Scenario,
  spec: RunSpec,
  seeds: readonly number[],
): string | null {
  const inputs = scenario.readInputs?.(spec);
  if (!inputs) return null;
  const cluster = { ...buildCluster(scenario, spec), claims: [] };
  const seen = new Set<string>();
  let found: string | null = null;
  const event = ({ kind, node, peer, type }: TraceEvent): void => {
    if (kind !== 'send' || found !== null || seen.has(`${peer} ${type}`)) return;
    seen.add(`${peer} ${type}`);
    const problem = inputs.describeUnhandled(peer, type);
    found = problem && `${node} sends a message that is never taken. ${problem}`;
  };
  for (const seed of seeds) {
    const { ended } = runCluster(cluster, { ...spec, seed }, { recorder: { event }, ...QUICK });
    // A run that hits a bound is slow, and has a verdict of its own.
    if (found !== null || (ended !== 'quiet' && ended !== 'planned')) break;
  }
  return found;
}

/** Says what the scripts wait for at the end of the run, or returns null. */
export function findDeadlock(scenario: Scenario, spec: RunSpec): string | null {
  const watched = scenario.watchDeadlocks?.();
  if (!watched) return null;
  const { verdicts } = runCluster(buildCluster(watched, spec), spec);
  const found = verdicts.find(({ claim, outcome }) => claim === DEADLOCK && outcome === 'violated');
  return found ? `The run ends in a deadlock. ${found.sentence}` : null;
}

const QUICK = { skipFingerprint: true };
