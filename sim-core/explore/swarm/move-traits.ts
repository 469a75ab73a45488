/** Traits of a move: what a swarm needs to know to allow it, to weight it and to find it again. */
import { canonical } from '../../base/json.ts';
import { getActionName } from '../../kernel/world/perform.ts';
import {
  FAULT_BUDGETS,
  getMaxTimeouts,
  type Budgets,
  type FaultBudget,
} from '../../lesson/budgets.ts';
import { PRIORITY, type Move } from '../states/moves.ts';
import { getValue, type Row } from '../states/rows.ts';
import type { StateSpace } from '../states/space.ts';
import { hash64 } from '../states/values.ts';

interface Charge {
  /** A fault's budget, or `node/part/timer`. */
  readonly budget: string;
  /** Charges with the same counter share one budget. */
  readonly counter: string;
}

export interface MoveTraits {
  /** A timer without a budget is `other`. */
  readonly kind: 'message' | 'timer' | 'fault' | 'other';
  /** The action's name, as the patterns in a model's `disabled` list match it. */
  readonly name: string;
  /** Identifies the move in any state. For a message, it starts with the delivery outcome. */
  readonly identity: string;
  /** Like `identity`, but without a message's payload. */
  readonly outline: string;
  /** What the move costs. A step with a crash inside it may have two charges. */
  readonly charges: readonly Charge[];
  /** A hash of the message's link, or else of the move's outline. */
  readonly channel: number;
  /** A hash of `identity`. */
  readonly hash: number;
  /** Index of the node that sent the message, or else of the move's own node. */
  readonly source: number;
}

/** @param position the row position of the move's piece */
export function describeMove(
  space: StateSpace,
  row: Row,
  move: Move,
  position: number,
): MoveTraits {
  const { does, text, node, decisions } = move;
  const message = 'fate' in does ? space.stage.messages.get(getValue(row, position)) : null;
  // The text of a timer is its label in quotes.
  const label = 'entry' in does && /^".*@/.test(text) ? text.slice(1, -1) : '';
  const action = canonical([describeAction(move), node, decisions?.choices, decisions?.crashAt]);
  const link = message && `${message.view.from}>${message.view.to}`;
  const outline = action + (message ? `${link}:${message.view.type}` : text);
  const charges = listCharges(space, move);
  const isFault =
    move.priority === PRIORITY.fault || charges.some(({ budget }) => isFaultBudget(budget));
  return {
    kind: isFault ? 'fault' : message ? 'message' : charges.length > 0 ? 'timer' : 'other',
    name: message ? getActionName(message.saved) : label,
    identity: action + text,
    outline,
    charges,
    channel: hash64(link ?? outline)[0],
    hash: hash64(action + text)[1],
    source: message?.from ?? node,
  };
}

/** Returns how many moves these budgets allow for a charge's `budget`. */
export function getAllowance(budgets: Budgets, budget: string): number {
  if (isFaultBudget(budget)) return budgets[budget] ?? 0;
  const [node = '', ...timer] = budget.split('/');
  return getMaxTimeouts(budgets, node, timer.join('/'));
}

export function isFaultBudget(budget: string): budget is FaultBudget {
  return FAULT_BUDGETS.some((fault) => fault === budget);
}

function listCharges(space: StateSpace, move: Move): Charge[] {
  const plain = move.plain ?? move;
  const budgets = [findBudget(space, plain), move.decisions?.crashAt ? 'crashes' : ''];
  return budgets.filter(Boolean).map((budget) => ({
    budget,
    counter: isFaultBudget(budget) ? budget : space.accounts.describe(plain.account),
  }));
}

/** Returns '' if the move is free. */
function findBudget({ accounts }: StateSpace, { does, account }: Move): string {
  if ('fault' in does && does.fault.type === 'crash') return 'crashes';
  if (accounts.describe(account) === 'partition') return 'partitions';
  return accounts.listBudgets()[account] ?? '';
}

/** An entry's index is left out, because it differs between states. */
function describeAction({ does }: Move): string {
  if ('fault' in does) return does.fault.type;
  return 'fate' in does ? does.fate : 'entry';
}
