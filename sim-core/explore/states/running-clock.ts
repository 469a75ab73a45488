/**
 * A running clock for the calm runs of `recovery/`. The model checker's clock is stopped,
 * so a lease never expires and all timestamps are equal. Here, a step that reads the clock gets the
 * run's time as one more decision, and its counterexample forces that time with `at`. All other
 * steps stay memoized, whenever they happen.
 */
import { varyMove } from './alternatives.ts';
import type { Move } from './moves.ts';
import type { Step } from './space.ts';

/**
 * Returns the move at this time, or the move itself if time makes no difference to it.
 * @param step the move's result
 */
export function toTimedMove(move: Move, step: Step, at: number): Move {
  if (!step.readsClock || at === (move.decisions?.at ?? 0)) return move;
  return varyMove(move, { ...move.decisions, at });
}
