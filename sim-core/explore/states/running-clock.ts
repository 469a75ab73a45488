/**
 * A running clock for the searches that follow single runs. The model checker's clock is stopped,
 * so a lease never expires and all timestamps are equal. Here, a step that reads the clock gets the
 * run's time as one more decision, and its counterexample forces that time with `at`. All other
 * steps stay memoized, whenever they happen.
 */
import type { MinimalModel } from '../../lesson/scenario.ts';
import { varyMove } from './alternatives.ts';
import { PRIORITY, type Move } from './moves.ts';
import type { Step } from './space.ts';

/**
 * Returns the move at this time, or the move itself if time makes no difference to it.
 * @param step the move's result
 */
export function toTimedMove(move: Move, step: Step, at: number): Move {
  if (!step.readsClock || at === (move.decisions?.at ?? 0)) return move;
  return varyMove(move, { ...move.decisions, at });
}

/** Gives the time that a move takes. */
export type Pace = (move: Move) => number;

export const STOPPED_CLOCK: Pace = () => 0;

/** Each move takes its longest time, so that a timed run is never later than a step's `at`. */
export function createPace({ live }: MinimalModel): Pace {
  return (move) => {
    if (move.priority === PRIORITY.eager) return 0;
    return (move.plain ?? move).duration?.high ?? live?.pace ?? 0;
  };
}
