/** The choice of the move that starts a burst. */
import { getItem } from '../../base/checked.ts';
import { PRIORITY, type Move } from '../states/moves.ts';
import { getValue } from '../states/rows.ts';
import { getPosition, type MoveList } from '../states/space.ts';
import { hash64, mix32 } from '../states/values.ts';
import type { Dice } from '../states/dice.ts';
import type { Walk } from './walk.ts';

/** `work` is a step that follows by itself, such as the end of a write or a reconnection. */
type MoveKind = 'timer' | 'message' | 'fault' | 'restart' | 'work';

/** The relative chance of each kind of trigger. */
export type Weights = Readonly<Record<MoveKind, number>>;

/** The number of triggers to draw in search of one that has an effect. */
const MAX_DRAWS = 4;

export class Triggers {
  private readonly kinds: (MoveKind | null)[] = [];
  private readonly typeHashes = new Map<string, number>();

  constructor(
    private readonly walk: Walk,
    private readonly dice: Dice,
    private readonly weights: Weights,
    /** False if a lost message is the same as one that never arrives. */
    private readonly needsLosses: () => boolean,
  ) {}

  get hasFaults(): boolean {
    return this.weights.fault > 0;
  }

  /** Returns the index of a move, or -1 if there is none. */
  pick(list: MoveList, messageType: string | null): number {
    const { kinds, weights } = this;
    const present: MoveKind[] = [];
    let total = 0;
    for (let i = 0; i < list.count; i++) {
      const kind = (kinds[i] = this.getKind(getItem(list.moves, i), getPosition(list, i)));
      if (kind === null || present.includes(kind)) continue;
      present.push(kind);
      total += weights[kind];
    }
    if (total === 0) return -1;
    const wanted = messageType === null ? -1 : this.pickMessage(list, messageType);
    if (wanted >= 0 && this.hasEffect(list, wanted)) return wanted;
    for (let draws = 1; ; draws++) {
      let rest = this.dice.below(total);
      const kind = present.find((one) => (rest -= weights[one]) < 0);
      const index = this.pickOfKind(list, kind);
      if (draws === MAX_DRAWS || this.hasEffect(list, index)) return index;
    }
  }

  /** Returns null for a move that is of no use. */
  getKind({ does, priority, node }: Move, position: number): MoveKind | null {
    if (priority === PRIORITY.fault) {
      return 'fate' in does && does.fate === 'lose' && !this.needsLosses() ? null : 'fault';
    }
    if ('fate' in does) return 'message';
    if ('fault' in does) return 'restart';
    if (node < 0) return 'work';
    const { entries } = this.walk.space.stage.nodes.get(getValue(this.walk.row, position)).saved;
    return entries[does.entry]?.action.happens === 'timer' ? 'timer' : 'work';
  }

  /**
   * Each type of message or timer has the same chance, however many of them are pending. Most
   * faults are aimed at the node whose state has just changed.
   */
  private pickOfKind(list: MoveList, kind: MoveKind | undefined): number {
    const { dice, walk } = this;
    const salt = dice.below(1 << 29);
    const isAimed = kind === 'fault' && !dice.isOneIn(4);
    let best = -1;
    let lowest = Infinity;
    let ties = 0;
    for (let i = 0; i < list.count; i++) {
      if (this.kinds[i] !== kind) continue;
      const move = getItem(list.moves, i);
      const isAside = isAimed && move.node !== walk.changedNode;
      const rank = 2 * (mix32(this.hashType(move, getPosition(list, i)) ^ salt) >>> 4) + +isAside;
      if (rank < lowest) {
        lowest = rank;
        ties = 0;
      }
      if (rank === lowest && dice.isOneIn(++ties)) best = i;
    }
    return best;
  }

  private pickMessage(list: MoveList, type: string): number {
    const { space, row } = this.walk;
    let chosen = -1;
    let candidates = 0;
    for (let i = 0; i < list.count; i++) {
      if (this.kinds[i] !== 'message') continue;
      const { view } = space.stage.messages.get(getValue(row, getPosition(list, i)));
      if (view.type === type && this.dice.isOneIn(++candidates)) chosen = i;
    }
    return chosen;
  }

  private hashType({ does, text, priority }: Move, position: number): number {
    const { space, row } = this.walk;
    let type = text;
    if ('fault' in does) type = does.fault.type;
    else if ('fate' in does) {
      const { view } = space.stage.messages.get(getValue(row, position));
      type = priority === PRIORITY.fault ? does.fate : view.type;
    }
    let hash = this.typeHashes.get(type);
    // A timer's text has its node before a slash, and its key after an at sign.
    if (hash === undefined)
      this.typeHashes.set(type, (hash = hash64(type.replace(/^.*?\/|@.*/g, ''))[0]));
    return hash;
  }

  /** Most old messages are ignored. On an ordered link, they still make way for the next one. */
  private hasEffect(list: MoveList, index: number): boolean {
    const { space, row } = this.walk;
    if (this.kinds[index] !== 'message' || space.isOrdered) return true;
    const move = getItem(list.moves, index);
    const step = space.findStep(row, move, getPosition(list, index));
    if (!step.isLocal || step.decided) return true;
    return step.node !== getValue(row, move.node) || step.sent.length > 0;
  }
}
