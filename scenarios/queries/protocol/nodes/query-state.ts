/**
 * FlowKit's QueryStateMachine (`query_state.py`): the states of a query and their transitions. An
 * event without a transition is rejected and changes nothing.
 */

export type QueryState =
  | 'known'
  | 'queued'
  | 'executing'
  | 'completed'
  | 'cancelled'
  | 'errored'
  | 'resetting'
  /** A failed reset. Only one version of FlowKit has this state. */
  | 'reset_failed';

export type QueryEvent =
  | 'queue'
  | 'execute'
  | 'finish'
  | 'error'
  | 'cancel'
  | 'reset'
  | 'finish_resetting';

type StateTransitions = { readonly [state in QueryState]?: QueryState };

export const TRANSITIONS: Readonly<Record<QueryEvent, StateTransitions>> = {
  queue: { known: 'queued' },
  execute: { queued: 'executing' },
  finish: { executing: 'completed' },
  error: { executing: 'errored', resetting: 'reset_failed' },
  cancel: { queued: 'cancelled', executing: 'cancelled' },
  reset: {
    completed: 'resetting',
    cancelled: 'resetting',
    errored: 'resetting',
    reset_failed: 'resetting',
  },
  finish_resetting: { resetting: 'known' },
};

/** The events, in the order in which FlowKit writes their transitions to Redis. */
export const EVENTS: readonly QueryEvent[] = [
  ...(['queue', 'execute', 'error', 'finish', 'cancel', 'reset', 'finish_resetting'] as const),
];

/** @returns the next state, or null if the event is rejected */
export function nextState(state: QueryState, event: QueryEvent): QueryState | null {
  return TRANSITIONS[event][state] ?? null;
}

/** True if the query is in a state in which callers wait for its result. */
export function isInProgress(state: QueryState): boolean {
  return state === 'queued' || state === 'executing' || state === 'resetting';
}
