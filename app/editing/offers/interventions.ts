/** Intervention list. Adds, removes and describes the user's interventions. */
import { canonical, type Json } from '../../../sim-core/base/json.ts';
import { ms } from '../../../sim-core/base/time.ts';
import type { LinkKind, MessageIntervention, MessageName } from '../../../sim-core/run/spec.ts';
import { capital, describeIntervention } from '../../../sim-core/run/words.ts';
import type { PlainWords } from '../../../sim-core/trace/guide.ts';
import type { Intervention, Interventions } from '../../session/history.ts';

/** Delay that one click on "Delay" adds to a message. */
export const DELAY = ms(10);

/**
 * Adds an intervention. The kernel applies each intervention once and in order, so an earlier edit
 * of the same message is removed here.
 */
export function withIntervention(before: Interventions, one: Intervention): Interventions {
  const others = before.filter((done) => !isInPlaceOf(one, done));
  const repeats = before.length === others.length + 1 && before.some((done) => isSame(done, one));
  return repeats ? before : [...others, one];
}

export function withoutIntervention(before: Interventions, one: Intervention): Interventions {
  return before.filter((done) => !isSame(done, one));
}

/** Returns the delay that the user has added to a message. */
export function delayOf(interventions: Interventions, message: MessageName): number {
  const before = interventions.findLast((done) => isAbout(done, message));
  return before?.do === 'delay' ? before.by : 0;
}

/** "Drop put 1 from A to server". Messages are numbered from 1. */
export function interventionWords(
  intervention: Intervention,
  links: LinkKind,
  words?: PlainWords,
): string {
  return links === 'ordered' && intervention.do === 'drop'
    ? `Reset the connection at ${describeIntervention(intervention).slice('drop '.length)}`
    : capital(describeIntervention(intervention, words));
}

/** True if `next` repeats `existing` or edits the same message. */
function isInPlaceOf(one: Intervention, done: Intervention): boolean {
  return isSame(one, done) || (isMessageHand(one) && isAbout(done, one));
}

function isSame(a: Intervention, b: Intervention): boolean {
  return textOf(a) === textOf(b);
}

/** Returns a canonical key. Equal interventions have equal keys. */
export function textOf(one: Intervention): string {
  // Every intervention is plain JSON.
  return canonical(one as unknown as Json);
}

export function isAbout(done: Intervention, { from, to, type, n, copy }: MessageName): boolean {
  return (
    isMessageHand(done) &&
    done.from === from &&
    done.to === to &&
    done.type === type &&
    done.n === n &&
    done.copy === copy
  );
}

function isMessageHand(one: Intervention): one is MessageIntervention {
  return 'copy' in one;
}
