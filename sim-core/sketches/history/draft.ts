/** Random histories for the generator: the calls, their columns, and the results of the reads. */
import { getItem } from '../../base/checked.ts';
import type { Dice } from '../notation/dice.ts';
import type { Consistency } from '../notation/history.ts';

export interface Plan {
  readonly process: number;
  readonly isWrite: boolean;
  readonly key: string;
}

export interface DraftCall extends Plan {
  readonly value: number;
  readonly start: number;
  readonly end: number;
}

interface Size {
  readonly processes: number;
  readonly calls: number;
  readonly keys: readonly string[];
}

/** The columns of `C1: `. */
export const MARGIN = 4;

/** From the first to the last bar of `|--Wx1--|`. */
const MIN_LENGTH = 8;

/**
 * Returns the calls of each process in its own order. A process tends to write first, and then to
 * turn to another key.
 */
export function planCalls(dice: Dice, { processes, calls, keys }: Size): Plan[] {
  const rows = shuffle(dice, [...Array(processes).keys()]);
  const plans: Plan[] = [];
  for (let index = 0; index < calls; index += 1) {
    const process = index < processes + 2 ? getItem(rows, index % processes) : dice.pick(rows);
    const previous = plans.findLast((plan) => plan.process === process);
    const first = dice.pick(keys);
    const key = first === previous?.key ? dice.pick(keys) : first;
    plans.push({ process, key, isWrite: dice.below(4) < (previous ? 1 : 3) });
  }
  return plans;
}

/**
 * Returns the calls in order of invocation. The writes to a key write 1, 2 and so on, and the reads
 * return 0. Any two bars are at least two columns apart, so no overlap is in doubt.
 */
export function layOutCalls(dice: Dice, plans: readonly Plan[]): DraftCall[] {
  const waiting = [...plans];
  const calls: DraftCall[] = [];
  const open = new Map<number, Omit<DraftCall, 'end'>>();
  const written: string[] = [];
  let column = MARGIN - 2;
  let isAfterEnd = false;
  while (waiting.length + open.size > 0) {
    // A process with many calls left moves more often, so that the rows end close together.
    const { process } = dice.pick([...waiting, ...open.values()]);
    const call = open.get(process);
    if (call) {
      column = Math.max(column + (isAfterEnd ? 2 : 3), call.start + MIN_LENGTH);
      calls.push(Object.assign(call, { end: column }));
      open.delete(process);
    } else {
      const { isWrite, key } = getItem(takeNext(waiting, process), 0);
      if (isWrite) written.push(key);
      const value = isWrite ? written.filter((other) => other === key).length : 0;
      column += isAfterEnd ? 3 : 2;
      open.set(process, { process, isWrite, key, value, start: column });
    }
    isAfterEnd = call !== undefined;
  }
  return calls.sort((a, b) => a.start - b.start);
}

/**
 * Gives the reads the results that a store of this kind could return.
 * @param consistency null for a linearizable store in which one read returns an old value
 */
export function simulate(
  dice: Dice,
  calls: readonly DraftCall[],
  consistency: Consistency | null,
): DraftCall[] {
  const order = consistency === 'sequential' ? interleave(dice, calls) : linearize(dice, calls);
  const writes = order.filter(({ isWrite }) => isWrite);
  const faulty = consistency === null ? shuffle(dice, calls).find(isInformedRead(calls)) : null;
  const replicas = calls.map(() => new Set<DraftCall>());
  const values = new Map<DraftCall, number>();
  for (const call of order) {
    // Only a causal store has a replica for each process. A replica may catch up with another.
    const replica = getItem(replicas, consistency === 'causal' ? call.process : 0);
    if (consistency === 'causal' && dice.below(2) === 0) {
      for (const write of getItem(replicas, dice.pick(calls).process)) replica.add(write);
    }
    const rivals = writes.filter(({ key }) => key === call.key);
    const seen = [0, ...rivals.filter((write) => replica.has(write)).map(({ value }) => value)];
    const stale = call === faulty ? seen.slice(0, -1) : [];
    if (call.isWrite) replica.add(call);
    else values.set(call, stale.length > 0 ? dice.pick(stale) : getItem(seen, seen.length - 1));
  }
  return calls.map((call) => ({ ...call, value: values.get(call) ?? call.value }));
}

/** A read can violate causality only if its process has learnt something before. */
function isInformedRead(calls: readonly DraftCall[]): (call: DraftCall) => boolean {
  return ({ isWrite, process, start }) => {
    return !isWrite && calls.some((one) => one.process === process && one.end < start);
  };
}

/** Orders the calls by a random point within each. */
function linearize(dice: Dice, calls: readonly DraftCall[]): DraftCall[] {
  const points = calls.map((call) => {
    return { call, at: call.start + dice.below(call.end - call.start) };
  });
  return points.sort((a, b) => a.at - b.at).map(({ call }) => call);
}

/** Keeps only the order within each process. */
function interleave(dice: Dice, calls: readonly DraftCall[]): DraftCall[] {
  const waiting = [...calls];
  return shuffle(dice, calls).flatMap(({ process }) => takeNext(waiting, process));
}

function takeNext<Item extends Plan>(waiting: Item[], process: number): Item[] {
  const next = waiting.findIndex((call) => call.process === process);
  return waiting.splice(next, 1);
}

export function shuffle<Item extends {}>(dice: Dice, items: readonly Item[]): Item[] {
  const left = [...items];
  return items.map(() => getItem(left.splice(dice.below(left.length), 1), 0));
}
