/**
 * What a claim remembers of a run, as a value. A search through states meets one state by many
 * runs, and goes on from it once: so two runs may count as one only if the claim would judge all
 * that follows them alike.
 *
 *     the events that it looks at, in their order     always right; many runs stay apart
 *     what its monitor says that it has kept          who won which term, say
 */
import type { Json } from '../base/json.ts';
import type { Instant } from '../base/time.ts';
import type { EventKind, FactName, TraceEvent } from '../trace/event.ts';
import type { Claim, Judgement, Monitor } from './claim.ts';

export interface Memory {
  /** Kinds of events, and facts by name; `fact` is all of them. Its monitor is shown no others. */
  readonly looksAt: readonly (EventKind | FactName)[];
  /**
   * Only a run that is over can violate it. Left out: what violates it in a run that was cut off
   * violates it however that run goes on.
   */
  readonly isAboutTheEnd?: true;
  /** A fresh monitor that says what it has kept; left out: the claim's own. */
  monitor?(): Monitor;
}

/** Of a claim about how long something takes: a search through states has no time. @public */
export const NEEDS_TIME = 'needs time';

/** This claim, known to be about how long something takes. */
export function aboutTime(claim: Claim): Claim {
  return { ...claim, memory: NEEDS_TIME };
}

/** This claim, known to be judged only when a run is over. */
export function aboutTheEnd(claim: Claim): Claim {
  const { memory } = claim;
  if (memory === undefined || memory === NEEDS_TIME) return claim;
  return { ...claim, memory: { ...memory, isAboutTheEnd: true } };
}

/** Whether a claim with this memory is shown this event. */
export function isLookedAt({ looksAt }: Memory, { kind, type }: TraceEvent): boolean {
  return looksAt.some((one) => one === kind || (kind === 'fact' && one === type));
}

/**
 * An event without what differs between runs to one state: its time, its cause, and its number
 * among messages, timers or writes. Operations keep theirs.
 * @param index its place among the events that the claim was shown
 */
export function timeless(event: TraceEvent, index: number): TraceEvent {
  const n = event.kind === 'begin' || event.kind === 'end' ? event.n : 0;
  return { ...event, index, at: 0 as Instant, cause: -1, n, copy: 0 };
}

/** What a claim makes of some events. */
export interface Recalled extends Pick<Judgement, 'outcome' | 'premises'> {
  /** What its monitor has kept; undefined if it does not say. */
  readonly kept: Json | undefined;
}

/**
 * Shows a fresh monitor these events, as a search does.
 * @param events those that the claim looks at
 * @param cut whether the run could go on
 */
export function recall(
  claim: Claim,
  memory: Memory,
  events: readonly TraceEvent[],
  cut: boolean,
): Recalled {
  const monitor = memory.monitor?.() ?? claim.monitor();
  events.forEach((event, index) => monitor.see(timeless(event, index)));
  const kept = monitor.kept?.();
  const { outcome, premises } = monitor.verdict({ events: events.length, cut });
  return { kept, outcome, premises };
}

/** Whether a claim says that what violates it on the way does so however the run goes on. */
export function isSettledOnTheWay({ memory }: Claim): boolean {
  return typeof memory === 'object' && !memory.isAboutTheEnd;
}
