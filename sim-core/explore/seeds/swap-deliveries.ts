/** Swapping two deliveries at one node, so that the second arrives first. */
import type { FollowedSteps, TakenStep } from '../../kernel/world/world.ts';
import type { Race } from '../../reports/sample.ts';
import { runCluster } from '../../run/run.ts';
import type { Cluster } from '../../lesson/scenario.ts';
import type { Intervention, RunSpec } from '../../spec/spec.ts';
import { lightCone } from '../../trace/causality.ts';
import { isHoldReason } from '../../trace/event.ts';
import type { Trace } from '../../trace/trace.ts';

/**
 * Returns the spec's interventions plus a delay of the first message until 1 µs after the second.
 */
export function swapByDelay(spec: RunSpec, trace: Trace, race: Race): readonly Intervention[] {
  const { peer: from, node: to, type, n, copy } = trace.event(race.first);
  const message = { from, to, type, n, copy };
  const by = trace.at(race.second) + 1 - trace.at(findDueEvent(trace, race.first));
  // Interventions on one message apply in order, and a duplication delivers the message. The delay
  // must therefore come first.
  const duplication = spec.interventions.findIndex((one) => {
    if (one.do !== 'duplicate' || one.from !== from || one.to !== to) return false;
    return one.type === type && one.n === n && one.copy === copy;
  });
  const index = duplication < 0 ? spec.interventions.length : duplication;
  return spec.interventions.toSpliced(index, 0, { do: 'delay', by, ...message });
}

export interface StepDrivenRun {
  readonly cluster: Cluster;
  readonly spec: RunSpec;
  readonly followed: FollowedSteps;
}

/**
 * Swaps deliveries in a step-driven run, where delays have no effect. The second delivery moves
 * just before the first, together with the steps that its send depends on. If sequence numbers have
 * shifted, each later step takes the next action of its kind, or is omitted if there is none.
 */
export function swapInSteps(
  { cluster, spec, followed }: StepDrivenRun,
  trace: Trace,
  { first, second }: Race,
): readonly Intervention[] {
  const taken = followed.taken.filter((one) => one !== null);
  const findStep = (event: number): number => taken.findLastIndex((one) => one.event <= event);
  const from = findStep(first);
  const until = findStep(second);
  const { past } = lightCone(trace, trace.cause(second));
  const isEarly = ({ event }: TakenStep, index: number): boolean =>
    index < from || index === until || event <= (past[trace.lane(event)] ?? -1);
  const order = [...taken.filter(isEarly), ...taken.filter((one, index) => !isEarly(one, index))];
  const withSteps = (steps: readonly (TakenStep | null)[]): readonly Intervention[] =>
    spec.interventions.map((one) => {
      return one.do === 'steps' ? { ...one, steps: steps.flatMap((it) => it?.step ?? []) } : one;
    });
  const options = { fuzzySteps: true, skipFingerprint: true };
  const run = runCluster(cluster, { ...spec, interventions: withSteps(order) }, options);
  return withSteps(run.followed?.taken ?? []);
}

/**
 * Returns the event at which the message would have arrived if no partition or clog had held it. A
 * delay counts from that event.
 */
function findDueEvent(trace: Trace, delivery: number): number {
  const sent = trace.cause(delivery);
  for (let event = sent; event < delivery; event++) {
    const isSameMessage = trace.cause(event) === sent && trace.copy(event) === trace.copy(delivery);
    const isHeld = trace.kind(event) === 'delay' && isHoldReason(trace.why(event));
    if (isSameMessage && isHeld) return event;
  }
  return delivery;
}
