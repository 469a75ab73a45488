/**
 * The state graph of a model, with its fairness tasks. It stores every edge, which the safety
 * search does not, and it uses no symmetry: a cycle among renamed states need not be fair.
 *
 * Timers have no budgets here, so many graphs are infinite, and a loop may be dozens of steps deep.
 * States are therefore expanded in the order of delay bounding (Emmi, Qadeer and Rakamarić, 2011).
 * A default schedule delivers the oldest message, and fires a timer only when no message is
 * left. The states that need the fewest deviations from that schedule come first.
 */
import { getItem } from '../../base/checked.ts';
import { MinHeap } from '../../base/min-heap.ts';
import { canonical, type LooseJson } from '../../base/json.ts';
import { holds, type Claim } from '../../checkers/claims/claim.ts';
import type { Budgets } from '../../lesson/budgets.ts';
import type { MinimalModel } from '../../lesson/scenario.ts';
import { getLimits } from '../states/limits.ts';
import { FREE } from '../states/accounts.ts';
import { PRIORITY, type Move } from '../states/moves.ts';
import { Predicates } from '../states/predicates.ts';
import { newRow, NO_PARENT, StateSet, getValue, type Row } from '../states/rows.ts';
import { createMoveList, StateSpace, getPosition, type Step } from '../states/space.ts';
import type { Edge, Graph } from './graph.ts';

export interface MoveEdge extends Edge {
  readonly move: Move;
}

/**
 * The cost of a step that deviates from the default schedule, or that leads to a state in which
 * every claim is met. Any other step costs 1.
 */
const DETOUR_COST = 16;

/** Estimated sizes, including what the search for cycles needs. */
const STATE_BYTES = 500;
const EDGE_BYTES = 130;

interface WaitingState {
  readonly state: number;
  readonly cost: number;
  /** The messages in flight, in the order in which the cheapest path sent them. */
  readonly sent: readonly number[];
}

interface TakenMove {
  readonly move: Move;
  readonly step: Step;
  readonly to: number;
}

const EXPANDED = -1;

const NONE: readonly never[] = [];

/** Not a real claim: it makes each step report the timers that it sets. */
const TIMER_WATCH: Claim = {
  name: '',
  kind: 'always',
  sentence: '',
  source: '',
  memory: { eventKinds: ['timerSet'] },
  monitor: () => ({ see() {}, state: () => null, verdict: () => holds('', 0) }),
};

export class StateGraph implements Graph<MoveEdge> {
  readonly edges: (readonly MoveEdge[])[] = [];
  readonly pending: (readonly number[])[] = [];
  /** For each claim, the expanded or waiting states in which it is unmet. */
  readonly unmet: Set<number>[];
  /** For each claim, the reason why some state could not be judged. */
  readonly problems: (string | undefined)[] = [];
  /** For each claim, true if a run can end with the claim unmet. */
  readonly endsUnmet: boolean[] = [];
  /** In the order of expansion. */
  readonly expanded: number[] = [];
  readonly space: StateSpace;
  private edgeCount = 0;
  private readonly rows = new StateSet();
  /** Each state's offset in `rows`, and the inverse. */
  private readonly offsets: number[] = [];
  private readonly numbers = new Map<number, number>();
  /** Each state's lowest known cost, or `EXPANDED`. */
  private readonly costs: number[] = [];
  /** A state is added again when its cost falls. */
  private readonly waiting = new MinHeap<WaitingState>(
    (a, b) => a.cost - b.cost || a.state - b.state,
  );
  private readonly predicates: Predicates;
  private readonly tasks = new Map<string, number>();
  private readonly taskOfMove = new Map<Move, number>();
  private readonly row = newRow();
  private readonly next = newRow();
  private readonly moves = createMoveList();

  /** @param claims *eventually* claims that declare their memory */
  constructor(
    config: MinimalModel,
    private readonly claims: readonly Claim[],
    { budgets, seed }: { readonly budgets: Budgets; readonly seed: number },
  ) {
    const limits = getLimits(config.keepsEager ? config : { ...config, eager: [] });
    const watched = [...claims, TIMER_WATCH];
    this.space = new StateSpace(config, { budgets, limits, claims: watched, seed });
    this.predicates = new Predicates(claims, this.space, null);
    this.unmet = claims.map(() => new Set());
    this.space.first(this.next);
    if (this.next.length >= 0) this.visit(this.next, 0, NONE);
  }

  get size(): number {
    return this.offsets.length;
  }

  get bytes(): number {
    return this.rows.bytes + this.space.bytes + this.ownBytes;
  }

  /** The states that were found but not expanded. */
  get frontier(): number[] {
    return this.costs.flatMap((cost, state) => (cost === EXPANDED ? [] : [state]));
  }

  get isComplete(): boolean {
    return this.size > 0 && this.expanded.length === this.size;
  }

  /** Expands one state. Returns false if memory has run out, or a row is full. */
  expandNext(maxBytes: number): boolean {
    const { space, rows, row, next, moves } = this;
    if (!rows.makeRoom(maxBytes - space.bytes - this.ownBytes)) return false;
    let first = this.waiting.take();
    while (first && this.costs[first.state] === EXPANDED) first = this.waiting.take();
    if (!first) return false;
    const { state, cost, sent } = first;
    this.read(state, row);
    const enabled = this.listEnabled(row, sent);
    const [usual] = enabled;
    const taken: TakenMove[] = [];
    for (const { move, position, age } of enabled) {
      const step = space.take(row, move, position, next);
      if (next.length < 0) return false;
      const isDefault = age === usual?.age && move.priority !== PRIORITY.fault;
      const pathCost = cost + (isDefault ? 1 : DETOUR_COST);
      taken.push({ move, step, to: step.isTakenBack ? -1 : this.visit(next, pathCost, sent) });
    }
    // A fair loop takes every option of a choice, also one that a constraint rejects.
    const edges = taken.filter(({ to }) => to >= 0).map((one) => this.toEdge(one, taken));
    this.edges[state] = edges;
    this.pending[state] = this.listPending(row);
    this.edgeCount += edges.length;
    this.expanded.push(state);
    this.costs[state] = EXPANDED;
    if (space.isAtRest(row, moves)) {
      this.unmet.forEach((states, claim) => (this.endsUnmet[claim] ||= states.has(state)));
    }
    return true;
  }

  /** Returns the value numbers of a state's nodes, environment and messages. */
  listPieces(state: number): number[] {
    const { row, space } = this;
    this.read(state, row);
    const { values, length } = row;
    return [
      ...values.subarray(0, space.surroundings + 1),
      ...values.subarray(space.messages, length),
    ];
  }

  private get ownBytes(): number {
    return this.size * STATE_BYTES + this.edgeCount * EDGE_BYTES;
  }

  private read(state: number, into: Row): void {
    this.rows.read(getItem(this.offsets, state), into);
  }

  /** Lists a state's moves. The default schedule's come first, so shortest paths prefer them. */
  private listEnabled(row: Row, sent: readonly number[]) {
    const { space, moves } = this;
    space.listAllMoves(row, moves);
    const enabled = moves.moves.slice(0, moves.count).map((move, index) => {
      const position = getPosition(moves, index);
      const isDelivery = position >= space.messages && move.priority !== PRIORITY.fault;
      const age = isDelivery ? sent.indexOf(getValue(row, position)) : sent.length;
      return { move, position, age };
    });
    return enabled.sort((a, b) => a.age - b.age);
  }

  private sortByReceiver(messages: number[]): number[] {
    const getReceiver = (message: number): number => this.space.stage.messages.get(message).to;
    return messages.sort((a, b) => getReceiver(a) - getReceiver(b));
  }

  private toEdge(taken: TakenMove, all: readonly TakenMove[]): MoveEdge {
    const { move, step, to } = taken;
    const siblings = step.decided?.choices.length ? all.filter(isSiblingOf(move)) : NONE;
    const requests = siblings.length > 1 ? siblings.map((one) => this.getOption(one)) : NONE;
    const option = requests.length > 0 ? [this.getOption(taken)] : NONE;
    const serves = [this.getTask(move), ...this.listRestartedTimers(step), ...option];
    return { to, move, serves, requests };
  }

  /** Returns the state's number. */
  private visit(row: Row, pathCost: number, sentBefore: readonly number[]): number {
    const offset = this.rows.add(row, row, NO_PARENT, 0);
    const state = offset < 0 ? (this.numbers.get(this.rows.find(row)) ?? 0) : this.add(row, offset);
    const cost = pathCost + (this.unmet.some((states) => states.has(state)) ? 0 : DETOUR_COST);
    if (cost < (this.costs[state] ?? Infinity)) {
      this.costs[state] = cost;
      const messages = [...row.values.subarray(this.space.messages, row.length)];
      const older = sentBefore.filter((message) => messages.includes(message));
      this.waiting.add({
        state,
        cost,
        sent: [...new Set([...older, ...this.sortByReceiver(messages)])],
      });
    }
    return state;
  }

  private add(row: Row, offset: number): number {
    const state = this.offsets.push(offset) - 1;
    this.numbers.set(offset, state);
    this.edges.push(NONE);
    this.pending.push(NONE);
    for (const [claim, states] of this.unmet.entries()) {
      if (this.isUnmet(claim, row)) states.add(state);
    }
    return state;
  }

  /** A claim is unmet if it would be violated, were the run to end in this state. */
  private isUnmet(claim: number, row: Row): boolean {
    const { predicates, space } = this;
    const predicate = predicates.ofStates.find(({ index }) => index === claim);
    if (predicate) {
      const result = predicates.testState(predicate, row);
      if (typeof result === 'string') this.problems[claim] ??= result;
      return result === false || typeof result === 'object';
    }
    const outcome = space.memories.atRest(space.closed(row), claim);
    if (outcome === 'unknown') this.problems[claim] ??= 'The claim’s checker could not decide.';
    return outcome === 'violated';
  }

  /** Includes the moves that wait for others of a higher priority. Faults are never obligatory. */
  private listPending(row: Row): number[] {
    const { space, moves } = this;
    const getLink = (position: number) =>
      space.stage.messages.get(getValue(row, position)).saved.link;
    const pending = moves.moves.slice(0, moves.count).filter(({ plain }) => !plain);
    for (let position = 0; position < row.length; position++) {
      if (position > space.surroundings && position < space.messages) continue;
      // On an ordered link, only the first message can arrive.
      const isBehind = space.isOrdered && position > space.messages;
      if (isBehind && getLink(position) === getLink(position - 1)) continue;
      const all = space.movesAt(position, getValue(row, position));
      pending.push(...all.filter(({ account }) => account === FREE));
    }
    const obligatory = pending.filter(({ priority }) => priority !== PRIORITY.fault);
    return [...new Set(obligatory.map((move) => this.getTask(move)))];
  }

  /** A timer that is restarted again and again never fires, and that is fair. */
  private listRestartedTimers({ told }: Step): number[] {
    return this.space.memories
      .listEvents(told, this.claims.length)
      .map(({ node, part, type, peerPart }) =>
        this.intern(canonical(`${node}/${part}/${type}@${peerPart}`)),
      );
  }

  private getTask(move: Move): number {
    const known = this.taskOfMove.get(move);
    if (known !== undefined) return known;
    // A fault is plain data.
    const task = this.intern(move.text || canonical(move.does as unknown as LooseJson));
    this.taskOfMove.set(move, task);
    return task;
  }

  private getOption({ move, step }: TakenMove): number {
    return this.intern(canonical([this.getTask(move), step.decided?.choices ?? []]));
  }

  private intern(name: string): number {
    const task = this.tasks.get(name) ?? this.tasks.size;
    this.tasks.set(name, task);
    return task;
  }
}

/** Matches the moves that take the same action without a crash, whatever they choose. */
function isSiblingOf(move: Move): (other: TakenMove) => boolean {
  return ({ move: other }) =>
    (other.plain ?? other) === (move.plain ?? move) && other.decisions?.crashAt === undefined;
}
