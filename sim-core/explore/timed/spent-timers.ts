/**
 * Counterexamples that exist only because of a budget. Once a heartbeat has spent its budget, the
 * model lets a long timer fire, although the next heartbeat would have come first.
 */
import type { Claim } from '../../checkers/claim.ts';
import type { Step } from '../../kernel/interventions.ts';
import type { Recorder } from '../../kernel/recorder.ts';
import type { Gap } from '../../lesson/derived-model.ts';
import type { MinimalModel } from '../../lesson/scenario.ts';
import { runCluster } from '../../run/run.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { testLongTimers, type Proof } from './overtaking.ts';
import { toFoundSpec, type FoundCounterexample } from './readings.ts';
import type { ZoneFinding } from './zone-findings.ts';

const SPENT_TIMER: Gap = {
  why:
    'The search violates this claim only when a long timer fires because another timer has spent ' +
    'its budget. No run within the declared times and budgets confirms that.',
  isDeclared: false,
};

/** A search reports its findings many times. */
const results = new WeakMap<readonly Step[], ZoneFinding | null>();

/** Returns null if the counterexample stands. Without a limit, losses can outlast any timer. */
export function judgeStarvation(
  config: MinimalModel,
  claim: Claim,
  found: FoundCounterexample,
  proof: Proof,
): ZoneFinding | null {
  const { derived, whenIdle = [] } = config;
  if (!derived || whenIdle.length === 0) return null;
  const hasLosses = proof.budgets.losses > 0;
  if (hasLosses && derived.hasOnlyRate('losses')) return null;
  const judge = (): ZoneFinding | null => {
    if (!passesSpentTimer(config, proof.seed, found.steps)) return null;
    // A timed run may add losses beyond the budget.
    if (!hasLosses && derived.confirm(claim, toFoundSpec(proof.seed, found))) return null;
    const timed = testLongTimers(config, claim.name, { ...proof, openClaims: [claim.name] });
    return timed && 'steps' in timed ? timed : SPENT_TIMER;
  };
  if (!results.has(found.steps)) results.set(found.steps, judge());
  return results.get(found.steps) ?? null;
}

/** True if a long timer fires while another timer is set that has fired before. */
function passesSpentTimer(config: MinimalModel, seed: number, steps: readonly Step[]): boolean {
  const long = new Set(config.whenIdle?.map((name) => name.slice(name.indexOf('/') + 1)));
  const [pending, fired] = [new Map<number, TraceEvent>(), new Set<string>()];
  const toName = ({ node, type }: TraceEvent): string => `${node}/${type}`;
  let isPassed = false;
  const see = (event: TraceEvent): void => {
    const { kind, type, index, cause, node } = event;
    if (kind === 'timerSet') pending.set(index, event);
    else if (kind !== 'crash') pending.delete(cause);
    else for (const one of pending.values()) if (one.node === node) pending.delete(one.index);
    if (kind !== 'timerFired') return;
    if (!long.has(type)) fired.add(toName(event));
    else isPassed ||= [...pending.values()].some((one) => fired.has(toName(one)));
  };
  const recorder: Recorder = {
    eventKinds: ['timerSet', 'timerFired', 'timerCancelled', 'crash'],
    event: see,
  };
  const spec = toFoundSpec(seed, { steps });
  runCluster({ ...config, claims: [] }, spec, { skipFingerprint: true, recorder });
  return isPassed;
}
