/**
 * Moves: the possible next steps for each piece of a state (a node, a message or the environment).
 */
import type { Range } from '../../base/random/integers.ts';
import { canonical, type LooseJson } from '../../base/json.ts';
import { compareNames, type NodeId } from '../../base/names.ts';
import type { SearchDecisions } from '../../kernel/world/decisions.ts';
import type { Flight } from '../../kernel/world/links.ts';
import type { ChosenOutcome } from '../../kernel/schedule/scheduler.ts';
import { getActionName, type PendingAction } from '../../kernel/world/perform.ts';
import { listThreadCalls, describeEntry } from '../../kernel/saved/describe-node.ts';
import { describeMessage } from '../../kernel/saved/message.ts';
import { getOwner, type Entry } from '../../kernel/saved/node.ts';
import { describeEnvironmentAction, describeGroups } from '../../kernel/saved/environment.ts';
import { awaitsEarlierTimer } from '../../kernel/saved/timer-order.ts';
import type { TimerSlot } from '../../kernel/world/timers.ts';
import type { NodeState, World } from '../../kernel/world/world.ts';
import type { Budgets } from '../../lesson/budgets.ts';
import type { DerivedModel } from '../../lesson/derived-model.ts';
import type { Fault } from '../../spec/spec.ts';
import type { Limits } from './limits.ts';
import { FREE, type Accounts } from './accounts.ts';
import type { DecisionResult } from './alternatives.ts';
import type { PortableShares, SplitMemo } from './split-steps.ts';

/**
 * Move priorities. An *eager* move excludes all others. A *whenIdle* move waits until no ordinary
 * move is left. A *fault* is optional, so a run can end without it.
 */
export const PRIORITY = { eager: 0, ordinary: 1, whenIdle: 2, fault: 3 } as const;

export interface Move {
  readonly does:
    | { readonly fate: ChosenOutcome }
    /** Index among the piece's entries. */
    | { readonly entry: number }
    | { readonly fault: Fault };
  /** The result of `identifyAction` for the message or entry. */
  readonly text: string;
  /** Index of the node that the move happens on, or -1. */
  readonly node: number;
  readonly priority: number;
  /** The budget that pays for the move (`accounts.ts`). */
  readonly account: number;
  /** For a timer: the range of its duration. */
  readonly duration?: Range | undefined;
  /** Memoized results, keyed by the node's state and the environment. */
  readonly steps: Map<number, LocalStep>;
  /** The same for steps that involve other nodes or messages (`split-steps.ts`). */
  splitSteps?: Map<number, SplitMemo>;
  /** Results that also hold in other environments (`split-steps.ts`). */
  portableSteps?: PortableShares;
  /** For an alternative (`alternatives.ts`): its decisions, and the move without them. */
  readonly decisions?: SearchDecisions;
  readonly plain?: Move;
  /** The alternatives of a plain move that have been met. */
  variants?: Map<string, Move>;
}

/** A step that reads one node and changes no other. */
export interface LocalStep {
  readonly isLocal: true;
  readonly isTakenBack: boolean;
  readonly node: number;
  readonly surroundings: number;
  readonly sent: readonly number[];
  /** The timers that the step has set, as the `text` of their moves. */
  readonly timers: readonly string[];
  /** The range of each of those timers. A node's state leaves it out. */
  readonly durations: readonly Range[];
  readonly readsClock: boolean;
  /** Value number of the events that claims observe (`memories.ts`). */
  readonly told: number;
  readonly decided: DecisionResult | null;
}

/** Returns a text that identifies a pending action in any run. */
export function identifyAction(action: PendingAction): string {
  if (action.happens === 'deliver') return canonical(describeMessage(action));
  return canonical(getOwner(action) ? describeEntry(action) : describeEnvironmentAction(action));
}

export class Moves {
  constructor(
    private readonly limits: Limits,
    private readonly budgets: Budgets,
    private readonly accounts: Accounts,
    private readonly derived: DerivedModel | undefined,
  ) {}

  ofMessage(flight: Flight): Move[] {
    const priority = this.getPriority(flight);
    if (priority === null) return [];
    if (flight.held) return this.ofHeldMessage(flight);
    const { from, to, behaviour } = flight.link;
    const canOccur = (faults: 'losses' | 'duplicates'): boolean =>
      this.derived ? this.derived.canOccur(faults, from.name, to.name) : this.budgets[faults] > 0;
    const text = identifyAction(flight);
    const node = to.index;
    const faultMove = (fate: ChosenOutcome, faults: 'losses' | 'duplicates'): Move => {
      const account = this.accounts.of(faults);
      return { does: { fate }, text, node, priority: PRIORITY.fault, account, steps: new Map() };
    };
    const mayDuplicate = canOccur('duplicates') && !behaviour.ordered;
    return [
      { does: { fate: 'deliver' }, text, node, priority, account: FREE, steps: new Map() },
      ...(canOccur('losses') ? [faultMove('lose', 'losses')] : []),
      ...(mayDuplicate ? [faultMove('duplicate', 'duplicates')] : []),
    ];
  }

  ofNode({ name, index, running }: NodeState, entries: readonly Entry[]): Move[] {
    const moves = this.ofEntries(entries, index);
    if (!this.mayCrash(name) || (!running && this.derived?.stayDown.includes(name))) return moves;
    const fault: Fault = { type: running ? 'crash' : 'restart', node: name };
    const priority = running ? PRIORITY.fault : PRIORITY.ordinary;
    const account = running ? this.accounts.ofCrash(name) : this.accounts.ofRestart(name);
    return [
      ...moves,
      { does: { fault }, text: '', node: index, priority, account, steps: new Map() },
    ];
  }

  /** The scripted faults and reconnections, and the partitions that the budget adds. */
  ofEnvironment({ peers, partitions }: World, entries: readonly Entry[]): Move[] {
    const moves = this.ofEntries(entries, -1);
    if (!this.budgets.partitions) return moves;
    if (partitions.length > 0)
      return [
        ...moves,
        createFaultMove({ type: 'heal' }, 'heal', PRIORITY.ordinary, this.accounts.ofHeal()),
      ];
    const account = this.accounts.ofPartition();
    const splits = listSplits(peers).map((groups) =>
      createFaultMove(
        { type: 'partition', wall: { type: 'groups', groups } },
        describeGroups(groups),
        PRIORITY.fault,
        account,
      ),
    );
    return [...moves, ...splits];
  }

  /** A connection on which a partition holds a message may time out. */
  private ofHeldMessage(flight: Flight): Move[] {
    const { from, to, behaviour } = flight.link;
    if (!this.budgets.partitions || !behaviour.connected) return [];
    const reset: Fault = { type: 'reset', between: [from.name, to.name] };
    const account = this.accounts.ofStall();
    return [createFaultMove(reset, describeMessage(flight), PRIORITY.fault, account)];
  }

  /** Returns the account for this move with a crash of its node, or null if that cannot crash. */
  findCrashAccount(node: string, move: Move): number | null {
    if (!this.mayCrash(node)) return null;
    return this.accounts.ofCrashIn((move.plain ?? move).account, this.accounts.ofCrash(node));
  }

  mayCrash(node: string): boolean {
    const { crashes, mortal } = this.budgets;
    return crashes > 0 && mortal?.includes(node) !== false;
  }

  /** The order of the result does not depend on how the entries arose. */
  ofEntries(entries: readonly Entry[], node: number): Move[] {
    const [firstCall] = listThreadCalls(entries);
    const moves = entries.flatMap(({ action }, entry): Move[] => {
      const priority = this.getPriority(action);
      if (priority === null || (action.happens === 'threadCall' && action !== firstCall)) return [];
      const keepsOrder = action.happens === 'timer' && !this.limits.isTimed;
      if (keepsOrder && awaitsEarlierTimer(action)) return [];
      const account = this.accountOf(action);
      return [
        {
          does: { entry },
          text: identifyAction(action),
          node,
          priority,
          account,
          duration: action.happens === 'timer' ? getDuration(action) : undefined,
          steps: new Map(),
        },
      ];
    });
    return moves.sort((a, b) => compareNames(a.text, b.text));
  }

  private accountOf(action: PendingAction): number {
    if (action.happens !== 'timer') return FREE;
    const { part, name, key } = action;
    const timer = `${part.spec.name}/${name}`;
    return this.accounts.ofTimer(part.node.name, timer, this.derived ? key : '');
  }

  /** Returns null if the action is disabled. */
  private getPriority(action: PendingAction): number | null {
    const { disabled, eager, whenIdle } = this.limits;
    const entry = { name: getActionName(action) };
    if (eager(entry) || action.happens === 'start') return PRIORITY.eager;
    if (disabled(entry)) return null;
    return whenIdle(entry) ? PRIORITY.whenIdle : PRIORITY.ordinary;
  }
}

/** No time passes in a search, so a timer's deadline is its duration. */
export function getDuration({ range, due }: TimerSlot): Range {
  return range ?? { low: due, high: due };
}

/** @param subject identifies the move among those of its piece, under any renaming of nodes */
function createFaultMove(
  fault: Fault,
  subject: LooseJson,
  priority: number,
  account: number,
): Move {
  return {
    does: { fault },
    text: canonical(subject),
    node: -1,
    priority,
    account,
    steps: new Map(),
  };
}

/** Seven nodes have 63 splits. In a larger model, a partition isolates a single node. */
const MAX_NODES_FOR_ALL_SPLITS = 7;

/** Lists the ways to split the nodes into two groups. */
function listSplits(nodes: readonly NodeId[]): NodeId[][][] {
  const split = (isCutOff: (index: number) => boolean): NodeId[][] => [
    nodes.filter((_, index) => isCutOff(index)),
    nodes.filter((_, index) => !isCutOff(index)),
  ];
  if (nodes.length > MAX_NODES_FOR_ALL_SPLITS)
    return nodes.map((_, isolated) => split((index) => index === isolated));
  // The last node is always in the second group, so no split is listed twice.
  const length = (1 << (nodes.length - 1)) - 1;
  return Array.from({ length }, (_, n) => split((index) => (((n + 1) >> index) & 1) === 1));
}
