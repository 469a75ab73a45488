/** Observers. A claim factory such as `firstBreach` wraps an observer in a monitor. */
import type { TraceEvent } from '../../trace/event.ts';
import type { Claim, Judgement, Monitor } from './claim.ts';
import { findStateMethod } from './state-method.ts';
import { stateUntilDecided, type MonitorState } from './monitor-state.ts';
import type { ClaimMemory } from './memory.ts';

export interface Observer<Result> {
  /** The event kinds that can affect the outcome. The model checker omits all others. */
  readonly eventKinds: ClaimMemory['eventKinds'];
  /** True if other events affect no sentence, witness or count either, so any run may omit them. */
  readonly ignoresOtherEvents?: boolean;
  /** Returns everything from past events that can affect later results. */
  state(): MonitorState;
  readonly see: (event: TraceEvent) => Result;
}

/** Creates an observer for one run. A claim made from a bare function has no memory. */
export type ObserverFactory<Result> = () => Observer<Result> | ((event: TraceEvent) => Result);

/** Creates a stateless observer, which checks each event by itself. */
export function statelessObserver<Result>(
  eventKinds: ClaimMemory['eventKinds'],
  see: (event: TraceEvent) => Result,
  { ignoresOtherEvents = false } = {},
): () => Observer<Result> {
  return () => ({ eventKinds, ignoresOtherEvents, state: () => null, see });
}

/** Returns the memory of a claim that uses this observer. */
export function getObserverMemory(createObserver: ObserverFactory<unknown>): Pick<Claim, 'memory'> {
  const observer = createObserver();
  return typeof observer === 'function' ? {} : { memory: { eventKinds: observer.eventKinds } };
}

/**
 * Creates the observer for one run, and returns its methods for use in a monitor.
 * @param getJudgement returns the final judgement, once there is one
 */
export function startObserver<Result>(
  createObserver: ObserverFactory<Result>,
  getJudgement: () => Judgement | null,
): Pick<Observer<Result>, 'see'> & Pick<Monitor, 'state' | 'eventKinds'> {
  const observer = createObserver();
  if (typeof observer === 'function') return { see: observer };
  // An outside family may omit `state()`. The model checker then keeps the list of events.
  const readState = findStateMethod(observer);
  const { see, ignoresOtherEvents } = observer;
  const eventKinds = ignoresOtherEvents ? observer.eventKinds : undefined;
  if (!readState) return { eventKinds, see };
  return { eventKinds, see, state: () => stateUntilDecided(getJudgement(), readState()) };
}
