/**
 * The search for an order of each key's writes that leaves the dependency graph without a cycle.
 * If version a precedes version b, then a's writer and a's readers precede b's writer. Choosing
 * between that and the opposite, for all pairs, is NP-complete (Papadimitriou, 1979).
 *
 * The search keeps one order of all transactions, and repairs the pairs that this order gets wrong.
 * It first makes the choices whose opposite would close a cycle, and only then guesses. If neither
 * order of a pair is possible, it reverses the latest guess that is to blame, and keeps the
 * unrelated ones (Ginsberg, "Dynamic Backtracking", 1993). A budget limits the steps.
 */
import { assert } from '../../base/assert.ts';
import { SERIAL, SNAPSHOTS, toArc, toArcs, type Layout } from './arcs.ts';
import type { DependencyGraph, Edge, Version } from './graph.ts';
import type { Level } from './levels.ts';
import { MovingOrder, type OrderArc } from './moving-order.ts';
import type { Transaction } from './transaction.ts';

export type WriteOrderResult =
  | { readonly answer: 'found' | 'gave up' }
  /** The edges close a cycle. Each stands for a choice whose opposite leads to a cycle too. */
  | { readonly answer: 'none'; readonly edges: readonly Edge[] };

type Pair = readonly [earlier: Version, later: Version];

interface Choice {
  readonly number: number;
  readonly pair: Pair;
  readonly arcs: OrderArc<Choice>[];
  /** The guesses that this choice follows from. A guess has only itself. */
  readonly guesses: Set<Choice>;
  /** For a guess: the choices that follow from it, including itself. */
  readonly consequences: Choice[];
}

/** @param graph it has no cycle that the level forbids */
export function searchWriteOrders(
  transactions: readonly Transaction[],
  graph: DependencyGraph,
  level: Level,
  budget: number,
): WriteOrderResult {
  const layout = level === 'snapshot-isolation' ? SNAPSHOTS : SERIAL;
  const timed = createOrder(transactions, graph, layout, true);
  const isStrict = level === 'strict-serializable';
  // Most databases respect real time unasked, and real time leaves far fewer choices.
  if (!isStrict && timed.isAcyclic) {
    const result = new WriteOrderSearch(graph.unordered, timed, layout).run(budget);
    if (result.answer === 'found') return result;
  }
  const order = isStrict ? timed : createOrder(transactions, graph, layout, false);
  assert(order.isAcyclic, 'the known dependencies have been checked for cycles');
  return new WriteOrderSearch(graph.unordered, order, layout).run(budget);
}

/** For real time, a chain has one node for each completion. */
function createOrder(
  transactions: readonly Transaction[],
  { edges, size }: DependencyGraph,
  layout: Layout,
  hasRealTime: boolean,
): MovingOrder<Choice> {
  const arcs: OrderArc<Choice>[] = toArcs(edges, layout).filter(({ edge }) => edge);
  const completed = transactions.filter(({ ended }) => hasRealTime && ended !== Infinity);
  completed.sort((a, b) => a.ended - b.ended);
  const chain = size * layout.width;
  const times = new Float64Array(chain + completed.length).fill(-1);
  completed.forEach(({ id }, index) => {
    arcs.push({ from: layout.getCommit(id), to: chain + index });
    if (index > 0) arcs.push({ from: chain + index - 1, to: chain + index });
  });
  let before = 0;
  for (const { id, begun, ended } of transactions) {
    const snapshot = layout.getSnapshot(id);
    const commit = layout.getCommit(id);
    times[commit] = ended === Infinity ? begun : ended;
    times[snapshot] = times[commit];
    if (snapshot !== commit) arcs.push({ from: snapshot, to: commit });
    while ((completed[before]?.ended ?? Infinity) < begun) before++;
    if (before > 0 && begun >= 0) arcs.push({ from: chain + before - 1, to: snapshot });
  }
  return new MovingOrder(times, arcs);
}

function listEdges([earlier, { write: to }]: Pair): Edge[] {
  return [earlier.write, ...earlier.reads]
    .filter(({ by }) => by !== to.by)
    .map((from) => {
      const kind = from === earlier.write ? 'ww' : 'rw';
      return { source: from.by.id, target: to.by.id, kind, from, to, basis: 'inferred' };
    });
}

class WriteOrderSearch {
  private readonly choices = new Set<Choice>();
  private made = 0;
  private steps = 0;
  /** A pair that closes a cycle, and whose opposite is impossible too, whatever the guesses. */
  private failure: Pair | null = null;
  /** For each key, its versions in the order of their commits. */
  private readonly keys: Version[][];

  constructor(
    keys: readonly (readonly Version[])[],
    private readonly order: MovingOrder<Choice>,
    private readonly layout: Layout,
  ) {
    this.keys = keys.map((versions) => [...versions]);
  }

  run(budget: number): WriteOrderResult {
    for (let mayGuess = false; ;) {
      const pairs = this.listWrongPairs();
      if (pairs.length === 0) return { answer: 'found' };
      const before = this.made;
      for (const pair of pairs) {
        if (this.steps + this.order.steps > budget) return { answer: 'gave up' };
        if (!this.isRight(pair) && !this.isRight(reverse(pair))) this.repair(pair, mayGuess);
        if (!this.failure) continue;
        const forced = [...this.choices].filter(({ guesses }) => guesses.size === 0);
        const edges = [...forced.map((one) => one.pair), this.failure].flatMap(listEdges);
        return { answer: 'none', edges };
      }
      mayGuess = this.made === before;
    }
  }

  /** If all consecutive versions are right, then so are all pairs. */
  private listWrongPairs(): Pair[] {
    const getPosition = ({ write }: Version): number =>
      this.order.positions[this.layout.getCommit(write.by.id)]!;
    const pairs: Pair[] = [];
    for (const versions of this.keys) {
      versions.sort((a, b) => getPosition(a) - getPosition(b));
      this.steps += versions.length;
      for (let index = 1; index < versions.length; index++) {
        const pair = [versions[index - 1]!, versions[index]!] as const;
        if (!this.isRight(pair)) pairs.push(pair);
      }
    }
    return pairs;
  }

  private isRight([earlier, later]: Pair): boolean {
    const { getSnapshot, getCommit } = this.layout;
    const first = earlier.write.by.id;
    const second = later.write.by.id;
    return (
      this.order.isBefore(getCommit(first), getSnapshot(second)) &&
      earlier.reads.every(({ by: { id } }) => {
        return id === second || this.order.isBefore(getSnapshot(id), getCommit(second));
      })
    );
  }

  private repair(pair: Pair, mayGuess: boolean): void {
    const against = this.findObstacle(pair);
    const againstReverse = this.findObstacle(reverse(pair));
    if (against && againstReverse) this.backtrack(pair, new Set([...against, ...againstReverse]));
    else if (against) this.choose(reverse(pair), against);
    else if (againstReverse || mayGuess) this.choose(pair, againstReverse);
  }

  /** Returns the guesses in a cycle that this order of the pair would close, or null if none. */
  private findObstacle([earlier, later]: Pair): Set<Choice> | null {
    const { getSnapshot, getCommit } = this.layout;
    const first = earlier.write.by.id;
    const second = later.write.by.id;
    const readers = earlier.reads.map(({ by }) => by.id).filter((id) => id !== second);
    const path =
      this.order.findPath(getSnapshot(second), [getCommit(first)]) ??
      this.order.findPath(getCommit(second), readers.map(getSnapshot));
    return path && new Set(path.flatMap(({ guesses }) => [...guesses]));
  }

  /** @param reasons the guesses that force this choice, or null if it is a guess itself */
  private choose(pair: Pair, reasons: Set<Choice> | null): void {
    const guesses = reasons ?? new Set();
    const choice: Choice = { number: this.made++, pair, arcs: [], guesses, consequences: [] };
    if (!reasons) guesses.add(choice);
    for (const guess of guesses) guess.consequences.push(choice);
    this.steps += guesses.size;
    this.choices.add(choice);
    for (const edge of listEdges(pair)) {
      const { from, to } = toArc(edge, this.layout);
      const arc = { from, to, owner: choice };
      choice.arcs.push(arc);
      this.order.add(arc);
    }
  }

  /** @param blamed guesses that cannot all be right */
  private backtrack(stuck: Pair, blamed: Set<Choice>): void {
    let pair = stuck;
    while (blamed.size > 0) {
      const latest = [...blamed].reduce((a, b) => (a.number > b.number ? a : b));
      blamed.delete(latest);
      for (const choice of latest.consequences) {
        if (this.choices.delete(choice)) for (const arc of choice.arcs) this.order.remove(arc);
      }
      pair = reverse(latest.pair);
      const obstacle = this.findObstacle(pair);
      if (!obstacle) return this.choose(pair, blamed);
      for (const guess of obstacle) blamed.add(guess);
    }
    this.failure = pair;
  }
}

function reverse([earlier, later]: Pair): Pair {
  return [later, earlier];
}
