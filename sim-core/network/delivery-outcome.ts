/**
 * Delivery outcomes. A message's latency is drawn when it is sent. Its outcome is decided when it
 * would arrive, so a partition that starts in the meantime still stops it.
 */
import { unreachable } from '../base/assert.ts';
import type { Choices } from '../base/random/choices.ts';
import { exponential } from '../base/random/exponential.ts';
import { uniformBetween, isDrawHit, type Ratio } from '../base/random/integers.ts';
import { ms, type Micros } from '../base/time.ts';
import type { LinkBehaviour } from './link-behaviour.ts';
import type { NetworkIntervention } from './interventions.ts';
import type { Latency } from './rules.ts';

/** An attempt to deliver a message, with the keys for its random draws. */
export interface DeliveryAttempt {
  /** The RNG key, from `messageRngKey`. */
  readonly rngKey: string;
  /** Sequence number among the link's messages of this type. Used as the RNG counter. */
  readonly n: number;
  /** Number of retransmissions so far, on an ordered link. */
  readonly attempts: number;
}

/** The current conditions on a link. */
export interface LinkConditions {
  readonly behaviour: LinkBehaviour;
  /** True if a partition cuts the link. */
  readonly partitioned: boolean;
  readonly clogged: boolean;
}

export type DeliveryOutcome =
  | { readonly type: 'pass' }
  | { readonly type: 'lose'; readonly why: 'loss' | 'partition' | 'you' }
  /** The connection breaks, because an ordered link cannot lose a single message. */
  | { readonly type: 'reset' }
  /** The message arrives and a duplicate is sent. */
  | { readonly type: 'duplicate'; readonly why: '' | 'you' }
  /** Delayed for `by`, or until the partition or clog ends if `by` is null. */
  | {
      readonly type: 'delay';
      readonly why: 'retransmission' | 'partition' | 'clog' | 'you';
      readonly by: Micros | null;
    }
  /** Delayed until all other in-flight messages to its receiver have arrived. */
  | { readonly type: 'last' };

const PASS: DeliveryOutcome = { type: 'pass' };
const LOST: DeliveryOutcome = { type: 'lose', why: 'loss' };
const LOST_TO_PARTITION: DeliveryOutcome = { type: 'lose', why: 'partition' };
const DROPPED_BY_USER: DeliveryOutcome = { type: 'lose', why: 'you' };
const RESET: DeliveryOutcome = { type: 'reset' };
const DUPLICATED: DeliveryOutcome = { type: 'duplicate', why: '' };
const DUPLICATED_BY_USER: DeliveryOutcome = { type: 'duplicate', why: 'you' };
const HELD_BY_PARTITION: DeliveryOutcome = { type: 'delay', why: 'partition', by: null };
const HELD_BY_CLOG: DeliveryOutcome = { type: 'delay', why: 'clog', by: null };
const LAST: DeliveryOutcome = { type: 'last' };

/** Initial retransmission timeout (200 ms, as in Linux). It doubles on each retry. */
const RETRANSMISSION = ms(200);
const MAX_RETRANSMISSION = ms(120_000);

/** Returns a message's RNG key. Duplicates and retransmissions get distinct keys. */
export function messageRngKey(linkAndType: string, copy: number, attempts: number): string {
  return copy === 0 && attempts === 0 ? linkAndType : `${linkAndType}~${copy}!${attempts}`;
}

/** Draws a message's latency. It is zero if no rule applies. */
export function drawTravelTime(
  behaviour: LinkBehaviour,
  choices: Choices,
  attempt: DeliveryAttempt,
): Micros {
  const { latency, reordering } = behaviour;
  const time = latency === null ? 0 : drawLatency(latency, choices, attempt);
  for (const { chance, by } of reordering) {
    if (!isDrawHit(chance, choices.u32('reordering', attempt.rngKey, attempt.n))) continue;
    return time + uniformBetween(by, choices.u32('overtaken', attempt.rngKey, attempt.n));
  }
  return time;
}

/** Draws a link's permanent extra latency. */
export function drawOffset({ offset }: LinkBehaviour, choices: Choices, link: string): Micros {
  if (offset === null) return 0;
  return offset.low === offset.high
    ? offset.low
    : uniformBetween(offset, choices.u32('offset', link, 0));
}

/** Returns the time needed to transmit this many bytes. */
export function transmissionTime(bytes: number, bytesPerSecond: number): Micros {
  return Math.ceil((bytes * 1_000_000) / bytesPerSecond);
}

function drawLatency(latency: Latency, choices: Choices, { rngKey, n }: DeliveryAttempt): Micros {
  if (latency.shape === 'fixed') return latency.micros;
  const draw = choices.u32('latency', rngKey, n);
  switch (latency.shape) {
    case 'uniform':
      return uniformBetween(latency, draw);
    case 'exponential':
      return latency.least + exponential(latency.mean, draw);
    case 'bimodal':
      return uniformBetween(
        isTail(latency.chance, choices, { rngKey, n }) ? latency.tail : latency.usual,
        draw,
      );
    default:
      return unreachable(latency);
  }
}

function isTail(
  chance: Ratio,
  choices: Choices,
  { rngKey, n }: Pick<DeliveryAttempt, 'rngKey' | 'n'>,
) {
  return chance.num > 0 && isDrawHit(chance, choices.u32('tail', rngKey, n));
}

/**
 * Decides the outcome of a message that is about to arrive. Interventions take priority, then clogs
 * and partitions, then the rules in order. The exception is a `duplicate` intervention, which
 * applies only to a message that does arrive.
 */
export function decideOutcome(
  conditions: LinkConditions,
  intervention: NetworkIntervention | null,
  choices: Choices,
  attempt: DeliveryAttempt,
): DeliveryOutcome {
  if (intervention !== null && intervention.do !== 'duplicate')
    return outcomeByIntervention(intervention, conditions.behaviour.connected);
  const outcome = outcomeByRules(conditions, choices, attempt);
  return intervention !== null && outcome.type === 'pass' ? DUPLICATED_BY_USER : outcome;
}

function outcomeByIntervention(
  intervention: NetworkIntervention,
  connected: boolean,
): DeliveryOutcome {
  switch (intervention.do) {
    case 'drop':
    case 'loseReplies':
      return connected ? RESET : DROPPED_BY_USER;
    case 'delay':
      return { type: 'delay', why: 'you', by: intervention.by };
    case 'last':
      return LAST;
    default:
      return PASS;
  }
}

function outcomeByRules(
  conditions: LinkConditions,
  choices: Choices,
  attempt: DeliveryAttempt,
): DeliveryOutcome {
  if (conditions.clogged) return HELD_BY_CLOG;
  const { connected, arrivalRules } = conditions.behaviour;
  if (conditions.partitioned) return connected ? HELD_BY_PARTITION : LOST_TO_PARTITION;
  for (const { type, chance } of arrivalRules) {
    if (!isDrawHit(chance, choices.u32(type, attempt.rngKey, attempt.n))) continue;
    if (type === 'duplication') return DUPLICATED;
    return connected ? retransmit(attempt) : LOST;
  }
  return PASS;
}

function retransmit({ attempts }: DeliveryAttempt): DeliveryOutcome {
  let by = RETRANSMISSION;
  for (let i = 0; i < attempts && by < MAX_RETRANSMISSION; i++) by = by + by;
  return { type: 'delay', why: 'retransmission', by: Math.min(by, MAX_RETRANSMISSION) };
}
