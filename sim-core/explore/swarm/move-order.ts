/**
 * Random move order of one search. Uniform choices would keep all nodes and links at about the same
 * speed, so every search would stay near the same states. Here each node, link and timer has a
 * weight, which is a power of two. The weights change at a few random steps of a run, like the
 * priorities in PCT (Burckhardt et al., ASPLOS 2010).
 */
import { uniformBelow } from '../../base/random/integers.ts';
import { mix32 } from '../states/values.ts';
import type { MoveTraits } from './move-traits.ts';
import type { PathMove } from './path.ts';
import type { Draw } from './plan.ts';

const GOLDEN_RATIO = 0x9e3779b9;

/** The exponent of a message's weight, before its link and its nodes add to it. */
const BASE_EXPONENT = 7;

export class MoveOrder {
  private readonly key: number;
  /** The number of exponents that a channel can add to a weight, and that a node can add. */
  private readonly channelSpread: number;
  private readonly nodeSpread: number;
  /** If false, each message has its own weight instead of its link's. */
  private readonly weighsLinks: boolean;
  /** The mean number of steps between two changes of the weights. */
  private readonly phaseLength: number;
  private readonly exponents: Readonly<Record<MoveTraits['kind'], number>>;
  private draws = 0;
  private phase = 0;

  constructor(draw: Draw) {
    this.key = draw('order', 0x1_0000_0000);
    this.changeWeights();
    this.channelSpread = 3 + draw('channel spread', 8);
    this.weighsLinks = draw('weighs links', 2) === 0;
    this.nodeSpread = 1 + draw('node spread', 5);
    this.phaseLength = 8 << (2 * draw('phase length', 4));
    this.exponents = {
      message: BASE_EXPONENT,
      other: BASE_EXPONENT - 2 + draw('local work', 6),
      timer: BASE_EXPONENT + 1 - draw('timer rarity', 8),
      fault: BASE_EXPONENT + 1 - draw('fault rarity', 5),
    };
  }

  /** Returns the search's next random number below `count`. */
  below(count: number): number {
    const word = mix32((this.key + Math.imul(++this.draws, GOLDEN_RATIO)) | 0);
    return uniformBelow(count, word >>> 0);
  }

  changeWeights(): void {
    this.phase = this.below(0x8000_0000);
  }

  /** Removes a random move from the list and returns it. */
  takeFrom(moves: PathMove[]): PathMove | undefined {
    if (moves.length <= 1) return moves.pop();
    if (this.below(this.phaseLength) === 0) this.changeWeights();
    const weights = moves.map((move) => this.weigh(move));
    const total = weights.reduce((sum, weight) => sum + weight, 0);
    let rest = this.below(Math.min(total, 0x1_0000_0000));
    const index = weights.findIndex((weight) => (rest -= weight) < 0);
    return moves.splice(index, 1)[0];
  }

  private weigh({ move, traits }: PathMove): number {
    const subject = this.weighsLinks ? traits.channel : traits.hash;
    const channel = this.getExponent(subject, this.channelSpread);
    const nodes =
      this.getExponent(traits.source, this.nodeSpread) +
      this.getExponent(move.node, this.nodeSpread);
    return 1 << (this.exponents[traits.kind] + channel + nodes);
  }

  private getExponent(subject: number, spread: number): number {
    return (mix32(this.phase ^ Math.imul(subject + 2, GOLDEN_RATIO)) >>> 8) % spread;
  }
}
