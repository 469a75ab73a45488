/**
 * The continuation of a state without faults. It takes memoized steps, but in the order of a
 * healthy timed run: repairs come first, then messages, and then the timer that is due next. A
 * timeout that a heartbeat keeps restarting therefore never fires, and cannot hide a stuck node.
 *
 * Budgets and constraints only keep a search finite, so they do not apply. The random draws depend
 * only on the first state, so the same run can be taken again.
 */
import { getItem } from '../../base/checked.ts';
import { getShape } from '../../run/lasso/counters.ts';
import { Dice } from '../states/dice.ts';
import { PRIORITY, type Move } from '../states/moves.ts';
import { copyRow, newRow, type Row } from '../states/rows.ts';
import { toTimedMove } from '../states/running-clock.ts';
import { createMoveList, getPosition, type StateSpace, type Step } from '../states/space.ts';

/** The length of a calm run. */
export const MAX_CALM_STEPS = 300;

/** In an impatient run, a timer that has waited for this many steps overtakes the others. */
export const PATIENCE = 100;

interface Deadline {
  readonly due: number;
  /** The number of steps before the timer was set. */
  readonly since: number;
}

/** A state, and the time at which a run has reached it. */
export interface Origin {
  readonly row: Row;
}

export interface CalmStyle {
  /** Other values give other runs. */
  readonly attempt?: number;
  /** True to draw nothing and take options in turn, so that the run's loops are short. */
  readonly isRegular?: boolean;
  /** True to fire long timers early. No timed run may be like this, so it proves no recovery. */
  readonly isImpatient?: boolean;
}

export interface CalmStep {
  readonly move: Move;
  readonly position: number;
  readonly step: Step;
}

export class CalmRun {
  row: Row = newRow();
  /** The steps of the current run. */
  length = 0;
  /** The moves that were possible before the last step. */
  readonly enabled = createMoveList();
  private next: Row = newRow();
  private dice = new Dice(0, 0);
  private now = 0;
  private patience = Infinity;
  /** The number of steps before the last timer fired. */
  private firedAt = 0;
  /** By the text of each timer's move. */
  private deadlines = new Map<string, Deadline>();
  /** In a regular run: how often each choice has been made. Otherwise null. */
  private turns: Map<string, number> | null = null;

  constructor(readonly space: StateSpace) {}

  start({ row: from }: Origin, style: CalmStyle = {}): void {
    copyRow(from, this.row);
    this.space.forgetSpending(this.row);
    let hash = style.attempt ?? 0;
    for (let i = 0; i < from.length; i++) {
      hash = (Math.imul(hash, 31) + (this.space.values.low[from.values[i] ?? 0] ?? 0)) | 0;
    }
    this.dice.restart(hash);
    this.now = 0;
    this.length = 0;
    this.firedAt = 0;
    this.turns = style.isRegular ? new Map() : null;
    this.patience = style.isImpatient ? PATIENCE : Infinity;
    this.deadlines.clear();
  }

  /** The state before the last step. */
  get previous(): Row {
    return this.next;
  }

  /** Returns null if the run is at rest, or if its next state would be too large. */
  advance(): CalmStep | null {
    const { space, row, next, enabled } = this;
    space.listCalmMoves(row, enabled);
    if (enabled.count === 0) return null;
    const index = this.pick();
    const position = getPosition(enabled, index);
    const move = this.decide(getItem(enabled.moves, index), position);
    const step = space.takeCalmly(row, move, position, next);
    if (next.length < 0) return null;
    for (const timer of step.timers) this.deadlines.delete(timer);
    this.row = next;
    this.next = row;
    this.length++;
    return { move, position, step };
  }

  get isAtRest(): boolean {
    return this.enabled.count === 0;
  }

  private pick(): number {
    const { enabled } = this;
    let timer = -1;
    let due = Infinity;
    let isOverdue = false;
    let other = -1;
    let candidates = 0;
    for (let i = 0; i < enabled.count; i++) {
      const move = getItem(enabled.moves, i);
      if (move.priority === PRIORITY.eager || 'fault' in move.does) return i;
      const deadline = this.findDeadline(move);
      if (!deadline) other = this.draw(++candidates) === 0 ? i : other;
      if (!deadline) continue;
      const hasWaited = this.length - deadline.since >= this.patience;
      const isFirst: boolean = hasWaited === isOverdue ? deadline.due < due : hasWaited;
      if (isFirst) {
        timer = i;
        due = deadline.due;
        isOverdue = hasWaited;
      }
    }
    // Messages that circulate forever do not hold up the timers of an impatient run.
    const isStarved = timer >= 0 && this.length - this.firedAt >= this.patience / 2;
    if (other >= 0 && !isStarved) return other;
    this.now = Math.max(this.now, due);
    this.firedAt = this.length;
    this.deadlines.delete(getItem(enabled.moves, timer).text);
    return timer;
  }

  /** Returns null for a move that is no timer. */
  private findDeadline({ text, duration }: Move): Deadline | null {
    if (!duration) return null;
    const known = this.deadlines.get(text);
    if (known) return known;
    const length = duration.low + this.draw(duration.high - duration.low + 1);
    const deadline = { due: this.now + length, since: this.length };
    this.deadlines.set(text, deadline);
    return deadline;
  }

  /** Every option of a choice has a good chance, however rare it is in a timed run. */
  private decide(move: Move, position: number): Move {
    const step = this.space.findStep(this.row, move, position);
    const timed = toTimedMove(move, step, this.now);
    if (timed !== move) return this.decide(timed, position);
    if (!step.decided) return move;
    const others = step.decided.alternatives.filter((one) => one.decisions?.crashAt === undefined);
    const chosen = others[this.takeTurn(move, others.length + 1)];
    return chosen ? this.decide(chosen, position) : move;
  }

  private takeTurn({ text, decisions }: Move, count: number): number {
    if (!this.turns) return this.draw(count);
    const key = `${getShape(text)} ${decisions?.choices ?? ''}`;
    const turn = this.turns.get(key) ?? 0;
    this.turns.set(key, turn + 1);
    return turn % count;
  }

  private draw(count: number): number {
    return this.turns ? count - 1 : this.dice.below(count);
  }
}
