/** What an expression may be in the second half of a run, and the cells that collect it. */
import type { AnyNode } from 'acorn';
import { ERRATIC, type Course } from '../../../conventions/courses.ts';
import type { Scope } from './scope.ts';

export interface Amount extends Course {
  readonly kind: 'value' | 'key' | 'size';
  readonly isInside: boolean;
  /**
   * For a count that no sample shows, such as a script's variable: how far it would have got by
   * now. Its range is that of its start.
   */
  readonly reach?: number;
  /** True for a number that is drawn from its range. */
  readonly isRandom?: boolean;
  /** For a number that moves only with a clock: the `change` of that clock. */
  readonly clock?: number | undefined;
  /** For a number that is computed from a clock: the least distance between two of its values. */
  readonly grain?: number | undefined;
}

export interface Closure {
  readonly kind: 'function';
  readonly node: AnyNode;
  readonly scope: Scope;
}

/** An object of the API, such as `me` or a message. */
export const HOST = { kind: 'host' } as const;

export type Part = Amount | Closure | typeof HOST;

/** A value without parts has no number: a boolean, null or a word. */
export type Value = readonly Part[];

export function createRange(low: number, high = low, kind: Amount['kind'] = 'value'): Amount {
  const range = low <= high ? { low, high } : { low: -Infinity, high: Infinity };
  return { kind, isInside: false, ...range, change: 0, noise: 0 };
}

/** Anything that does not depend on a moving number. */
export const UNKNOWN = createRange(-Infinity, Infinity);

/** Anything that does. No test of it ever settles. */
export const OPAQUE: Amount = { ...UNKNOWN, ...ERRATIC };

export function fromPrimitive(value: unknown): Amount[] {
  if (typeof value === 'string') {
    const size = createRange(value.length, value.length, 'size');
    const numbers = value.match(/(?:^-)?\d+/g) ?? [];
    return [size, ...numbers.flatMap((digits) => fromPrimitive(Number(digits)))];
  }
  const number = typeof value === 'number' || typeof value === 'bigint' ? Number(value) : NaN;
  return Number.isFinite(number) ? [createRange(number)] : [];
}

export function isAmount(part: Part): part is Amount {
  return 'change' in part;
}

export function listClosures(value: Value): Closure[] {
  return value.filter((part) => part.kind === 'function');
}

/** Lists the value's own number, its keys or its size. */
export function listOwn(value: Value, kind: Amount['kind'] = 'value'): Amount[] {
  return value.filter(isAmount).filter((one) => one.kind === kind && !one.isInside);
}

export function isUnbounded({ low, high }: Amount): boolean {
  return low === -Infinity && high === Infinity;
}

export function moves(value: Value): boolean {
  return value.some((part) => isAmount(part) && part.change !== 0);
}

export function asKind(kind: Amount['kind'], amounts: readonly Amount[]): Amount[] {
  return amounts.map((one) => ({ ...one, kind }));
}

/** Returns a collection or an object that contains the value. */
export function wrap(value: Value): Value {
  return value.map((part) => (isAmount(part) ? { ...part, isInside: true } : part));
}

/** Returns an item of a collection, at any depth. */
export function open(value: Value): Value {
  return value.flatMap((part): Value => {
    if (!isAmount(part)) return [part];
    if (part.isInside) return [part, { ...part, isInside: false }];
    return part.kind === 'value' ? [part] : [];
  });
}

/** Returns what a loop over a collection may get: an item, a key or an entry. */
export function iterate(value: Value): Value {
  return [...open(value), ...asKind('value', listOwn(value, 'key'))];
}

/** A cell that has changed in this many rounds is part of a cycle. */
const MAX_ROUNDS = 6;

const MAX_PARTS = 60;

export interface Rounds {
  round: number;
  hasChanged: boolean;
  /** The reach of a variable that counts. */
  readonly reach: number;
}

/** A variable, a field or a function's result. It only grows. */
export class Cell {
  private readonly parts = new Map<unknown, Part>();
  private readonly changedIn = new Set<number>();

  /** @param accepts leaves out what the run's samples show better */
  constructor(
    private readonly rounds: Rounds,
    initial: Value = [],
    private readonly accepts: (amount: Amount) => boolean = () => true,
  ) {
    for (const part of initial) this.addPart(part, () => true);
  }

  get value(): Value {
    return [...this.parts.values()];
  }

  add(value: Value): void {
    for (const part of value) {
      // A streak that the code adds to in each round has still reached only what the run shows.
      const isKnownStreak = isAmount(part) && part.isLoose && this.find(part) !== undefined;
      if (!isKnownStreak) this.addPart(part, this.accepts);
    }
  }

  private addPart(part: Part, accepts: (amount: Amount) => boolean): void {
    if (!isAmount(part)) {
      const key = part.kind === 'function' ? part.node : part;
      if (!this.parts.has(key)) this.set(key, part);
      return;
    }
    if (!accepts(part) || this.covers(part)) return;
    const isEndless = this.changedIn.size > MAX_ROUNDS || this.parts.size > MAX_PARTS;
    const added = isEndless ? this.widen(part) : part;
    if (!accepts(added) || this.covers(added)) return;
    const { low, high } = this.find(added) ?? added;
    const hull = { low: Math.min(low, added.low), high: Math.max(high, added.high) };
    this.set(toKey(added), { ...added, ...hull });
  }

  private widen(amount: Amount): Amount {
    const { kind, isInside, change, reach } = amount;
    if (change !== 0) return { ...OPAQUE, kind, isInside };
    if (this.changedIn.size <= MAX_ROUNDS) return amount;
    return { ...UNKNOWN, kind, isInside, reach: (reach ?? Infinity) <= 1 ? 1 : this.rounds.reach };
  }

  private find(amount: Amount): Amount | undefined {
    const found = this.parts.get(toKey(amount));
    return found && isAmount(found) ? found : undefined;
  }

  private covers(amount: Amount): boolean {
    const found = this.find(amount);
    return found !== undefined && found.low <= amount.low && found.high >= amount.high;
  }

  private set(key: unknown, part: Part): void {
    this.parts.set(key, part);
    this.changedIn.add(this.rounds.round);
    this.rounds.hasChanged = true;
  }
}

function toKey({ kind, isInside, change, noise, reach, isRandom, isLoose, grain }: Amount): string {
  return `${kind} ${isInside} ${change} ${noise} ${reach} ${!isRandom} ${!isLoose} ${grain}`;
}
