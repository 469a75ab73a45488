/**
 * Step removal, for safety violations. An omitted step is merely late, so any subset of the steps
 * that still violates the claim is a valid counterexample.
 *
 *     truncate after the witness
 *     remove       all of one node, all of one kind, halves, quarters ... single steps, pairs
 *     drop         explicit times and delivery outcomes
 *     repeat until nothing more can be removed, then group each node's steps
 *
 * The remaining steps are matched by kind, as in DEMi (Scott et al., NSDI 2016).
 */
import { proposeRemovals } from '../../base/delta-debugging.ts';
import { getActionKind } from '../../kernel/follow-steps.ts';
import { isCommandStep } from '../../lesson/live.ts';
import { isStart } from '../../spec/steps.ts';
import type { Step } from '../../kernel/schedule/interventions.ts';
import { countNodeSwitches, getStepNode } from './readability.ts';
import type { Failure, TracedStep, Trials } from './trials.ts';

/** The number of pairs is quadratic, so pairs are tried only in runs of at most this many steps. */
const MAX_STEPS_FOR_PAIRS = 24;

export class StepShrinker {
  /**
   * Safe variants in which the best steps do not violate the claim. A shorter candidate must not
   * violate it in these variants either.
   */
  spared: readonly string[];

  /** @param best the shortest failure so far */
  constructor(
    private readonly trials: Trials,
    public best: Failure,
  ) {
    this.spared = trials.findPassingVariants(best);
  }

  *shrink(): Generator<void> {
    yield* this.truncate();
    yield* this.attempt(this.pieces.map(withoutTime));
    for (let before = Infinity; this.pieces.length < before;) {
      before = this.pieces.length;
      yield* this.removeGroups(getStepNode);
      yield* this.removeGroups(getStepKind);
      yield* this.removeRanges();
      yield* this.simplify();
    }
  }

  /** Runs the expensive passes, which are worthwhile only for the best of several seeds. */
  *polish(): Generator<void> {
    while (this.pieces.length <= MAX_STEPS_FOR_PAIRS && (yield* this.removePair())) {
      yield* this.shrink();
    }
    while (yield* this.groupByNode());
  }

  private get pieces(): readonly TracedStep[] {
    return this.best.pieces;
  }

  /**
   * If these steps fail in the same way as the best steps, keeps them as the new best and returns
   * true.
   */
  private *attempt(pieces: readonly TracedStep[]): Generator<void, boolean> {
    // A node starts and makes its choices even without a step, so the step must stay, in its place.
    const movesStart = this.pieces.some(
      (piece, index) => isChoosingStart(piece) && !pieces.slice(0, index + 1).includes(piece),
    );
    const followed = movesStart ? null : this.trials.follow(this.best.spec, pieces);
    const failure =
      followed && countOvertakes(followed) <= countOvertakes(this.best) ? followed : null;
    const spared = failure ? this.trials.findPassingVariants(failure) : [];
    const isSameFailure =
      failure !== null &&
      this.spared.every((one) => spared.includes(one)) &&
      this.trials.keepsRace(failure);
    if (isSameFailure) {
      this.best = failure;
      this.spared = spared;
    }
    yield;
    return isSameFailure;
  }

  private *truncate(): Generator<void> {
    const { verdict, taken } = this.best;
    const last = Math.max(...verdict.witness);
    const needed = taken.filter(({ event }) => event <= last).length;
    if (needed < taken.length) yield* this.attempt(this.pieces.slice(0, needed));
  }

  private *removeGroups(getGroup: (step: Step) => string): Generator<void> {
    for (const group of new Set(this.pieces.map(({ step }) => getGroup(step)).reverse())) {
      const rest = this.pieces.filter(({ step }) => getGroup(step) !== group);
      if (rest.length + 1 < this.pieces.length) yield* this.attempt(rest);
    }
  }

  private *removeRanges(): Generator<void> {
    const largest = this.pieces.length >> 1;
    for (const range of proposeRemovals(() => this.pieces.length, { largest })) {
      if (yield* this.attempt(this.pieces.toSpliced(...range))) yield* this.truncate();
    }
  }

  /**
   * Tries to remove two steps at once. Some steps can only be removed together, such as a crash and
   * its restart, or a timeout and its recovery.
   */
  private *removePair(): Generator<void, boolean> {
    for (let second = this.pieces.length - 1; second > 0; second--) {
      for (let first = second - 1; first >= 0; first--) {
        if (yield* this.attempt(this.pieces.toSpliced(second, 1).toSpliced(first, 1))) return true;
      }
    }
    return false;
  }

  private *simplify(): Generator<void> {
    if (this.pieces.some(({ step }) => 'at' in step))
      yield* this.attempt(this.pieces.map(withoutTime));
    for (const simplifyStep of [withoutTime, withoutOutcome]) {
      for (let index = 0; index < this.pieces.length; index++) {
        const piece = this.pieces[index];
        if (!piece || simplifyStep(piece) === piece) continue;
        yield* this.attempt(this.pieces.with(index, simplifyStep(piece)));
      }
    }
  }

  /**
   * Moves one step so that the run switches between nodes less often. Returns false if no move
   * helps.
   */
  private *groupByNode(): Generator<void, boolean> {
    const { pieces } = this;
    const changes = countNodeSwitches(pieces);
    for (const [from, piece] of pieces.entries()) {
      const others = pieces.toSpliced(from, 1);
      for (const to of findAdjacentPositions(others, from, getStepNode(piece.step))) {
        const moved = others.toSpliced(to, 0, piece);
        if (countNodeSwitches(moved) < changes && (yield* this.attempt(moved))) return true;
      }
    }
    return false;
  }
}

/** Returns the positions just after the node's previous step and just before its next step. */
function findAdjacentPositions(
  pieces: readonly TracedStep[],
  index: number,
  node: string,
): number[] {
  const before = pieces.findLastIndex(({ step }, at) => at < index && getStepNode(step) === node);
  const after = pieces.findIndex(({ step }, at) => at >= index && getStepNode(step) === node);
  return [...(before < 0 ? [] : [before + 1]), ...(after < 0 ? [] : [after])];
}

/** A link may fire a timer out of its order, but shrinking adds no such step. */
function countOvertakes({ taken }: Failure): number {
  return taken.filter(({ overtakes }) => overtakes).length;
}

function getStepKind(step: Step): string {
  if (isCommandStep(step)) return 'command';
  return 'fault' in step ? 'fault' : getActionKind(step.take);
}

function withoutTime(piece: TracedStep): TracedStep {
  const { at, ...step } = piece.step;
  return at === undefined ? piece : { ...piece, step };
}

function withoutOutcome(piece: TracedStep): TracedStep {
  if (!('fate' in piece.step)) return piece;
  const { fate: _, ...step } = piece.step;
  return { ...piece, step };
}

function isChoosingStart({ step }: TracedStep): boolean {
  return isStart(step) && step.choices !== undefined && step.crashAt === undefined;
}
