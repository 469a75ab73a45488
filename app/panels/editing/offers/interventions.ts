/** Intervention list. Adds and removes the user's interventions. */
import { ms } from '../../../../sim-core/base/time.ts';
import { interventionKey } from '../../../../sim-core/spec/intervention-key.ts';
import type { MessageIntervention, MessageName } from '../../../../sim-core/spec/spec.ts';
import type { Intervention, Interventions } from '../../../session/undo/history.ts';

/** Delay that one click on "Delay" adds to a message. */
export const DELAY = ms(10);

/**
 * Adds an intervention. The kernel applies each intervention once and in order, so this function
 * removes any earlier edit of the same message.
 */
export function withIntervention(before: Interventions, next: Intervention): Interventions {
  const others = before.filter((existing) => !supersedes(next, existing));
  const repeats =
    before.length === others.length + 1 && before.some((existing) => isSame(existing, next));
  return repeats ? before : [...others, next];
}

export function withoutIntervention(before: Interventions, next: Intervention): Interventions {
  return before.filter((existing) => !isSame(existing, next));
}

/** Returns the delay that the user has added to a message. */
export function getDelay(interventions: Interventions, message: MessageName): number {
  const before = interventions.findLast((existing) => isForMessage(existing, message));
  return before?.do === 'delay' ? before.by : 0;
}

/** True if `next` repeats `existing` or edits the same message. */
function supersedes(next: Intervention, existing: Intervention): boolean {
  return isSame(next, existing) || (isMessageIntervention(next) && isForMessage(existing, next));
}

function isSame(a: Intervention, b: Intervention): boolean {
  return interventionKey(a) === interventionKey(b);
}

export function isForMessage(
  existing: Intervention,
  { from, to, type, n, copy }: MessageName,
): boolean {
  return (
    isMessageIntervention(existing) &&
    existing.from === from &&
    existing.to === to &&
    existing.type === type &&
    existing.n === n &&
    existing.copy === copy
  );
}

function isMessageIntervention(next: Intervention): next is MessageIntervention {
  return 'copy' in next;
}
