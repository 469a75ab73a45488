/**
 * Detection of cycles of states. A claim about the end of a run says nothing about a run that never
 * ends, so a search must not report that it holds if it is false on a cycle. Fairness is
 * ignored: the cycle may exist only because a message is never delivered.
 */
import { newRow, type Row, type StateSet } from './rows.ts';
import { createMoveList, getPosition, type StateSpace } from './space.ts';
import type { Symmetry } from './symmetry.ts';

export interface StateGraph {
  readonly space: StateSpace;
  readonly rows: StateSet;
  readonly symmetry: Symmetry | null;
  /** Returns the row by which a state is compared. The next call reuses it. */
  toKey(row: Row): Row;
}

/**
 * True if a cycle has a state that passes `isWanted`. This depth-first search merges strongly
 * connected components as it finds them (Couvreur, "On-the-fly verification of linear temporal
 * logic", 1999).
 * @param roots states that include at least one of each cycle
 */
export function hasCycle(
  { space, rows, toKey }: StateGraph,
  roots: Iterable<number>,
  isWanted: (row: Row) => boolean,
): boolean {
  const row = newRow();
  const next = newRow();
  const moves = createMoveList();
  const listSuccessors = (): number[] => {
    space.listAllMoves(row, moves);
    return moves.moves.slice(0, moves.count).map((move, i) => {
      if (space.take(row, move, getPosition(moves, i), next).isTakenBack) return -1;
      return rows.find(toKey(next));
    });
  };
  /** The states of unfinished components. */
  const open: number[] = [];
  /** Each visited state's index in `open`, or `FINISHED`. */
  const indexes = new Map<number, number>();
  const components: { readonly first: number; readonly hasWanted: boolean }[] = [];
  const path = [{ index: -1, successors: [...roots] }];
  for (let top = path.at(-1); top !== undefined; top = path.at(-1)) {
    const state = top.successors.pop();
    if (state === undefined) {
      path.pop();
      if (components.at(-1)?.first !== top.index) continue;
      components.pop();
      for (const one of open.splice(top.index)) indexes.set(one, FINISHED);
      continue;
    }
    const known = state < 0 ? FINISHED : indexes.get(state);
    if (known === undefined) {
      const index = open.push(state) - 1;
      indexes.set(state, index);
      rows.read(state, row);
      components.push({ first: index, hasWanted: isWanted(row) });
      path.push({ index, successors: listSuccessors() });
    } else if (known !== FINISHED) {
      const oldest = components.findLastIndex(({ first }) => first <= known);
      if (components.slice(oldest).some(({ hasWanted }) => hasWanted)) return true;
      components.length = oldest + 1;
    }
  }
  return false;
}

const FINISHED = -1;

/**
 * Lists the states in which a run loops, or is stopped by a budget or a constraint. The row is
 * reused.
 * @param cycles must include a state of each cycle
 */
export function* listEnds(
  { space, rows }: StateGraph,
  cycles: ReadonlySet<number>,
  includesRest = false,
): Generator<readonly [state: number, row: Row]> {
  const row = newRow();
  const scratch = createMoveList();
  for (let n = 0, state = 0; n < rows.count; n++) {
    if (n > 0) state = rows.after(state);
    rows.read(state, row);
    const isEnd =
      cycles.has(state) ||
      space.isCutOff(row, scratch) ||
      (includesRest && space.isAtRest(row, scratch)) ||
      space.constraints?.stopsRun(row, scratch);
    if (isEnd) yield [state, row];
  }
}
