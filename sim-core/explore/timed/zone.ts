/**
 * A zone: all times at which the waits of a state can be due, as a matrix of bounds on their
 * differences (Berthomieu and Menasche, 1983). Variable 0 is the present, and wait n is variable
 * n + 1. Every bound is as tight as the others allow, except after `widen`.
 */
import type { Range } from '../../base/random/integers.ts';

export const NOW = 0;

/** A variable of the next zone: one of this zone, plus a delay. */
export interface Source extends Range {
  readonly variable: number;
}

export class Zone {
  static readonly EMPTY = new Zone(1, [0]);

  private constructor(
    private readonly size: number,
    private readonly bounds: number[],
  ) {}

  /** Returns the largest value of variable `a` minus variable `b`. */
  getBound(a: number, b: number): number {
    return this.bounds[a * this.size + b] ?? Infinity;
  }

  /** @param other a zone of the same waits */
  includes(other: Zone): boolean {
    return this.bounds.every((bound, index) => bound >= (other.bounds[index] ?? Infinity));
  }

  /** Returns a zone that includes both, without the bounds that the later one has exceeded. */
  widen(later: Zone): Zone {
    const bounds = this.bounds.map((bound, index) =>
      bound >= (later.bounds[index] ?? Infinity) ? bound : Infinity,
    );
    return new Zone(this.size, bounds);
  }

  /** Returns the part of the zone in which this variable is due now, or null if there is none. */
  whenDue(variable: number): Zone | null {
    return this.order(variable, NOW)?.order(NOW, variable) ?? null;
  }

  /**
   * Returns the zone of the next state, in which time has passed until one of its waits is due.
   * @param deadlines the variables of the next zone that time cannot pass
   */
  advance(waits: readonly Source[], deadlines: readonly number[]): Zone {
    const sources = [{ variable: NOW, low: 0, high: 0 }, ...waits];
    const bounds: number[] = [];
    for (const a of sources) {
      for (const b of sources)
        bounds.push(a === b ? 0 : a.high + this.getBound(a.variable, b.variable) - b.low);
    }
    const next = new Zone(sources.length, bounds);
    for (let b = 1; b < next.size; b++)
      bounds[b] = deadlines.reduce((min, a) => Math.min(min, next.getBound(a, b)), Infinity);
    return next;
  }

  private order(earlier: number, later: number): Zone | null {
    if (this.getBound(later, earlier) < 0) return null;
    if (this.getBound(earlier, later) <= 0) return this;
    const { size } = this;
    const bounds = this.bounds.map((bound, index) => {
      const a = Math.floor(index / size);
      const b = index % size;
      return Math.min(bound, this.getBound(a, earlier) + this.getBound(later, b));
    });
    return new Zone(size, bounds);
  }
}
