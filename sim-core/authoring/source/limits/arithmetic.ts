/** Arithmetic on courses, and the rule for when a test has settled. */
import type { AnyNode } from 'acorn';
import type { Crossing, Observations } from '../../../conventions/courses.ts';
import { getOrAdd } from '../../../base/get-or-add.ts';
import { Odds, raise } from './odds.ts';
import { createRange, isUnbounded, listOwn, moves, OPAQUE, UNKNOWN } from './value.ts';
import type { Amount, Value } from './value.ts';
import { Windows } from './windows.ts';

const OPERATIONS: Record<string, (a: number, b: number) => number> = {
  '+': (a, b) => a + b,
  '*': (a, b) => a * b,
  '/': (a, b) => a / b,
  '**': raise,
  '<<': (a, b) => a * raise(2, b),
};

/** A random outcome is taken to have occurred after this many chances for it. */
const CHANCES = 10;

/** Loops up to this length, as over the nodes, are taken to follow each other and not to nest. */
const SHORT_COUNT = 5;

/** A steady trend is this many times its error. */
const STEADY = 3;

const INT32 = 0x8000_0000;

export class Arithmetic {
  readonly crossings: Crossing[] = [];
  readonly odds = new Odds();
  private readonly windows = new Windows();
  /** The expression or statement that is being read. */
  site: AnyNode | null = null;
  /** True if a test may still get an outcome that the run has not seen. */
  private hasOpenTest = false;
  /** By reach: cycles and counts. Their combinations must fit into it. */
  private readonly lengths = new Map<number, number[]>();

  constructor(private readonly observed: Pick<Observations, 'draws' | 'tries' | 'clocks'>) {}

  get hasSettled(): boolean {
    const fits = ([reach, all]: [number, number[]]) =>
      all.reduce((product, length) => product * length, 1) <= reach;
    const { draws, tries = Infinity, clocks } = this.observed;
    const combinations = this.odds.countCombinations();
    const hasDrawn =
      (combinations === 1 || combinations <= draws / CHANCES) &&
      (tries === Infinity || this.odds.countStreakDraws() <= tries / CHANCES);
    const hasHit = clocks.every(({ steps = 0 }) => this.windows.odds <= steps / CHANCES);
    return !this.hasOpenTest && hasDrawn && hasHit && [...this.lengths].every(fits);
  }

  doubt(): void {
    this.hasOpenTest = true;
  }

  compute(operator: string, left: Value, right: Value): Amount[] {
    const results = listFollowed(left).flatMap((a) =>
      listFollowed(right).flatMap((b) => this.apply(operator, a, b)),
    );
    // The other parts may still lead to a crossing.
    if (isOpaque(left) || isOpaque(right)) return [...results.filter(isMoving), OPAQUE];
    // A word before or after a number leaves the number as it is.
    return results.length === 0 && operator === '+' ? listOwn([...left, ...right]) : results;
  }

  /** Notes a comparison. */
  compare(left: Value, right: Value, isEquality = true): void {
    const differences = listDifferences(left, right, isEquality);
    this.hasOpenTest ||= isOpaque(left) || isOpaque(right);
    // The order of texts is not that of their numbers.
    this.hasOpenTest ||= !isEquality && (isTextLimit(left, right) || isTextLimit(right, left));
    this.hasOpenTest ||= isBeyond(left, right) || isBeyond(right, left);
    const open = differences.filter((one) => !this.isSettled(one));
    this.hasOpenTest ||= open.length > 0;
    for (const one of open) this.addCrossing(one, [...left, ...right]);
    const times = differences.filter(({ grain }) => grain !== undefined);
    const constant = times.length > 0 ? findGreatest([...left, ...right]) : 0;
    for (const one of times) this.windows.addTest(one, constant, isEquality);
    const drawn = differences.filter(
      ({ isRandom, low, high }) => isRandom && low <= 0 && high >= 0,
    );
    const odds = Math.max(1, ...drawn.map(({ low, high }) => high - low + 1));
    this.odds.addTest(odds, this.site?.type === 'MemberExpression' ? 'index' : 'draw');
    const counts = differences.filter(({ reach, noise }) => reach !== undefined && !noise);
    for (const [reach, alike] of Map.groupBy(counts, (one) => one.reach ?? 0)) {
      const length = Math.max(...alike.map(getDistance));
      this.odds.addCount(length);
      if (reach < Infinity) this.addLength(reach, length, length <= SHORT_COUNT);
    }
  }

  /** Notes a test of truth. */
  test(value: Value): void {
    this.compare(value, [createRange(0)]);
  }

  /** Returns the smaller or the greater value. */
  select(left: Value, right: Value): Value {
    const open = listDifferences(left, right, false).filter((one) => !hasPassed(one));
    for (const one of open) this.addCrossing(one, [...left, ...right]);
    return [...left, ...right, ...(open.length > 0 ? [OPAQUE] : [])];
  }

  /** A slow number may not have reached its next integer. */
  round(amount: Amount): Amount {
    const { low, high, change, grain } = amount;
    if (change === 0 || Math.abs(change) >= 2)
      return { ...amount, low: Math.floor(low), high: Math.ceil(high), grain: grain && 1 };
    this.addCycle(amount, Math.trunc(low) + Math.sign(change));
    return OPAQUE;
  }

  /** Notes the first of many limits, which one jump of the clock does not pass. */
  private addCycle(amount: Amount, first: number): void {
    this.addCrossing({ ...add(amount, createRange(-first)), clock: undefined }, [amount]);
  }

  private addCrossing(difference: Amount, operands: Value): void {
    const time = findCrossing(difference);
    const { site } = this;
    const speed = Math.abs(difference.change);
    const isFixed = listOwn(operands).some(({ change }) => Math.abs(change) === speed);
    // A number that changes often, but has barely moved, is on its way to nothing.
    const { noise, steps = 0, clock } = difference;
    if (speed <= noise && steps > CHANCES * noise && steps < Infinity) return;
    const isSteady = isFixed && speed > STEADY * noise;
    const wait = clock === undefined ? null : (time - 1) * clock;
    if (site && Number.isFinite(time))
      this.crossings.push({ site, time, steps, isFixed, isSteady, wait });
  }

  private isSettled(difference: Amount): boolean {
    const { change, reach } = difference;
    if (change !== 0) return hasPassed(difference);
    return getDistance(difference) <= (reach ?? Infinity);
  }

  /** @param isShared true if it adds nothing to another one of the same length */
  private addLength(reach: number, length: number, isShared: boolean): void {
    const all = getOrAdd(this.lengths, reach, () => []);
    if (!isShared || !all.includes(length)) all.push(length);
  }

  private apply(operator: string, a: Amount, b: Amount): Amount | Amount[] {
    if (operator === '-') return add(a, negate(b));
    if (operator === '+') return add(a, b);
    if (operator === '%') return this.findRemainder(a, b);
    if (operator === '*' && b.change !== 0) return scale(b, a);
    if (a.change === 0 && b.change === 0) return combine(operator, a, b);
    if (operator === '/')
      return b.change === 0 ? scale(a, combine('/', createRange(1), b)) : OPAQUE;
    if (operator === '*') return scale(a, b);
    const [moving, other] = a.change === 0 ? [b, a] : [a, b];
    // In `1 << n`, the word's end is no limit for `n` itself.
    const isShiftCount = operator === '<<' && moving === b;
    const limit = other.change === 0 && !isShiftCount ? findBitLimit(operator, other.high) : NaN;
    if (limit > 0) this.addCycle(moving, limit);
    return OPAQUE;
  }

  private findRemainder(a: Amount, b: Amount): Amount {
    const length = Math.max(-b.low, b.high);
    const reach =
      a.change === 0
        ? (a.reach ?? Infinity)
        : Math.min(Math.abs(a.change) / 2, a.steps ?? Infinity);
    if (b.change === 0 && length > reach) this.addCycle(a, length);
    if (b.change !== 0 || !(length <= reach)) return OPAQUE;
    this.addLength(reach, length, true);
    const { isRandom = false, grain } = a;
    return { ...createRange(a.low < 0 ? -length : 0, length), isRandom, grain };
  }
}

export function negate(amount: Amount): Amount {
  return { ...amount, low: -amount.high, high: -amount.low, change: 0 - amount.change };
}

/** Returns the value at which a number gains a bit that the operation keeps or loses. */
function findBitLimit(operator: string, operand: number): number {
  if (operator === '&') return operand + 1;
  if (operator.startsWith('>>') && operand > 0) return raise(2, operand);
  return operator === '**' ? NaN : INT32;
}

function listDifferences(left: Value, right: Value, isEquality: boolean): Amount[] {
  // A script's count of its requests comes back in each reply.
  const isEcho = (a: Amount, b: Amount) =>
    isEquality && a.reach !== undefined && a.noise === 0 && Math.abs(b.change) > 0;
  return listOwn(left).flatMap((a) =>
    listOwn(right).flatMap((b) => (isEcho(a, b) || isEcho(b, a) ? [] : add(a, negate(b)))),
  );
}

function listFollowed(value: Value): Amount[] {
  return listOwn(value).filter(({ change }) => !Number.isNaN(change));
}

function isMoving({ change }: Amount): boolean {
  return change !== 0;
}

/** It may also be a word, a boolean or null. */
function isOpaque(value: Value): boolean {
  return listOwn(value).some(({ change }) => Number.isNaN(change));
}

function isTextLimit(limit: Value, value: Value): boolean {
  return listOwn(limit, 'size').length > 0 && !moves(limit) && moves(listOwn(value));
}

/** Returns the size of the greatest number that does not move. */
function findGreatest(value: Value): number {
  const constants = listOwn(value).filter((one) => !isMoving(one) && one.grain === undefined);
  return Math.max(0, ...constants.map(getDistance));
}

/** True if a loose number is compared with a limit that it has not been seen to reach. */
function isBeyond(value: Value, limits: Value): boolean {
  const loose = listOwn(value).filter(({ isLoose }) => isLoose);
  const isReached = (limit: Amount) =>
    limit.change !== 0 || loose.some(({ low, high }) => low <= limit.low && limit.high <= high);
  return loose.length > 0 && !listOwn(limits).every(isReached);
}

/**
 * Returns when a difference reaches zero. Two numbers that move together never do. A count of some
 * items of a growing collection has no known speed.
 */
function findCrossing(difference: Amount): number {
  const { low, high, change, noise, reach = 0 } = difference;
  if (change !== 0) return -(change > 0 ? low : high) / change;
  return noise > 0 || reach <= 1 ? Infinity : getDistance(difference) / reach;
}

function getDistance({ low, high }: Amount): number {
  return Math.max(1, -low, high);
}

/** True if a difference stays as it is, or has moved away from zero for most of the second half. */
function hasPassed({ low, high, change }: Amount): boolean {
  const early = change / 4;
  return change === 0 || (change > 0 && low + early >= 0) || (change < 0 && high + early <= 0);
}

function add(a: Amount, b: Amount): Amount {
  if (a.change === 0 && b.change === 0) return combine('+', a, b);
  const change = a.change + b.change;
  const noise = a.noise + b.noise;
  const isCount = (one: Amount) => one.reach !== undefined && one.noise === 0;
  if (Number.isNaN(change) || isCount(a) || isCount(b)) return OPAQUE;
  const range = createRange(a.low + b.low, a.high + b.high);
  const clock = a.change === 0 ? b.clock : b.change === 0 ? a.clock : undefined;
  const steps = Math.min(a.steps ?? Infinity, b.steps ?? Infinity);
  const grain = a.grain ?? b.grain;
  if (Math.abs(change) > noise || a.change === 0 || b.change === 0)
    return { ...range, change, noise, steps, clock, grain };
  // Two numbers move together. If one is really an old copy, it has fallen this far behind.
  return { ...range, noise, grain, reach: Math.abs(a.change) + noise };
}

/** Returns one course for each end of the factor's range. */
function scale(moving: Amount, factor: Amount): Amount[] {
  if (factor.change !== 0 || factor.reach !== undefined || isUnbounded(factor)) return [OPAQUE];
  return [factor.low, factor.high].map((by) => ({
    ...combine('*', moving, createRange(by)),
    steps: moving.steps ?? Infinity,
    clock: moving.clock,
    grain: moving.grain && moving.grain * Math.abs(by),
    change: moving.change * by,
    noise: moving.noise * Math.abs(by),
  }));
}

/** Combines the ranges of two numbers that do not move. */
function combine(operator: string, a: Amount, b: Amount): Amount {
  const operate = OPERATIONS[operator];
  const corners = [a.low, a.high].flatMap((x) =>
    [b.low, b.high].map((y) => operate?.(x, y) ?? NaN),
  );
  const hasPole = operator === '/' && b.low <= 0 && b.high >= 0;
  const reaches = [a.reach ?? [], b.reach ?? []].flat();
  // The steps of a count are known only as long as it is not scaled.
  const isLost = hasPole || isUnbounded(a) || (reaches.length > 0 && operator !== '+');
  return {
    ...(isLost ? UNKNOWN : createRange(Math.min(...corners), Math.max(...corners))),
    noise: Math.max(a.noise, b.noise),
    isRandom: Boolean(a.isRandom || b.isRandom),
    isLoose: Boolean(a.isLoose || b.isLoose),
    grain: operator === '+' ? (a.grain ?? b.grain) : undefined,
    ...(reaches.length > 0 && { reach: Math.min(...reaches) }),
  };
}
