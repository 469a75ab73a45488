/** Search strategies. Each one extends and cuts back a path until its search is over. */
import type { SearchPlan } from '../../reports/swarm.ts';
import type { MoveOrder } from './move-order.ts';
import type { PathMove, SearchPath } from './path.ts';

/** A search, as its strategy sees it. */
export interface Traversal {
  readonly path: SearchPath;
  readonly order: MoveOrder;
  readonly depth: number;
  isOver(): boolean;
  /** Returns to the initial state, and forgets the visited states. */
  restart(): void;
  /** Extends the path and checks the claims. A rejected move leaves the path as it is. */
  take(move: PathMove): 'new' | 'visited' | 'rejected';
}

export const STRATEGIES: Readonly<Record<SearchPlan['strategy'], (search: Traversal) => void>> = {
  'depth-first': searchDepthFirst,
  'random walks': takeRandomWalks,
};

/** All walks share their first steps, so those say nothing about the size of the space. */
const SHALLOW_STEPS = 12;

/** Walks are productive while this many new states make up for each revisited one. */
const NEW_STATES_PER_REVISIT = 16;
const TOLERATED_REVISITS = 3;

/** Walks that revisit deep states would also repeat other searches, so the search then ends. */
function takeRandomWalks(search: Traversal): void {
  let credit = TOLERATED_REVISITS * NEW_STATES_PER_REVISIT;
  while (credit > 0 && !search.isOver()) {
    const { fresh, revisits } = takeWalk(search);
    credit += fresh - SHALLOW_STEPS - 1 - NEW_STATES_PER_REVISIT * revisits;
  }
}

/** Takes one walk from the initial state. Counts its new states, and the deep ones it revisits. */
function takeWalk(search: Traversal): { readonly fresh: number; readonly revisits: number } {
  const { path, order, depth } = search;
  let fresh = 0;
  let revisits = 0;
  let moves = path.listMoves();
  while (moves.length > 0 && path.moves.length < depth && !search.isOver()) {
    const move = order.takeFrom(moves);
    const result = move ? search.take(move) : 'rejected';
    if (result === 'rejected') continue;
    if (result === 'new') fresh++;
    else if (path.moves.length > SHALLOW_STEPS) revisits++;
    moves = path.listMoves();
  }
  path.truncate(0);
  order.changeWeights();
  return { fresh, revisits };
}

/**
 * A depth-first search spends its steps near its depth bound. Runs converge towards their end. If
 * a walk ends early, the first bound is therefore in its middle part, where runs differ most.
 */
function searchDepthFirst(search: Traversal): void {
  const { order, depth } = search;
  const length = takeWalk(search).fresh;
  const percent = 50 + order.below(20);
  if (length < depth) searchToDepth(search, Math.ceil((length * percent) / 100));
  searchToDepth(search, depth);
}

function searchToDepth(search: Traversal, depth: number): void {
  if (search.isOver()) return;
  const { path, order } = search;
  search.restart();
  const untried = [path.listMoves()];
  while (untried.length > 0 && !search.isOver()) {
    path.truncate(untried.length - 1);
    const move = order.takeFrom(untried.at(-1) ?? []);
    if (!move) untried.pop();
    else if (search.take(move) === 'new') {
      untried.push(untried.length < depth ? path.listMoves() : []);
    }
  }
}
