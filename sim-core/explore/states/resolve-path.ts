/** Paths to the states of a search, which stores only each state's parent and its move's index. */
import { assert } from '../../base/assert.ts';
import { memoizeStepper } from '../../kernel/parts/memoized-stepper.ts';
import { standardStepper } from '../../kernel/parts/stepper.ts';
import type { MinimalModel } from '../../lesson/scenario.ts';
import type { PathResolver } from './findings.ts';
import type { Move } from './moves.ts';
import { replayPath } from './replay-path.ts';
import { newRow, type Row, type StateSet } from './rows.ts';
import { createMoveList, getPosition, type StateSpace } from './space.ts';

export function createPathResolver(
  config: MinimalModel,
  space: StateSpace,
  rows: StateSet,
  seed: number,
): PathResolver {
  const stepper = memoizeStepper(standardStepper());
  return {
    depthOf: (state) => rows.movesTo(state).length,
    violationAt(state, move) {
      const moves = [...rows.movesTo(state), ...(move === undefined ? [] : [move])];
      const { steps } = replayPath(config, resolvePath(space, moves), { seed, stepper });
      return { moves, steps };
    },
    outcomeAt(state, claim) {
      const path = resolvePath(space, rows.movesTo(state));
      const { verdicts } = replayPath(config, path, { seed, stepper, claims: [claim] });
      return verdicts()[0] ?? { outcome: 'unknown', premises: 0 };
    },
  };
}

/** @param chosen index of the move taken in each state, starting at the initial state */
export function resolvePath(space: StateSpace, chosen: readonly number[]): Move[] {
  const enabledMoves = createMoveList();
  let row: Row = newRow();
  let next: Row = newRow();
  space.first(row);
  return chosen.map((i) => {
    space.listAllMoves(row, enabledMoves);
    const move = enabledMoves.moves[i];
    assert(
      move !== undefined && i < enabledMoves.count,
      'a replayed state must have the same moves',
    );
    space.take(row, move, getPosition(enabledMoves, i), next);
    [row, next] = [next, row];
    return move;
  });
}
