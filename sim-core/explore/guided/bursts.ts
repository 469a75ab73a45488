/**
 * Bursts: the large steps of a guided search. A burst takes one trigger, such as a timeout, a crash
 * or an old message. It then delivers the messages that follow from it, but only to a random set of
 * nodes, and may stop early. All other messages stay in flight. One burst can thus elect a leader
 * behind a partition, which takes a random walk many lucky steps.
 */
import { getItem } from '../../base/checked.ts';
import { canonical } from '../../base/json.ts';
import { PRIORITY, type Move } from '../states/moves.ts';
import { getValue } from '../states/rows.ts';
import { createMoveList, getPosition, type MoveList, type Step } from '../states/space.ts';
import { hash64, ValueMap } from '../states/values.ts';
import type { Dice } from '../states/dice.ts';
import type { Triggers } from './triggers.ts';
import type { Walk } from './walk.ts';

/** Before each step, a burst stops with a probability of one in one of these numbers. */
export type Patience = readonly number[];

const UNTIL_THE_END = 1000;

/** A crash in the middle of a step is this much less likely than another alternative. */
const CRASH_RARITY = 32;

export class Bursts {
  /** The messages that this burst has sent or taken up, and not yet delivered. */
  private readonly fresh: number[] = [];
  /** By index: true if the node receives messages in this burst. */
  private readonly isInside: boolean[] = [];
  /** By message: a hash of all but its receiver. */
  private readonly broadcasts = new ValueMap<number>();
  private readonly alternatives = createMoveList();

  constructor(
    private readonly walk: Walk,
    private readonly dice: Dice,
    private readonly triggers: Triggers,
    /** Checks the new state. Returns false if the run must end. */
    private readonly onStep: () => boolean,
  ) {}

  /** Takes the starts that have choices. Returns false if a constraint rejects one. */
  startNodes(): boolean {
    for (let list = this.walk.listMoves(); list.count > 0; list = this.walk.listMoves()) {
      const move = getItem(list.moves, 0);
      const position = getPosition(list, 0);
      if (move.priority !== PRIORITY.eager) break;
      if (!this.walk.take(this.decide(move, position), position)) return false;
    }
    return true;
  }

  /**
   * Returns false if the run cannot go on.
   * @param messageType the preferred type of a trigger, or null
   */
  takeBurst(patiences: Patience, messageType: string | null): boolean {
    const { walk, dice, isInside } = this;
    const list = walk.listMoves();
    const index = this.triggers.pick(list, messageType);
    if (index < 0) return false;
    const trigger = getItem(list.moves, index);
    const position = getPosition(list, index);
    const isCrash = 'fault' in trigger.does && trigger.does.fault.type === 'crash';
    // A node that has recovered fully looks as if nothing had happened, which hides what it lost.
    const isWhole = isCrash && dice.isOneIn(2);
    const patience = isWhole ? UNTIL_THE_END : dice.pick(patiences);
    for (let node = 0; node < walk.space.surroundings; node++) {
      isInside[node] = isWhole || node === trigger.node || !dice.isOneIn(3);
    }
    this.fresh.length = 0;
    if (position >= walk.space.messages && dice.isOneIn(2)) this.addBroadcast(position);
    if (!this.take(trigger, position)) return false;
    if (isCrash && !dice.isOneIn(4) && !this.restart(trigger.node)) return false;
    while (!dice.isOneIn(patience)) {
      const next = walk.listMoves();
      const chosen = this.pickSequel(next);
      if (chosen < 0) break;
      if (!this.take(getItem(next.moves, chosen), getPosition(next, chosen))) return false;
    }
    return true;
  }

  /** Continues without faults, with timers last, because some claims judge only a finished run. */
  finishRun(): void {
    const { walk, dice, triggers } = this;
    for (let list = walk.listMoves(); ; list = walk.listMoves()) {
      const urgent: number[] = [];
      const timers: number[] = [];
      for (let i = 0; i < list.count; i++) {
        const kind = triggers.getKind(getItem(list.moves, i), getPosition(list, i));
        if (kind !== null && kind !== 'fault') (kind === 'timer' ? timers : urgent).push(i);
      }
      if (urgent.length + timers.length === 0) return;
      const chosen = dice.pick(urgent.length > 0 ? urgent : timers);
      if (!this.take(getItem(list.moves, chosen), getPosition(list, chosen))) return;
    }
  }

  /** Adds the other messages of the trigger's broadcast, because a quorum needs several. */
  private addBroadcast(trigger: number): void {
    const { row, space } = this.walk;
    const broadcast = this.hashBroadcast(getValue(row, trigger));
    for (let position = space.messages; position < row.length; position++) {
      const message = getValue(row, position);
      if (this.hashBroadcast(message) === broadcast) this.fresh.push(message);
    }
  }

  private hashBroadcast(message: number): number {
    const { broadcasts, walk } = this;
    if (!broadcasts.has(message)) {
      const { from, view } = walk.space.stage.messages.get(message);
      broadcasts.set(message, hash64(canonical([from, view.type, view.payload]))[0]);
    }
    return broadcasts.get(message);
  }

  private restart(node: number): boolean {
    const list = this.walk.listMoves();
    for (let i = 0; i < list.count; i++) {
      const move = getItem(list.moves, i);
      const position = getPosition(list, i);
      if (move.node === node && this.triggers.getKind(move, position) === 'restart') {
        return this.take(move, position);
      }
    }
    return true;
  }

  /** Returns the index of a move that continues the burst, or -1. */
  private pickSequel(list: MoveList): number {
    const { walk, fresh, isInside } = this;
    let chosen = -1;
    let candidates = 0;
    for (let i = 0; i < list.count; i++) {
      const move = getItem(list.moves, i);
      const position = getPosition(list, i);
      if (move.priority === PRIORITY.fault || (move.node >= 0 && !isInside[move.node])) continue;
      // On an ordered link, the older messages must arrive first.
      const isSequel =
        position >= walk.space.messages
          ? walk.space.isOrdered || fresh.includes(getValue(walk.row, position))
          : this.triggers.getKind(move, position) === 'work';
      if (isSequel && this.dice.isOneIn(++candidates)) chosen = i;
    }
    return chosen;
  }

  private take(plain: Move, position: number): boolean {
    const { walk, fresh } = this;
    const delivered = fresh.indexOf(getValue(walk.row, position));
    if (delivered >= 0) fresh[delivered] = -1;
    const step = walk.take(this.decide(plain, position), position);
    if (!step) return false;
    for (const message of this.listSent(step)) fresh.push(message);
    return this.onStep();
  }

  private listSent(step: Step): readonly number[] {
    if (step.isLocal) return step.sent;
    const { previous, space } = this.walk;
    const before = previous.values.subarray(space.messages, previous.length);
    return space.isOrdered ? [] : step.messages.filter((message) => !before.includes(message));
  }

  /** Draws a move's choices, and rarely a crash inside its step. */
  private decide(move: Move, position: number): Move {
    const { walk, dice, alternatives } = this;
    const step = walk.space.findStep(walk.row, move, position);
    if (!step.decided) return move;
    const crashes = this.triggers.hasFaults && dice.isOneIn(CRASH_RARITY);
    alternatives.count = 0;
    walk.space.addAlternatives(walk.row, step, position, alternatives);
    let chosen = move;
    let candidates = 1;
    for (let i = 0; i < alternatives.count; i++) {
      const other = getItem(alternatives.moves, i);
      const isCandidate = crashes || other.decisions?.crashAt === undefined;
      if (isCandidate && dice.isOneIn(++candidates)) chosen = other;
    }
    // Each alternative may reveal further choices.
    return chosen === move ? move : this.decide(chosen, position);
  }
}
