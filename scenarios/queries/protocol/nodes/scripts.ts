/**
 * The query state machine in Redis, as FlowKit's state machine library (Finist) implements it. Each
 * event is one script that reads the state, looks up the next state and writes it. The reply
 * contains the state and says whether this call changed it. The caller that changed the state does
 * the work.
 *
 * FlowKit also stores the transition table in Redis, with one command per transition.
 * `queries/half-built-machine` models that. All other lessons keep the table in code.
 */
import type { Call, Scripts } from '../../../shared/redis/index.ts';
import type { Reply } from '../../../shared/redis/index.ts';
import { EVENTS, nextState, type QueryEvent, type QueryState } from './query-state.ts';

export interface MachineOptions {
  /**
   * Numbers each execution and rejects events from the owner of an earlier one. Defaults to false.
   */
  readonly isNumbered?: boolean;
  /** Stores the transition table in Redis, as FlowKit does. Defaults to false. */
  readonly isInRedis?: boolean;
}

/** Result of an event. The number is the execution number, if executions are numbered. */
export type EventResult = readonly [
  state: QueryState,
  was: 'accepted' | 'refused',
  number?: number,
];

export function stateKey(query: string): string {
  return `${query}-state`;
}

/** Returns the key of an event's hash, which maps each state to the next. */
export function eventKey(query: string, event: QueryEvent): string {
  return `${query}-state:${event}`;
}

/** The error that redis-py raises if the state is missing, because the script then looks up nil. */
const MISSING_STATE_ERROR: Reply = {
  error: 'ERR Lua redis() command arguments must be strings or integers',
};

export function queryScripts(options: MachineOptions = {}): Scripts {
  const events = EVENTS.map((event) => [event, eventScript(event, options)] as const);
  return { ...Object.fromEntries(events), look, renew, tidy };
}

function eventScript(
  event: QueryEvent,
  { isNumbered, isInRedis }: MachineOptions,
): Scripts[string] {
  return (call, [query = ''], [number = '', lease = '']) => {
    const key = stateKey(query);
    // A process that submits a query has just created a QueryStateMachine object, which writes
    // `known`.
    if (event === 'queue' && !isInRedis) call({ type: 'SETNX', key, value: 'known' });
    const state = call({ type: 'GET', key }) as QueryState | null;
    if (state === null) return MISSING_STATE_ERROR;
    const counter = `${query}-number`;
    const current = Number(call({ type: 'GET', key: counter }) ?? 0);
    // A cancelled run is over before the next one takes a number.
    const isOver = Number(number) !== current || state !== 'executing';
    const isStale = isNumbered === true && number !== '' && isOver;
    const target = isInRedis ? readTransition(call, query, event, state) : nextState(state, event);
    if (target === null || isStale) return [state, 'refused'];
    call({ type: 'SET', key, value: target, ...(lease ? { PX: Number(lease) } : {}) });
    if (event !== 'execute' || !isNumbered) return [target, 'accepted'];
    return [target, 'accepted', Number(call({ type: 'INCR', key: counter }))];
  };
}

function readTransition(call: Call, query: string, event: QueryEvent, state: QueryState) {
  return call({ type: 'HGET', key: eventKey(query, event), field: state }) as QueryState | null;
}

/** Extends the lease if the query is still executing under this number. */
const renew: Scripts[string] = (call, [query = ''], [number = '', lease = '0']) => {
  if (call({ type: 'GET', key: stateKey(query) }) !== 'executing') return 0;
  if (call({ type: 'GET', key: `${query}-number` }) !== number) return 0;
  return call({ type: 'PEXPIRE', key: stateKey(query), milliseconds: Number(lease) });
};

/** Startup cleanup. Resets every queued or executing query, assuming that it is orphaned. */
const tidy: Scripts[string] = (call, queries) => {
  const orphaned = queries.filter((query) => {
    return ['queued', 'executing'].includes(String(call({ type: 'GET', key: stateKey(query) })));
  });
  for (const query of orphaned) call({ type: 'SET', key: stateKey(query), value: 'known' });
  return orphaned.length;
};

/**
 * Reads the state. Like creating a QueryStateMachine object, this first writes `known` if there is
 * no state.
 */
const look: Scripts[string] = (call, [query = '']) => {
  const key = stateKey(query);
  call({ type: 'SETNX', key, value: 'known' });
  return call({ type: 'GET', key });
};
