/** A run through the state space that only grows, and that can continue from a checkpoint. */
import type { Move } from '../states/moves.ts';
import { newRow, type Row } from '../states/rows.ts';
import { createMoveList, type MoveList, type StateSpace, type Step } from '../states/space.ts';

/** The last step of a run. Runs share their common steps. */
export interface Trail {
  readonly before: Trail | null;
  readonly move: Move;
  readonly position: number;
}

/** A state, and a run that leads to it. */
export interface Checkpoint {
  readonly row: readonly number[];
  readonly trail: Trail | null;
  readonly depth: number;
  /** Index of the node whose state changed last, or -1. */
  readonly changedNode: number;
}

export class Walk {
  row: Row = newRow();
  /** The state before the last step. */
  previous: Row = newRow();
  depth = 0;
  changedNode = -1;
  /** The steps of all runs so far, including rejected ones, and the length of the longest run. */
  steps = 0;
  maxDepth = 0;
  readonly start: Checkpoint;
  private trail: Trail | null = null;
  private readonly enabled = createMoveList();

  constructor(readonly space: StateSpace) {
    space.first(this.row);
    this.start = this.save();
  }

  save(): Checkpoint {
    const { row, trail, depth, changedNode } = this;
    const values: number[] = [];
    for (let i = 0; i < row.length; i++) values.push(row.values[i] ?? 0);
    return { row: values, trail, depth, changedNode };
  }

  restore({ row, trail, depth, changedNode }: Checkpoint): void {
    for (let i = 0; i < row.length; i++) this.row.values[i] = row[i] ?? 0;
    this.row.length = row.length;
    this.trail = trail;
    this.depth = depth;
    this.changedNode = changedNode;
  }

  get isAtRest(): boolean {
    return this.space.isAtRest(this.row, this.enabled);
  }

  /** Lists the enabled moves without their alternatives. The next call reuses the list. */
  listMoves(): MoveList {
    this.space.listMoves(this.row, this.enabled);
    return this.enabled;
  }

  /** Returns null if a state constraint rejects the move, or if its state is too large. */
  take(move: Move, position: number): Step | null {
    const { row, previous: next } = this;
    const step = this.space.take(row, move, position, next);
    this.steps++;
    if (step.isTakenBack || next.length < 0) return null;
    if (move.node >= 0 && row.values[move.node] !== next.values[move.node]) {
      this.changedNode = move.node;
    }
    this.previous = row;
    this.row = next;
    this.trail = { before: this.trail, move, position };
    this.maxDepth = Math.max(this.maxDepth, ++this.depth);
    return step;
  }

  listSteps(): Trail[] {
    const steps: Trail[] = [];
    for (let step = this.trail; step; step = step.before) steps.push(step);
    return steps.reverse();
  }
}
