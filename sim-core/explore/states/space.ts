/**
 * State space of a configuration. A state is a row of numbers: one for each node, for the
 * environment (partitions, broken connections and the script), for the budgets spent, for the
 * claims' memory, and for each message in flight.
 *
 *     node, node ... | environment | budgets spent | the claims' memory | message, message ...
 *
 * Most steps change only one node. The real kernel takes such a step once (`stage.ts`), and the
 * result is memoized. After that, the step only writes numbers into a row and runs no state
 * machine. A step that involves several nodes is split into such steps (`split-steps.ts`).
 */
import { outOfRange } from '../../base/checked.ts';
import type { Claim } from '../../checkers/claims/claim.ts';
import type { Budgets } from '../../lesson/budgets.ts';
import { liftFaultLimits, type LimitsMet } from '../../lesson/derived-model.ts';
import type { MinimalModel } from '../../lesson/scenario.ts';
import type { Limits } from './limits.ts';
import { Accounts, FREE, USED_UP } from './accounts.ts';
import { Constraints } from './constraints.ts';
import { Memories } from './memories.ts';
import { Moves, PRIORITY, type LocalStep, type Move } from './moves.ts';
import { copyRow, getValue, type Row } from './rows.ts';
import { getStepKey, SplitSteps } from './split-steps.ts';
import { Stage, type Pieces } from './stage.ts';
import { Values } from './values.ts';

export interface SpaceOptions {
  readonly budgets: Budgets;
  readonly limits: Limits;
  /** Claims that do not depend on time. */
  readonly claims: readonly Claim[];
  readonly seed: number;
  /** True to have the kernel take every step whole. Tests compare the two searches. */
  readonly isReference?: boolean | undefined;
}

/** The enabled moves of a state, each with the row position of its piece. */
export interface MoveList {
  readonly moves: Move[];
  readonly positions: number[];
  count: number;
}

/** A step that may read or change any piece. It holds all pieces of the next state. */
export interface GlobalStep
  extends Pieces, Omit<LocalStep, 'isLocal' | 'node' | 'surroundings' | 'sent'> {
  readonly isLocal: false;
}

export type Step = LocalStep | GlobalStep;

export function createMoveList(): MoveList {
  return { moves: [], positions: [], count: 0 };
}

/** A checked read. Lists are reused, so the positions beyond the count are stale. */
export function getPosition({ positions, count }: MoveList, index: number): number {
  if (index >= count) outOfRange(index, count);
  return positions[index] ?? outOfRange(index, count);
}

export class StateSpace {
  readonly values = new Values();
  readonly stage: Stage;
  readonly memories: Memories;
  readonly accounts: Accounts;
  readonly constraints: Constraints | null;
  readonly isOrdered: boolean;
  /** Positions in a row. The nodes come before the environment, sorted by name. */
  readonly surroundings: number;
  readonly memory: number;
  readonly messages: number;
  /** Indexed by account: true if the account has held back a move. */
  private readonly usedUp: boolean[] = [];
  private readonly spentAt: number;
  private readonly keepsMessages: boolean;
  private readonly stateConstraint: NonNullable<MinimalModel['stateConstraint']>;
  private readonly hasDecisions: boolean;
  /** Moves from this priority on wait only for eager ones. */
  private readonly freePriority: number;
  /** Null in the reference search, which memoizes no step. */
  private readonly splitSteps: SplitSteps | null;

  constructor(config: MinimalModel, options: SpaceOptions) {
    const { budgets, limits, claims, seed, isReference = false } = options;
    const { values } = this;
    const derived = config.derived && liftFaultLimits(config.derived, budgets, config.budgets);
    this.accounts = new Accounts(values, budgets, derived?.crashLimits, config.downLimits);
    this.stage = new Stage(
      config,
      seed,
      values,
      new Moves(limits, budgets, this.accounts, derived),
    );
    this.memories = new Memories(claims, values);
    this.splitSteps = isReference ? null : new SplitSteps(config, this.stage, this.memories);
    this.isOrdered = config.network.links !== 'unordered';
    this.hasDecisions = config.nodes.some(({ parts }) => parts.some((part) => part.crashPoints));
    this.freePriority = limits.isTimed ? PRIORITY.whenIdle : PRIORITY.fault;
    this.keepsMessages = config.messages === 'kept';
    this.stateConstraint = config.stateConstraint ?? (() => false);
    this.surroundings = config.nodes.length;
    this.spentAt = this.surroundings + 1;
    this.memory = this.surroundings + 2;
    this.messages = this.surroundings + 3;
    this.constraints = config.constraints ? new Constraints(config.constraints, this) : null;
  }

  /** Approximate memory use of the pieces and the memoized steps. */
  get bytes(): number {
    const steps = this.splitSteps?.bytes ?? 0;
    return this.values.bytes + this.stage.bytes + this.memories.bytes + steps;
  }

  /** What the steps so far have left out. */
  get limitsMet(): Omit<LimitsMet, 'budgets'> {
    const usedUp = this.accounts.listBudgets().filter((_, account) => this.usedUp[account]);
    const { hasReadings, hasFullScript } = this.stage;
    return { usedUp, hasReadings, hasFullScript, ...this.constraints?.limitsMet };
  }

  /** Writes the state in which all nodes have started. */
  first(into: Row): void {
    into.values[this.spentAt] = this.accounts.nothing;
    const { stage, memories } = this;
    this.write(
      { ...stage.first, told: memories.internEvents(stage.first.events) },
      memories.first,
      into,
    );
    this.constraints?.checkFirst(into);
  }

  /** Lists the enabled moves of a state, in an order that depends only on the state. */
  listMoves(row: Row, into: MoveList): void {
    const topPriority = this.collectMoves(row, into);
    let count = 0;
    for (let i = 0; i < into.count; i++) {
      const move = into.moves[i];
      if (!move) break;
      const isDue =
        move.priority === topPriority ||
        (move.priority >= this.freePriority && topPriority !== PRIORITY.eager);
      if (!this.isWithinBudget(row, move)) {
        this.usedUp[move.account] = true;
        continue;
      }
      if (!isDue) continue;
      into.moves[count] = move;
      into.positions[count++] = into.positions[i] ?? 0;
      if (move.priority === PRIORITY.eager) break;
    }
    into.count = count;
  }

  /** Appends the alternatives that a step has revealed. They are moves of the same state. */
  addAlternatives(row: Row, { decided }: Step, position: number, into: MoveList): void {
    for (const move of decided?.alternatives ?? []) {
      if (!this.isWithinBudget(row, move)) {
        this.usedUp[move.account] = true;
        continue;
      }
      into.moves[into.count] = move;
      into.positions[into.count++] = position;
    }
  }

  /** Lists the enabled moves and their alternatives, in the order in which a search takes them. */
  listAllMoves(row: Row, into: MoveList): void {
    this.listMoves(row, into);
    for (let i = 0; this.hasDecisions && i < into.count; i++) {
      const move = into.moves[i];
      const position = into.positions[i] ?? 0;
      if (move) this.addAlternatives(row, this.findStep(row, move, position), position, into);
    }
  }

  /** Lists the moves that are not faults, whatever their priorities and the timers' budgets. */
  listCalmMoves(row: Row, into: MoveList): void {
    this.collectMoves(row, into);
    let count = 0;
    for (let i = 0; i < into.count; i++) {
      const move = into.moves[i];
      if (!move || move.priority === PRIORITY.fault) continue;
      if ('fault' in move.does && !this.isWithinBudget(row, move)) continue;
      into.moves[count] = move;
      into.positions[count++] = into.positions[i] ?? 0;
    }
    into.count = count;
  }

  /** Takes one of those moves. No constraint applies, and only a repair changes the spending. */
  takeCalmly(row: Row, move: Move, position: number, into: Row): Step {
    const step = this.findStep(row, move, position);
    if (step.isLocal) this.apply(row, step, { move, place: position }, into);
    else this.write(step, getValue(row, this.memory), into);
    const spent = getValue(row, this.spentAt);
    const isRepair = 'fault' in move.does;
    into.values[this.spentAt] = isRepair ? this.accounts.after(spent, move.account) : spent;
    return step;
  }

  /** Removes what a state has spent, except for the outages that it must still repair. */
  forgetSpending(row: Row): void {
    row.values[this.spentAt] = this.accounts.keepOutages(getValue(row, this.spentAt));
  }

  /** True if the run has not ended here, but budgets hold back every step that is not a fault. */
  isCutOff(row: Row, scratch: MoveList): boolean {
    return this.collectMoves(row, scratch) === PRIORITY.fault && !this.isAtRest(row, scratch);
  }

  /**
   * True if a run ends here: only faults could still occur, and no budget is holding back a timer.
   */
  isAtRest(row: Row, scratch: MoveList): boolean {
    const last = row.length > this.messages ? row.values[row.length - 1] : undefined;
    const mayArrive = last !== undefined && this.stage.messages.get(last).moves.length > 0;
    if (mayArrive && !this.isOrdered) return false;
    if (this.hasFreeMove(row)) return false;
    this.collectMoves(row, scratch);
    for (let i = 0; i < scratch.count; i++) {
      const move = scratch.moves[i];
      if (!move || move.priority === PRIORITY.fault) continue;
      if (!('fault' in move.does) || this.isWithinBudget(row, move)) return false;
    }
    return true;
  }

  isWithinBudget(row: Row, { account }: Move): boolean {
    return (
      account === FREE || this.accounts.after(getValue(row, this.spentAt), account) !== USED_UP
    );
  }

  /** True if the runs to this state have a fault from the budgets. */
  hasFault(row: Row): boolean {
    return this.accounts.hasFault(getValue(row, this.spentAt));
  }

  /** Returns the claims' memory after all open operations have been ended. */
  closed(row: Row): number {
    const { memories, stage } = this;
    let memory = getValue(row, this.memory);
    for (let position = 0; position < this.surroundings; position++) {
      const node = stage.nodes.get(getValue(row, position));
      memory = memories.after(memory, (node.closingValue ??= memories.internEvents(node.closing)));
    }
    return memory;
  }

  /**
   * Writes the successor state and returns the step. If the messages do not fit, the row's length
   * is set to -1.
   */
  take(row: Row, move: Move, position: number, into: Row): Step {
    const step = this.findStep(row, move, position);
    if (step.isTakenBack) {
      copyRow(row, into);
      return step;
    }
    if (step.isLocal) this.apply(row, step, { move, place: position }, into);
    else this.write(step, getValue(row, this.memory), into);
    const spent = getValue(row, this.spentAt);
    into.values[this.spentAt] =
      move.account === FREE ? spent : this.accounts.after(spent, move.account);
    if (!this.constraints?.rejects(row, into)) return step;
    copyRow(row, into);
    return { ...step, isTakenBack: true };
  }

  /** Returns the result of a move. */
  findStep(row: Row, move: Move, position: number): Step {
    const environment = this.stage.surroundings.get(getValue(row, this.surroundings));
    const key = getStepKey(move.node < 0 ? 0 : getValue(row, move.node), environment);
    return move.steps.get(key) ?? this.computeStep(row, move, position, key);
  }

  /** Returns the moves of the piece with this value at this row position. */
  movesAt(position: number, value: number): readonly Move[] {
    const { nodes, surroundings, messages } = this.stage;
    if (position < this.surroundings) return nodes.get(value).moves;
    return (position < this.messages ? surroundings : messages).get(value).moves;
  }

  /** A datagram that never arrives is not part of any state. */
  isDropped(message: number): boolean {
    const { moves, saved } = this.stage.messages.get(message);
    return !this.isOrdered && moves.length === 0 && !saved.held;
  }

  private computeStep(row: Row, move: Move, position: number, key: number): Step {
    const before = this.readPieces(row);
    const message = position - this.messages;
    const step =
      this.splitSteps?.take(before, move, message, key) ?? this.takeWhole(before, move, message);
    const isKept = this.keepsMessages && 'fate' in move.does;
    if (step.isLocal || !isKept) return step;
    return { ...step, messages: [...step.messages, getValue(row, position)] };
  }

  /** Has the kernel take a step with every piece of the state. Nothing is memoized. */
  private takeWhole(before: Pieces, move: Move, message: number): GlobalStep {
    const { events, ...result } = this.stage.take(before, move, message);
    const isTakenBack = events.some(this.stateConstraint);
    const told = this.memories.internEvents(isTakenBack ? [] : events);
    return { ...result, isLocal: false, isTakenBack, told };
  }

  /** Inserts a message into a row: after the others on its ordered link, or else sorted by hash. */
  private insert(message: number, row: Row): void {
    const { values } = row;
    if (row.length < 0 || row.length === values.length) return void (row.length = -1);
    if (this.isDropped(message)) return;
    if (this.keepsMessages && values.subarray(this.messages, row.length).includes(message)) return;
    const rank = this.getRank(message);
    let position = row.length++;
    for (; position > this.messages && this.getRank(values[position - 1] ?? 0) > rank; position--) {
      values[position] = values[position - 1] ?? 0;
    }
    values[position] = message;
  }

  private getRank(message: number): number {
    if (!this.isOrdered) return this.values.high[message] ?? 0;
    const { from, to } = this.stage.messages.get(message);
    return from * this.surroundings + to;
  }

  /** Collects the moves of all pieces. Returns the highest priority among those within budget. */
  private collectMoves(row: Row, into: MoveList): number {
    const { values, length } = row;
    let topPriority: number = PRIORITY.fault;
    into.count = 0;
    for (let position = 0; position < length; position++) {
      if (position === this.spentAt || position === this.memory) continue;
      const value = values[position] ?? 0;
      const isBehind = this.isOrdered && position > this.messages;
      if (isBehind && this.getRank(value) === this.getRank(values[position - 1] ?? 0)) continue;
      for (const move of this.movesAt(position, value)) {
        into.moves[into.count] = move;
        into.positions[into.count++] = position;
        if (move.priority < topPriority && this.isWithinBudget(row, move))
          topPriority = move.priority;
      }
    }
    return topPriority;
  }

  /** A quick test that most states pass: a node or the first message has an ordinary move. */
  private hasFreeMove(row: Row): boolean {
    for (let position = 0; position < row.length && position <= this.messages; position++) {
      if (position === this.spentAt || position === this.memory) continue;
      const move = this.movesAt(position, getValue(row, position))[0];
      if (move && move.priority !== PRIORITY.fault && !('fault' in move.does)) return true;
    }
    return false;
  }

  private apply(row: Row, step: LocalStep, chosen: { move: Move; place: number }, into: Row): void {
    const from = row.values;
    const to = into.values;
    const removed = chosen.place >= this.messages && !this.keepsMessages ? chosen.place : -1;
    let length = 0;
    for (let position = 0; position < row.length; position++) {
      if (position !== removed) to[length++] = from[position] ?? 0;
    }
    into.length = length;
    to[chosen.move.node] = step.node;
    to[this.surroundings] = step.surroundings;
    to[this.memory] = this.memories.after(getValue(row, this.memory), step.told);
    for (const message of step.sent) this.insert(message, into);
  }

  private write(step: Pieces & { readonly told: number }, memory: number, into: Row): void {
    const { nodes, surroundings, messages, told: eventsValue } = step;
    for (let at = 0; at < nodes.length; at++) into.values[at] = nodes[at] ?? 0;
    into.values[this.surroundings] = surroundings;
    into.values[this.memory] = this.memories.after(memory, eventsValue);
    into.length = this.messages;
    for (const message of messages) this.insert(message, into);
  }

  private readPieces(row: Row): Pieces {
    const nodes: number[] = [];
    const messages: number[] = [];
    for (let at = 0; at < this.surroundings; at++) nodes.push(getValue(row, at));
    for (let at = this.messages; at < row.length; at++) messages.push(getValue(row, at));
    return { nodes, surroundings: getValue(row, this.surroundings), messages };
  }
}
