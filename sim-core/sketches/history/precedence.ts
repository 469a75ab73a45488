/**
 * The precedences that a student can read off a history: real time or program order, and a write
 * before the reads of its value. Explanations are built from them.
 */
import { getItem } from '../../base/checked.ts';
import { precedes } from './columns.ts';
import type { Consistency, Filling, History } from '../notation/history.ts';
import { evaluate } from './terms.ts';

export class Precedences {
  /** Each call's first argument, or else its result. It is null for a read that never returns. */
  readonly values: readonly (string | null)[];
  /** The write that each read must have read, or null for the initial value. */
  readonly sources = new Map<number, number | null>();
  /** The reads whose value no call writes. */
  readonly unwritten: number[] = [];
  /** The writes that certainly took effect. */
  readonly writes: readonly number[];
  private readonly successors: readonly (readonly number[])[];
  private readonly trees = new Map<number, Map<number, number>>();

  constructor(
    readonly history: History,
    filling: Filling,
    readonly consistency: Consistency,
  ) {
    const { calls, initial } = history;
    this.values = calls.map(({ args: [written], result }) => {
      const term = written ?? result;
      return term && evaluate(term, filling);
    });
    const writes = [...calls.keys()].filter((call) => calls[call]?.operation === 'write');
    for (const [read, { operation, key }] of calls.entries()) {
      const value = this.values[read];
      if (operation !== 'read' || value === null) continue;
      const equal = writes.filter((one) => calls[one]?.key === key && this.values[one] === value);
      const [source, second] = initial.get(key) === value ? [null, ...equal] : equal;
      if (source === undefined) this.unwritten.push(read);
      else if (second === undefined) this.sources.set(read, source);
    }
    const observed = new Set(this.sources.values());
    this.writes = writes.filter((write) => calls[write]?.end !== null || observed.has(write));
    this.successors = calls.map((_, first) => {
      return [...calls.keys()].filter((second) => {
        return this.isInOrder(first, second) || this.sources.get(second) === first;
      });
    });
  }

  /** True if real time or program order, whichever counts, puts `first` before `second`. */
  isInOrder(first: number, second: number): boolean {
    const a = getItem(this.history.calls, first);
    const b = getItem(this.history.calls, second);
    return (this.consistency === 'linearizable' || a.process === b.process) && precedes(a, b);
  }

  /** Returns a shortest chain of precedences with both ends, or null. The ends may be one call. */
  findPath(first: number, last: number): number[] | null {
    const parents = this.trees.get(first) ?? searchBreadthFirst(first, this.successors);
    this.trees.set(first, parents);
    return tracePath(parents, first, last);
  }
}

/** Returns the node from which each reachable node is first reached. */
export function searchBreadthFirst(
  root: number,
  successors: readonly (readonly number[])[],
): Map<number, number> {
  const parents = new Map<number, number>();
  const queue = [root];
  for (const node of queue) {
    for (const next of getItem(successors, node)) {
      if (parents.has(next)) continue;
      parents.set(next, node);
      queue.push(next);
    }
  }
  return parents;
}

export function tracePath(
  parents: ReadonlyMap<number, number>,
  root: number,
  last: number,
): number[] | null {
  const path = [last];
  for (let node = parents.get(last); node !== undefined; node = parents.get(node)) {
    path.unshift(node);
    if (node === root) return path;
  }
  return null;
}
