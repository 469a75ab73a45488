/**
 * The story of a run that has no lesson: the steps of a verdict's witness, the faults before its
 * end, and the steps that sent the messages which those steps handle.
 */
import type { Trace } from '../../trace/trace.ts';
import { describeStepUntil, type StepDescription } from './describe-steps.ts';
import { extractSteps, type TraceStep } from './extract-steps.ts';

const MAX_STEPS = 8;

/** Without a witness, the story consists of the run's first faults. */
export function describeWitnessSteps(trace: Trace, witness: readonly number[]): StepDescription[] {
  const steps = extractSteps(trace);
  const findStep = (event: number): number => steps.findLastIndex((one) => one.event <= event);
  const end = witness.length > 0 ? Math.max(...witness) : Infinity;
  // A plain start is no step, and the end of an open operation belongs to none.
  const isInStep = (event: number): boolean =>
    trace.lane(event) === trace.lane(steps[findStep(event)]?.event ?? -1) && findStep(event) >= 0;
  const own = witness.filter(isInStep).slice(-MAX_STEPS);
  const faults = steps.filter((step) => step.event <= end && isFaultStep(trace, step));
  const senders = own
    .map((event) => steps[findStep(event)]?.event ?? -1)
    .filter((event) => trace.kind(event) === 'deliver')
    .map((event) => trace.cause(event))
    .filter(isInStep);
  const events = faults.map(({ event }) => event);
  const ranked = [...(end < Infinity ? events.reverse() : events), ...senders.reverse()];
  const chosen = new Set([...own, ...ranked].map(findStep));
  return [...chosen]
    .slice(0, MAX_STEPS)
    .sort((a, b) => a - b)
    .flatMap((position) => {
      const step = steps[position];
      if (!step) return [];
      const event = own.findLast((one) => findStep(one) === position) ?? step.event;
      return { sentence: describeStepUntil(trace, step, steps[position + 1]), event };
    });
}

/** True if the step is a fault, has a crash, or loses or duplicates a message. */
export function isFaultStep(trace: Trace, { step, event }: TraceStep): boolean {
  const isFault = 'fault' in step || step.crashAt !== undefined || step.fate === 'duplicate';
  return isFault || trace.kind(event) === 'lose';
}
