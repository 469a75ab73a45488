/**
 * Supplies. A supply over-approximates the results that a set of calls could produce, so it is a
 * quick way to refute a history. On a whole history, it finds results that no call could have
 * produced. During a search, it prunes states from which the next result is impossible.
 */
import type { Json } from '../../base/json.ts';
import { JsonMap } from '../histories/json-map.ts';
import type { Effects, ModelCall } from './model.ts';

/** Starts from a state, and collects the calls that may follow in any order. */
export interface Supply {
  /** True if adding a call twice allows no more than adding it once. */
  readonly ignoresRepeats?: true;
  add(call: ModelCall): void;
  /**
   * False if no subset of the added calls, in any order, allows this call's result. True proves
   * nothing.
   */
  allows(call: ModelCall): boolean;
}

/** A call on a cell, which is an object that holds one value. */
export interface CellCall {
  /** The value that the cell must hold for the call to have its result. */
  readonly needs?: Json;
  /** The value that the cell holds afterwards, if the call changes it. */
  readonly brings?: Json;
  /** The value that the cell must hold for the call to change it. The default is `needs`. */
  readonly from?: Json;
  /**
   * Values besides `needs` that the call distinguishes. `all` means that it distinguishes any two.
   */
  readonly asks?: readonly Json[] | 'all';
}

export type CellCallMapper = (call: ModelCall) => CellCall;

/** Supply for a cell: a value must be the initial one or be written by some call. */
export function createCellSupply(toCellCall: CellCallMapper, state: Json): Supply {
  const values = new JsonMap<true>();
  /** Values that conditional writes would produce, keyed by the value that they require. */
  const waiting = new JsonMap<Json[]>();
  const reach = (first: Json): void => {
    const reached = [first];
    for (const value of reached) {
      if (values.get(value)) continue;
      values.set(value, true);
      for (const next of waiting.get(value) ?? []) reached.push(next);
      waiting.set(value, []);
    }
  };
  reach(state);
  return {
    ignoresRepeats: true,
    add(call) {
      const { brings, needs, from = needs } = toCellCall(call);
      if (brings === undefined) return;
      if (from === undefined || values.get(from)) return reach(brings);
      const others = waiting.get(from);
      if (others) others.push(brings);
      else waiting.set(from, [brings]);
    },
    allows(call) {
      const { needs } = toCellCall(call);
      return needs === undefined || values.get(needs) === true;
    },
  };
}

/** Merges all values that no call distinguishes. The first one encountered represents the rest. */
export function mergeCellStates(
  toCellCall: CellCallMapper,
  calls: readonly ModelCall[],
): ((state: Json) => Json) | null {
  const distinguished = new JsonMap<true>();
  for (const call of calls) {
    const { needs, asks = [] } = toCellCall(call);
    if (asks === 'all') return null;
    if (needs !== undefined) distinguished.set(needs, true);
    for (const value of asks) distinguished.set(value, true);
  }
  let other: { readonly state: Json } | null = null;
  return (state) => (distinguished.get(state) ? state : (other ??= { state }).state);
}

/** A result needs a write if the result needs its value, and nothing else brings that value. */
export function traceCellEffects<Call extends ModelCall>(
  toCellCall: CellCallMapper,
  state: Json,
  calls: readonly Call[],
): Effects<Call> {
  const sources = new JsonMap<number>();
  const needing = new JsonMap<Call>();
  const distinguished = new JsonMap<true>();
  // A rejection observes any value that replaced the expected one.
  let isAllObserved = false;
  sources.set(state, 1);
  for (const call of calls) {
    const { needs, brings, asks = [] } = toCellCall(call);
    if (brings !== undefined) sources.set(brings, (sources.get(brings) ?? 0) + 1);
    if (needs !== undefined && !needing.get(needs)) needing.set(needs, call);
    if (asks === 'all' || call.outcome === 'fail') isAllObserved = true;
    else for (const value of asks) distinguished.set(value, true);
  }
  return {
    isObservable(call) {
      const { brings } = toCellCall(call);
      if (isAllObserved || brings === undefined) return true;
      return needing.get(brings) !== undefined || distinguished.get(brings) === true;
    },
    findFirstNeeding(call) {
      const { brings } = toCellCall(call);
      return brings !== undefined && sources.get(brings) === 1 ? needing.get(brings) : undefined;
    },
  };
}
