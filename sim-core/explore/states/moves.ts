/** What can happen next to a piece of a state: to a node, to a message, to their surroundings. */
import { canonical } from '../../base/json.ts';
import { compareNames } from '../../base/names.ts';
import type { Flight } from '../../kernel/links.ts';
import type { ChosenFate } from '../../kernel/order.ts';
import { nameOf, type PendingAction } from '../../kernel/perform.ts';
import { callsIn, describeEntry } from '../../kernel/saved/describe-node.ts';
import { describeMessage } from '../../kernel/saved/message.ts';
import { ownerOf, type Entry } from '../../kernel/saved/node.ts';
import { describePlanned } from '../../kernel/saved/surroundings.ts';
import type { NodeState } from '../../kernel/world.ts';
import type { Budgets } from '../../run/budgets.ts';
import type { Fault } from '../../run/spec.ts';
import type { Limits } from '../limits.ts';
import { FREE, type Accounts } from './accounts.ts';

/**
 * When a move may be made. A *prompt* one is the only one, a *patient* one waits until no ordinary
 * one is left, and *bad luck* need never come: a run can be over without it.
 */
export const TURN = { prompt: 0, ordinary: 1, patient: 2, badLuck: 3 } as const;

export interface Move {
  readonly does:
    | { readonly fate: ChosenFate }
    /** By its place among the piece's entries. */
    | { readonly entry: number }
    | { readonly fault: Fault };
  /** `textOf` the message or entry. */
  readonly text: string;
  /** The place of the node that it happens to; -1 for none. */
  readonly node: number;
  readonly turn: number;
  /** What it is paid from (`accounts.ts`). */
  readonly account: number;
  /** What came of it before, by the node's state and its surroundings. */
  readonly steps: Map<number, LocalStep>;
}

/** A step that looks at one node and changes no other. */
export interface LocalStep {
  readonly isLocal: true;
  readonly isTakenBack: boolean;
  readonly node: number;
  readonly surroundings: number;
  readonly sent: readonly number[];
  /** The events that claims look at (`memories.ts`). */
  readonly told: number;
}

/** What something that is to happen is known by, in any run. */
export function textOf(what: PendingAction): string {
  if (what.happens === 'deliver') return canonical(describeMessage(what));
  return canonical(ownerOf(what) ? describeEntry(what) : describePlanned(what));
}

export class Moves {
  constructor(
    private readonly limits: Limits,
    private readonly budgets: Budgets,
    private readonly accounts: Accounts,
  ) {}

  ofMessage(flight: Flight): Move[] {
    const turn = this.turnOf(flight);
    if (turn === null || flight.held) return [];
    const { losses, duplicates } = this.budgets;
    const [text, node] = [textOf(flight), flight.link.to.place];
    const unlucky = (fate: ChosenFate, faults: 'losses' | 'duplicates'): Move => {
      const account = this.accounts.of(faults);
      return { does: { fate }, text, node, turn: TURN.badLuck, account, steps: new Map() };
    };
    const mayDouble = duplicates > 0 && !flight.link.behaviour.ordered;
    return [
      { does: { fate: 'deliver' }, text, node, turn, account: FREE, steps: new Map() },
      ...(losses > 0 ? [unlucky('lose', 'losses')] : []),
      ...(mayDouble ? [unlucky('duplicate', 'duplicates')] : []),
    ];
  }

  ofNode({ name, place, running }: NodeState, entries: readonly Entry[]): Move[] {
    const moves = this.ofEntries(entries, place);
    const { crashes, mortal } = this.budgets;
    if (crashes === 0 || mortal?.includes(name) === false) return moves;
    const fault: Fault = { type: running ? 'crash' : 'restart', node: name };
    const turn = running ? TURN.badLuck : TURN.ordinary;
    const account = running ? this.accounts.ofCrash(name) : this.accounts.ofRestart(name);
    return [...moves, { does: { fault }, text: '', node: place, turn, account, steps: new Map() }];
  }

  /** In an order that does not depend on how they came about. */
  ofEntries(entries: readonly Entry[], node: number): Move[] {
    const [firstCall] = callsIn(entries);
    const moves = entries.flatMap(({ what }, entry): Move[] => {
      const turn = this.turnOf(what);
      if (turn === null || (what.happens === 'threadCall' && what !== firstCall)) return [];
      const account = this.accountOf(what);
      return [{ does: { entry }, text: textOf(what), node, turn, account, steps: new Map() }];
    });
    return moves.sort((a, b) => compareNames(a.text, b.text));
  }

  private accountOf(what: PendingAction): number {
    if (what.happens !== 'timer') return FREE;
    return this.accounts.ofTimer(what.part.node.name, `${what.part.spec.name}/${what.name}`);
  }

  /** Null: never. */
  private turnOf(what: PendingAction): number | null {
    const { never, prompt, patient } = this.limits;
    const entry = { name: nameOf(what) };
    if (prompt(entry)) return TURN.prompt;
    if (never(entry)) return null;
    return patient(entry) ? TURN.patient : TURN.ordinary;
  }
}
