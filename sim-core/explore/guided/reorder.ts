/**
 * Other orders of a run that reads a stopped clock. Steps on different nodes then commute, so the
 * search keeps only one of their orders. In time, the order decides which timestamp is the later
 * one, and only one order may violate the claim.
 */
import type { PathMove, SearchPath } from '../swarm/path.ts';

/** Yields the run with each step in turn as late as possible. Each node keeps its own order. */
export function* listReorderings(
  path: SearchPath,
  moves: readonly PathMove[],
): Generator<readonly PathMove[]> {
  for (const late of moves.keys()) {
    const order = postpone(path, moves, late);
    if (order?.some((index, place) => index !== place)) yield [...path.moves];
  }
}

/** Makes the path take the moves. Returns their indices, or null if one is not possible. */
function postpone(path: SearchPath, moves: readonly PathMove[], late: number): number[] | null {
  const order: number[] = [];
  let left = [...moves.entries()];
  path.truncate(0);
  while (left.length > 0) {
    const enabled = path.listMoves();
    const ready = left.flatMap(([index, { move, traits }], place) => {
      const isNext = left.findIndex(([, other]) => other.move.node === move.node) === place;
      const found = isNext && enabled.find((one) => one.traits.identity === traits.identity);
      return found ? { index, found } : [];
    });
    const next = ready.find(({ index }) => index !== late) ?? ready[0];
    if (!next || !path.push(next.found)) return null;
    order.push(next.index);
    left = left.filter(([index]) => index !== next.index);
  }
  return order;
}
