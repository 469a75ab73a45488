/**
 * Dependence of a counterexample on its clock readings. A list of steps lets messages and timers be
 * late, so its readings may be ones that no timed run has. That is harmless if the nodes do the
 * same with a clock that stands still, races ahead or runs backwards, as when they only log a time.
 */
import { getFields } from '../../base/text/fields.ts';
import { ms, type Micros } from '../../base/time.ts';
import type { Answers } from '../../kernel/parts/effects.ts';
import type { TraceEvent } from '../../kernel/events/event.ts';
import { standardStepper, type Stepper } from '../../kernel/parts/stepper.ts';
import type { Cluster } from '../../lesson/scenario.ts';
import type { RunSpec } from '../../spec/spec.ts';
import { runCluster } from '../run.ts';
import { findSteps } from '../../spec/steps.ts';

/** @param count grows with each reading, so that equal readings come apart */
type Distortion = (reading: Micros, count: number) => Micros;

const MINUTE = ms(60_000);
const DAY = 24 * 60 * MINUTE;
const SPEED = 1000;

const STOPPED: Distortion = () => 0;
const RACING: Distortion = (reading, count) => DAY + SPEED * reading + count * MINUTE;
const BACKWARDS: Distortion = (reading, count) => DAY - SPEED * reading - count * MINUTE;

/** A run that goes on after its steps may never end. */
const MAX_EVENTS = 10_000;

/** @param cluster has only the claim that the spec violates */
export function dependsOnClock(cluster: Cluster, spec: RunSpec): boolean {
  const own = observe(cluster, spec, standardStepper());
  if (!own.readsClock) return false;
  if (cluster.hasDeclaredClocks?.(findSteps(spec)?.steps ?? []) === false) return true;
  return [STOPPED, RACING, BACKWARDS].some(
    (one) => observe(cluster, spec, distortClocks(one)).outline !== own.outline,
  );
}

export function isClockReading({ kind, data }: TraceEvent): boolean {
  return kind === 'step' && ('clock' in getFields(data) || 'trueTime' in getFields(data));
}

/** The outline has the verdict and the events, without the values that nodes store or send. */
function observe(cluster: Cluster, spec: RunSpec, stepper: Stepper) {
  const lines: string[] = [];
  let readsClock = false;
  const event = (one: TraceEvent): void => {
    const { kind, node, peer, type, text } = one;
    readsClock ||= isClockReading(one);
    lines.push(`${kind} ${node} ${peer} ${type} ${kind === 'timerSet' ? text : ''}`);
  };
  const bounded = { ...cluster, bounds: { ...cluster.bounds, events: MAX_EVENTS } };
  const options = { skipFingerprint: true, stepper, recorder: { event } };
  const [verdict] = runCluster(bounded, spec, options).verdicts;
  return { readsClock, outline: [verdict?.outcome, ...lines].join('\n') };
}

function distortClocks(distort: Distortion): Stepper {
  const stepper = standardStepper();
  let count = 0;
  const change = <Given extends object>(input: Given): Given => {
    // The kernel puts its answers into this field.
    const { $answers } = input as { readonly $answers?: Answers };
    if (!$answers) return input;
    const { clock, trueTime } = $answers;
    const readings = {
      ...(clock !== undefined && { clock: distort(clock, count++) }),
      ...(trueTime !== undefined && { trueTime: distort(trueTime, count++) }),
    };
    return { ...input, $answers: { ...$answers, ...readings } };
  };
  return {
    start: (machine, input) => stepper.start(machine, change(input)),
    step: (machine, state, input) => stepper.step(machine, state, change(input)),
  };
}
