/** State interning. The search represents the states of an object as small integers. */
import { getInt } from '../../base/checked.ts';
import { canonical, type Json } from '../../base/json.ts';
import type { HistoryOperation } from '../histories/history.ts';
import type { NextState } from '../models/model.ts';

export type Apply = (state: Json, operation: HistoryOperation) => NextState<Json>;

/** Cost of applying an operation to a new state, in search steps. */
export const APPLY_COST = 8;

/** Cost of serializing a state, per character. */
const SERIALIZE_COST = 4;

/**
 * Limit on the estimated bytes of all states. It is fixed, so all machines stop at the same point.
 */
const MAX_BYTES = 128_000_000;

/** Overhead per state in bytes, including its entries in maps and lists. */
const STATE_OVERHEAD = 100;

export class StateTable {
  /** Total cost so far, in search steps. */
  cost = 0;
  private bytes = 0;
  private readonly states: Json[] = [];
  /** A primitive value has one number. A list or object may have several (see `identity`). */
  private readonly plain = new Map<Json, number>();
  private readonly composed = new Map<string, number>();
  private readonly identities: number[] = [];
  /** For each operation, the last state that it was applied to, and the result. */
  private readonly tried: Int32Array;
  private readonly found: Int32Array;

  constructor(
    private readonly apply: Apply,
    private readonly operations: readonly HistoryOperation[],
  ) {
    this.tried = new Int32Array(operations.length).fill(-1);
    this.found = new Int32Array(operations.length);
  }

  get isFull(): boolean {
    return this.bytes > MAX_BYTES;
  }

  /** Returns the state after the operation, or -1 if its result is impossible in this state. */
  after(state: number, operation: number): number {
    if (this.tried[operation] === state) return getInt(this.found, operation);
    const call = this.operations[operation];
    const before = this.get(state);
    const next = call ? this.apply(before, call) : null;
    const found = next === null ? -1 : next.state === before ? state : this.intern(next.state);
    this.cost += APPLY_COST;
    this.tried[operation] = state;
    this.found[operation] = found;
    return found;
  }

  get(number: number): Json {
    return this.states[number] ?? null;
  }

  intern(state: Json): number {
    const known = isPrimitive(state) ? this.plain.get(state) : undefined;
    if (known !== undefined) return known;
    const number = this.states.push(state) - 1;
    const size = this.sizeOf(number);
    if (isPrimitive(state)) {
      this.plain.set(state, number);
      this.bytes += STATE_OVERHEAD + size;
    } else {
      this.cost += size;
      this.bytes += STATE_OVERHEAD + 8 * size;
    }
    return number;
  }

  /** Returns the length of a string or list. */
  sizeOf(number: number): number {
    const state = this.get(number);
    return typeof state === 'string' || Array.isArray(state) ? state.length : 0;
  }

  /**
   * Returns a number that is the same for equal states. The search calls this only where orders may
   * meet, because serializing a long list after every operation would dominate the run time.
   */
  identity(number: number): number {
    const state = this.get(number);
    if (isPrimitive(state)) return number;
    const known = this.identities[number];
    if (known !== undefined) return known;
    const text = canonical(state);
    this.cost += SERIALIZE_COST * text.length;
    this.bytes += STATE_OVERHEAD + text.length;
    const identity = this.composed.get(text) ?? number;
    this.composed.set(text, identity);
    this.identities[number] = identity;
    return identity;
  }
}

function isPrimitive(state: Json): boolean {
  return typeof state !== 'object' || state === null;
}
