/** Search strategies. Each one extends and cuts back a path until its search is over. */
import type { MoveOrder } from './move-order.ts';
import type { PathMove, SearchPath } from './path.ts';
import type { SearchPlan } from './report.ts';

/** A search, as its strategy sees it. */
export interface Traversal {
  readonly path: SearchPath;
  readonly order: MoveOrder;
  readonly depth: number;
  isOver(): boolean;
  /** True while most steps have led to new states. */
  isProductive(): boolean;
  forgetStates(): void;
  /** Extends the path and checks the claims. A rejected move leaves the path as it is. */
  take(move: PathMove): 'new' | 'visited' | 'rejected';
}

export const STRATEGIES: Readonly<Record<SearchPlan['strategy'], (search: Traversal) => void>> = {
  'depth-first': searchDepthFirst,
  'random walks': takeRandomWalks,
};

/**
 * A depth-first search with few steps would vary only the end of its first run. After this many
 * dead ends, it therefore backtracks to a random depth, for as long as that is productive.
 */
const DEAD_ENDS_PER_DIVE = 4;

function searchDepthFirst(search: Traversal): void {
  const { path, order, depth } = search;
  const untried = [path.listMoves()];
  let deadEnds = 0;
  while (untried.length > 0 && !search.isOver()) {
    path.truncate(untried.length - 1);
    const move = order.takeFrom(untried.at(-1) ?? []);
    if (move) {
      const isNew = search.take(move) === 'new';
      if (isNew) untried.push(untried.length < depth ? path.listMoves() : []);
    } else if (++deadEnds % DEAD_ENDS_PER_DIVE === 0 && search.isProductive()) {
      untried.length = 1 + order.below(untried.length);
      order.changeWeights();
    } else untried.pop();
  }
}

/** Walks that mostly revisit states would repeat other searches too, so the rest is depth-first. */
function takeRandomWalks(search: Traversal): void {
  const { path, order, depth } = search;
  while (search.isProductive() && !search.isOver()) {
    let moves = path.listMoves();
    if (moves.length === 0) return;
    while (moves.length > 0 && path.moves.length < depth && !search.isOver()) {
      const move = order.takeFrom(moves);
      if (move && search.take(move) !== 'rejected') moves = path.listMoves();
    }
    path.truncate(0);
    order.changeWeights();
  }
  search.forgetStates();
  searchDepthFirst(search);
}
