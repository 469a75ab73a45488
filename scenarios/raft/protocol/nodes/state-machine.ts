/**
 * Replicated state machines: an initial state and a function that applies a command. They are
 * deterministic, so servers that apply the same commands in the same order reach the same state.
 */
import type { Json } from '../../../../sim-core/base/json.ts';

export interface StateMachine {
  readonly initial: Json;
  /** Returns the next state and the response to the client. */
  apply(state: Json, command: Json): readonly [state: Json, result: Json];
}

/** A single value. `{ op: 'write', value }` and `{ op: 'read' }` both return the value. */
export function register(): StateMachine {
  return {
    initial: null,
    apply(state, command) {
      const { op, value = null } = getFields(command);
      const next = op === 'write' ? value : state;
      return [next, next];
    },
  };
}

/** A number. `{ op: 'add', by }` returns the new value. */
export function counter(): StateMachine {
  return {
    initial: 0,
    apply(state, command) {
      const { op, by } = getFields(command);
      const next = op === 'add' ? Number(state) + Number(by) : state;
      return [next, next];
    },
  };
}

/**
 * A lock that is held by one owner or free (null). `{ op: 'acquire', owner }` is granted only if
 * the lock is free, so not if the caller already holds it. `{ op: 'release', owner }` is granted if
 * that owner holds it. Both return `granted` and the resulting owner.
 */
export function lock(): StateMachine {
  return {
    initial: null,
    apply(state, command) {
      const { op, owner = null } = getFields(command);
      const granted = op === 'acquire' ? state === null : state === owner;
      const next = granted ? (op === 'acquire' ? owner : null) : state;
      return [next, { granted, owner: next }];
    },
  };
}

function getFields(command: Json): { readonly [field: string]: Json | undefined } {
  return typeof command === 'object' && command !== null && !isList(command) ? command : {};
}

function isList(value: object): value is readonly Json[] {
  return Array.isArray(value);
}
