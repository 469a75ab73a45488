/**
 * Claim memory for model checking. The model checker reaches a state by many runs and explores it
 * once. It may merge two runs only if the claim would judge all their continuations equally, so the
 * claim's memory is part of the state. The memory takes one of two forms:
 * - The list of events that the claim observes. This is always sound, but merges few runs.
 * - The monitor's `state()`, such as the winner of each term.
 */
import type { Json } from '../../base/json.ts';
import type { Instant } from '../../base/time.ts';
import type { EventKind, FactName, TraceEvent } from '../../trace/event.ts';
import type { Claim, Judgement, Monitor } from './claim.ts';
import { findStateMethod } from './state-method.ts';

export interface ClaimMemory {
  /** Event kinds and fact names that the monitor receives. `fact` matches all facts. */
  readonly eventKinds: readonly (EventKind | FactName)[];
  /**
   * True if only a finished run can violate the claim. If omitted, a violation in a prefix of a run
   * is a violation in every continuation.
   */
  readonly isAboutTheEnd?: true;
  /** Creates a monitor with a `state()` method. The default is the claim's own monitor. */
  monitor?(): Monitor;
}

/** Marks a claim that depends on elapsed time, which the model checker does not model. */
export const NEEDS_TIME = 'needs time';

/** Returns the claim, marked to be checked only at the end of a run. */
export function checkedAtEnd(claim: Claim): Claim {
  const { memory } = claim;
  if (memory === undefined || memory === NEEDS_TIME) return claim;
  return { ...claim, memory: { ...memory, isAboutTheEnd: true } };
}

/** True if a claim with this memory receives the event. */
export function isObserved(memory: ClaimMemory, { kind, type }: TraceEvent): boolean {
  return memory.eventKinds.some((one) => one === kind || (kind === 'fact' && one === type));
}

/**
 * Clears the fields that differ between runs to the same state: the time, the cause and the
 * sequence number of a message, timer or write. Operations keep their numbers.
 * @param index the event's index among the events that the claim receives
 */
export function normalizeEvent(event: TraceEvent, index: number): TraceEvent {
  const n = event.kind === 'begin' || event.kind === 'end' ? event.n : 0;
  return { ...event, index, at: 0 as Instant, cause: -1, n, copy: 0 };
}

/** A claim's result for a list of events. */
export interface ReplayResult extends Pick<Judgement, 'outcome' | 'premises'> {
  /** The monitor's state, or undefined if it has no `state()` method. */
  readonly state: Json | undefined;
}

/**
 * Replays events through a new monitor, as the model checker does.
 * @param events the events that the claim observes
 * @param cut true if the run could continue
 */
export function replayClaim(
  claim: Claim,
  memory: ClaimMemory,
  events: readonly TraceEvent[],
  cut: boolean,
): ReplayResult {
  const monitor = memory.monitor?.() ?? claim.monitor();
  events.forEach((event, index) => monitor.see(normalizeEvent(event, index)));
  const state = findStateMethod(monitor)?.();
  const { outcome, premises } = monitor.verdict({ events: events.length, cut });
  return { state, outcome, premises };
}

/** True if the claim declares that a violation is final, however the run continues. */
export function isViolationFinal({ memory }: Claim): boolean {
  return typeof memory === 'object' && !memory.isAboutTheEnd;
}

/** True if a longer run might satisfy a claim that this run violates. */
export function isJudgedAtEnd(claim: Claim): boolean {
  return claim.kind === 'eventually' || !(isViolationFinal(claim) || claim.predicate);
}
