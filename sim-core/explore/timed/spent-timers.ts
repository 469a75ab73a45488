/**
 * Counterexamples that exist only because of a budget. Once a heartbeat has spent its budget, the
 * model lets a long timer fire, although the next heartbeat would have come first. Such a
 * counterexample stands if the heartbeat's further rounds make no difference to it.
 */
import { getFields } from '../../base/text/fields.ts';
import type { Claim } from '../../checkers/claims/claim.ts';
import type { Step } from '../../kernel/schedule/interventions.ts';
import type { Recorder } from '../../kernel/events/recorder.ts';
import type { Gap } from '../../lesson/derived-model.ts';
import type { MinimalModel } from '../../lesson/scenario.ts';
import { runCluster } from '../../run/run.ts';
import { isPlainStart } from '../../spec/steps.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { listFurtherRounds, listLongTimers } from './further-rounds.ts';
import type { FurtherRounds, LongFiring } from './further-rounds.ts';
import { testLongTimers, type Proof } from './overtaking.ts';
import { toFoundSpec, type FoundCounterexample } from './readings.ts';
import { TOO_MANY_ZONES, type ZoneFinding } from './zone-findings.ts';

const SPENT_TIMER =
  'In the only counterexample found, a long timer fires after another timer has spent its budget.';

const REASONS = {
  none: 'No run within the declared times and budgets violates the claim.',
  tooLarge: 'No timed run confirms it, and the model is too large to search them all.',
  other: 'No timed run confirms it, but the search cannot rule one out.',
};

const MAX_SHIFTS = 12;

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
  if (proof.budgets.losses > 0 && derived.hasOnlyRate('losses')) return null;
  const { seed } = proof;
  const judge = (): ZoneFinding | null => {
    const firings = listEarlyFirings(config, seed, found.steps);
    const cluster = { ...config, claims: [claim] };
    if (firings.length === 0 || survivesRounds(cluster, seed, found, firings)) return null;
    if (derived.confirm(claim, toFoundSpec(seed, found), true)) return null;
    const timed = testLongTimers(config, claim.name, { ...proof, openClaims: [claim.name] });
    return timed && 'steps' in timed ? timed : explainGap(timed);
  };
  if (!results.has(found.steps)) results.set(found.steps, judge());
  return results.get(found.steps) ?? null;
}

/** @param ofZones null if the search with the declared times was complete */
function explainGap(ofZones: Gap | null): Gap {
  const reason = !ofZones ? 'none' : ofZones === TOO_MANY_ZONES ? 'tooLarge' : 'other';
  return { why: `${SPENT_TIMER} ${REASONS[reason]}`, isDeclared: false };
}

/** Lists the long timers that fire while another timer is set that has fired before. */
function listEarlyFirings(config: MinimalModel, seed: number, all: readonly Step[]): LongFiring[] {
  const long = listLongTimers(config);
  const pending = new Map<number, TraceEvent>();
  const fired = new Set<string>();
  const early = new Map<number, Omit<LongFiring, 'step'>>();
  const toName = ({ node, type }: TraceEvent): string => `${node}/${type}`;
  let earlier = 0;
  const see = (event: TraceEvent): void => {
    const { kind, type, index, cause, node } = event;
    const { length } = getFields(pending.get(cause)?.data ?? null);
    if (kind === 'timerSet') pending.set(index, event);
    else if (kind !== 'crash') pending.delete(cause);
    else for (const one of pending.values()) if (one.node === node) pending.delete(one.index);
    if (kind !== 'timerFired') return;
    if (!long.includes(type)) return void fired.add(toName(event));
    if ([...pending.values()].some((one) => fired.has(toName(one))))
      early.set(index, { node, type, length: Number(length), earlier });
    earlier++;
  };
  const recorder: Recorder = {
    eventKinds: ['timerSet', 'timerFired', 'timerCancelled', 'crash'],
    event: see,
  };
  const steps = all.filter((step) => !isPlainStart(step));
  const options = { skipFingerprint: true, recorder };
  const { followed } = runCluster({ ...config, claims: [] }, toFoundSpec(seed, { steps }), options);
  return steps.flatMap((step, index) => {
    const firing = early.get(followed?.taken[index]?.event ?? -1);
    return firing ? { ...firing, step } : [];
  });
}

/**
 * True if the same timers fire after the rounds that were left out, and violate the claim. Too many
 * rounds may violate a correct protocol too, so the numbers near the true one must do so as well.
 */
function survivesRounds(
  cluster: MinimalModel,
  seed: number,
  found: FoundCounterexample,
  firings: readonly LongFiring[],
): boolean {
  const own = found.steps.filter((step) => !isPlainStart(step));
  const continuation = found.continuation && ({ goesOn: true } as const);
  const known = new Map<string, FurtherRounds | null>();
  const isViolated = (shift: number): boolean => {
    let steps = own;
    for (const firing of firings) {
      const index = steps.indexOf(firing.step);
      const key = `${firings.indexOf(firing)} ${index}`;
      if (!known.has(key))
        known.set(key, listFurtherRounds(cluster, seed, steps.slice(0, index), firing));
      const further = known.get(key);
      if (!further) return false;
      const rounds = further.rounds.slice(0, Math.max(0, further.due + shift));
      steps = [...steps.slice(0, index), ...rounds.flat(), ...steps.slice(index)];
    }
    const spec = toFoundSpec(seed, { steps, continuation });
    const { verdicts, followed } = runCluster(cluster, spec, { skipFingerprint: true });
    const isTaken = ({ step }: LongFiring) => Boolean(followed?.taken[steps.indexOf(step)]);
    return verdicts[0]?.outcome === 'violated' && firings.every(isTaken);
  };
  // The counterexample's own rounds take no time, so the true number may be that much lower.
  const shifts = own.slice(0, MAX_SHIFTS).map((_, index) => -index);
  return [Infinity, ...shifts].every(isViolated);
}
