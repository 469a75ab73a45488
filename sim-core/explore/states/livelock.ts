/**
 * Detection of cycles of states. A claim about the end of a run says nothing about a run that never
 * ends, so a search must not report that it holds if a cycle keeps it false. Fairness is ignored:
 * the cycle may exist only because a message is never delivered.
 */
import { newRow, type Row, type StateSet } from './rows.ts';
import { createMoveList, type StateSpace } from './space.ts';
import type { Symmetry } from './symmetry.ts';

export interface StateGraph {
  readonly space: StateSpace;
  readonly rows: StateSet;
  readonly symmetry: Symmetry | null;
}

/**
 * True if a cycle has only states that pass `isOnCycle`. This is a depth-first search.
 * @param roots states that include at least one of each cycle
 */
export function hasCycle(
  { space, rows, symmetry }: StateGraph,
  roots: Iterable<number>,
  isOnCycle: (row: Row) => boolean,
): boolean {
  const [row, next, key, moves] = [newRow(), newRow(), newRow(), createMoveList()];
  const listSuccessors = (state: number): number[] => {
    rows.read(state, row);
    if (!isOnCycle(row)) return [];
    space.listAllMoves(row, moves);
    return moves.moves.slice(0, moves.count).map((move, i) => {
      space.take(row, move, moves.positions[i] ?? 0, next);
      symmetry?.canonicalize(next, key);
      return rows.find(symmetry ? key : next);
    });
  };
  const isOnPath = new Map<number, boolean>();
  const path = [{ state: -1, successors: [...roots] }];
  for (let top = path.at(-1); top !== undefined; top = path.at(-1)) {
    const state = top.successors.pop();
    if (state === undefined) {
      isOnPath.set(top.state, false);
      path.pop();
    } else if (isOnPath.get(state)) return true;
    else if (state >= 0 && !isOnPath.has(state)) {
      isOnPath.set(state, true);
      path.push({ state, successors: listSuccessors(state) });
    }
  }
  return false;
}
