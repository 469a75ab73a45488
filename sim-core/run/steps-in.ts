/**
 * Any recorded run as the steps that it took. What a wall or a dead receiver did to a message is
 * left to them again: only chance and hands become fates.
 */
import type { TraceEvent } from '../trace/event.ts';
import type { Trace } from '../trace/trace.ts';
import { choiceOf, messageIn } from './event-choice.ts';
import type { Step } from './spec.ts';

export interface FoundStep {
  /** With a time where nothing else says when it is due: of a fault, of what was held up. */
  readonly step: Step;
  /** Its first event. All up to the next step's follow from it. */
  readonly event: number;
}

/** The starts of nodes are no steps. */
export function stepsIn(trace: Trace): FoundStep[] {
  const found: FoundStep[] = [];
  const heldUp = new Set<string>();
  for (let index = 0; index < trace.length; index++) {
    const event = trace.event(index);
    const step = stepAt(trace, event);
    if (step === null) {
      if (event.kind === 'delay') heldUp.add(messageIn(event));
      continue;
    }
    const isTimed = 'fault' in step || heldUp.has(step.take);
    found.push({ step: isTimed ? { ...step, at: event.at } : step, event: index });
  }
  return found;
}

function stepAt(trace: Trace, event: TraceEvent): Step | null {
  const { kind, why } = event;
  if (kind === 'start' || (kind === 'linkDown' && !isReset(trace, event))) return null;
  const isStopped = why === 'partition' || why === 'clog' || why === 'down' || why === 'closed';
  if ((kind === 'delay' || kind === 'lose') && isStopped) return { take: messageIn(event) };
  const choice = choiceOf(trace, event);
  return choice && 'take' in choice && choice.fate === 'deliver' ? { take: choice.take } : choice;
}

/** Both ends are told of a fault; what breaks with a lost message is part of its fate. */
function isReset(trace: Trace, { index, cause }: TraceEvent): boolean {
  const isLoss = cause >= 0 && cause === index - 1 && trace.kind(cause) === 'lose';
  const next = index + 1;
  if (isLoss || next === trace.length || trace.kind(next) !== 'linkDown') return false;
  return trace.lane(next) === trace.peerLane(index) && trace.peerLane(next) === trace.lane(index);
}
