/**
 * Step extraction from a recorded run. Only random faults and edits become explicit delivery
 * outcomes. Losses and delays caused by a partition or a crashed recipient recur by themselves.
 */
import { getFields } from '../../base/text/fields.ts';
import { isHoldReason, type TraceEvent } from '../../trace/event.ts';
import type { Trace } from '../../trace/trace.ts';
import { findChoice, getMessageKey } from './event-choice.ts';
import { isPlainStart } from '../../spec/steps.ts';
import type { Step } from '../../spec/spec.ts';

export interface TraceStep {
  /**
   * Includes a time if nothing else determines it, which is the case for faults and delayed
   * messages.
   */
  readonly step: Step;
  /** Index of the step's first event. The events up to the next step are its effects. */
  readonly event: number;
}

/** Lists the steps of a run. A node's start is a step only if the node decides something in it. */
export function extractSteps(trace: Trace): TraceStep[] {
  const found: TraceStep[] = [];
  const delayed = new Set<string>();
  for (let index = 0; index < trace.length; index++) {
    const event = trace.event(index);
    const step = toStep(trace, event);
    if (step === null) {
      const last = found.at(-1);
      const decided = last && addDecisions(last.step, event);
      if (decided) found[found.length - 1] = { ...last, step: decided };
      if (event.kind === 'delay') delayed.add(getMessageKey(event));
      continue;
    }
    const isTimed = 'fault' in step || delayed.has(step.take);
    found.push({ step: isTimed ? { ...step, at: event.at } : step, event: index });
  }
  return found.filter(({ step }) => !isPlainStart(step));
}

/** Returns the step with the decisions that this later event records, or null if it has none. */
function addDecisions(step: Step, { kind, data }: TraceEvent): Step | null {
  const { choices, crashPoint } = getFields(data);
  if (kind === 'step' && Array.isArray(choices)) {
    return { ...step, choices: [...(step.choices ?? []), ...choices.map(String)] };
  }
  return kind === 'crash' && typeof crashPoint === 'number'
    ? { ...step, crashAt: crashPoint }
    : null;
}

function toStep(trace: Trace, event: TraceEvent): Step | null {
  const { kind, why } = event;
  if (kind === 'linkDown' && !isReset(trace, event)) return null;
  const isStopped = isHoldReason(why) || why === 'down' || why === 'closed';
  if ((kind === 'delay' || kind === 'lose') && isStopped) return { take: getMessageKey(event) };
  const choice = findChoice(trace, event);
  return choice && 'take' in choice && choice.fate === 'deliver' ? { take: choice.take } : choice;
}

/**
 * True for the first event of a reset fault, which notifies both ends. False if a lost message
 * broke the connection, because that break is part of the loss.
 */
function isReset(trace: Trace, { index, cause }: TraceEvent): boolean {
  const isLoss = cause >= 0 && cause === index - 1 && trace.kind(cause) === 'lose';
  const next = index + 1;
  if (isLoss || next === trace.length || trace.kind(next) !== 'linkDown') return false;
  return trace.lane(next) === trace.peerLane(index) && trace.peerLane(next) === trace.lane(index);
}
