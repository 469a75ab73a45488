/** Index of the user's interventions on messages, for lookup by message. */
import type { Micros } from '../base/time.ts';
import {
  isFlightEdit,
  messageKey,
  type NetworkIntervention,
  type LoseReplies,
  type MessageIntervention,
  type MessageName,
} from './interventions.ts';

/** The message fields that interventions match on. */
export interface Envelope extends MessageName {
  /** True if the message is a reply. */
  readonly reply: boolean;
  /** Number of interventions applied so far. Each applies once, in spec order. */
  readonly applied: number;
}

export interface InterventionIndex {
  /** Interventions that apply on arrival, by message key. */
  readonly onMessages: ReadonlyMap<string, readonly MessageIntervention[]>;
  readonly onReplies: readonly LoseReplies[];
}

/** Builds the index. A `FlightEdit` is omitted, because it applies at a fixed time. */
export function indexInterventions(
  interventions: readonly NetworkIntervention[],
): InterventionIndex {
  const onMessages = new Map<string, MessageIntervention[]>();
  const onReplies: LoseReplies[] = [];
  for (const intervention of interventions) {
    if (intervention.do === 'loseReplies') onReplies.push(intervention);
    else if (!isFlightEdit(intervention)) {
      const key = messageKey(intervention);
      onMessages.set(key, [...(onMessages.get(key) ?? []), intervention]);
    }
  }
  return { onMessages, onReplies };
}

/**
 * Returns the next intervention for a message that would arrive now. Dropping takes priority over
 * duplicating.
 */
export function findIntervention(
  interventions: InterventionIndex,
  envelope: Envelope,
  now: Micros,
): NetworkIntervention | null {
  const targeted = interventions.onMessages.get(messageKey(envelope))?.[envelope.applied] ?? null;
  if (targeted !== null && targeted.do !== 'duplicate') return targeted;
  const replyLoss = envelope.reply
    ? interventions.onReplies.find((one) => dropsReply(one, envelope, now))
    : null;
  return replyLoss ?? targeted;
}

/** True if any intervention may apply to a message on this link. */
export function mayIntervene(interventions: InterventionIndex, from: string, to: string): boolean {
  if (interventions.onReplies.some((one) => (one.to ?? to) === to)) return true;
  return [...interventions.onMessages.values()].some((each) =>
    each.some((one) => one.from === from && one.to === to),
  );
}

function dropsReply({ from, until, to }: LoseReplies, envelope: Envelope, now: Micros): boolean {
  return from <= now && now < until && (to ?? envelope.to) === envelope.to;
}
