/**
 * The states from which a search continues. A *view* is one or two columns of the features, without
 * the order of the nodes, or the largest number in a column, because a bug may need a counter to
 * grow. Each value of a view is a *cell*, which keeps the shortest run to it.
 *
 * The search continues from the cell with the lowest cost: one that runs have rarely entered, that
 * has a short run, and whose view has few cells. Each large view thus gets about the same effort,
 * and a field with many values cannot take it all.
 */
import { getItem } from '../../base/checked.ts';
import { compareCosts, MinHeap } from '../../base/min-heap.ts';
import { PairTable } from '../states/pair-table.ts';
import { combine, MEMORY, type Column, type Features } from './features.ts';
import type { Checkpoint, Walk } from './walk.ts';

interface View {
  readonly index: number;
  readonly first: Column;
  readonly second: Column;
  /** The type of a column of messages, or null. */
  readonly messageType: string | null;
  size: number;
  /** A factor of the costs of its cells. */
  penalty: number;
}

interface Cell {
  readonly view: View;
  checkpoint: Checkpoint;
  depth: number;
  visits: number;
  /** The cost by which the heap orders the cell. */
  cost: number;
}

/** A state to continue from. */
export interface Lead {
  readonly checkpoint: Checkpoint;
  /** The type of the messages in flight that make the state rare, or null. */
  readonly messageType: string | null;
}

/** Added to each view's size. Otherwise a few trivial cells, such as of a flag, take most runs. */
const EXTRA_CELLS = 500;

/** The penalty of a view without a field that the claims read. */
const UNREAD_PENALTY = 16;

/** A counter can always grow, so its turn comes only when the other views are well covered. */
const COUNTER_PENALTY = 128;

/** Each of a run's first 64 steps adds 7% to the cost of its cell. */
const DEPTH_PENALTIES = [1];
while (DEPTH_PENALTIES.length <= 64) DEPTH_PENALTIES.push((DEPTH_PENALTIES.at(-1) ?? 1) * 1.07);

/** A cost in the heap may be out of date by this factor. */
const TOLERANCE = 1.2;

/** Estimated size of a cell, with its share of the checkpoints. */
const CELL_BYTES = 250;

export class Corpus {
  readonly cells: Cell[] = [];
  /** The number of times that a view was evaluated. */
  evaluations = 0;
  private readonly views: View[] = [];
  /** The views of the largest numbers. */
  private readonly counters: View[] = [];
  /** The columns that have had more than one value. Only these have views. */
  private readonly varying: Column[] = [];
  /** The first value of each column, or null once it has had another. */
  private readonly firstHashes = new Map<Column, number | null>();
  /** Indices of cells, by the index of the view and the hash of its value. */
  private readonly indices = new PairTable();
  private readonly heap = new MinHeap<Cell>(compareCosts);
  /** The state that is being recorded, once a cell needs it. */
  private checkpoint: Checkpoint | undefined;
  private readonly readFields = new Set([MEMORY]);

  constructor(private readonly features: Features) {}

  get bytes(): number {
    return this.cells.length * CELL_BYTES;
  }

  /** Prefers the views of fields that a claim has read. */
  prefer(fields: readonly string[]): void {
    const { readFields } = this;
    if (fields.every((field) => readFields.has(field))) return;
    for (const field of fields) readFields.add(field);
    for (const view of this.views) view.penalty = this.getPenalty(view.first, view.second);
  }

  /** Adds the walk's state to the views in which it differs from the state that was read before. */
  record(walk: Walk): void {
    const { features } = this;
    features.read(walk.row);
    if (this.varying.length < features.columns.length) this.addViews();
    this.checkpoint = undefined;
    for (const view of this.views) {
      if (view.first.hasChanged || view.second.hasChanged) {
        this.visit(view, hashView(view, features.roleHashes), walk);
      }
    }
    for (const view of this.counters) {
      const { largest, largestBefore } = view.first;
      if (largest > largestBefore) this.visit(view, largest | 0, walk);
    }
  }

  /** Returns the state of the cheapest cell, and counts that as a visit. */
  pick(): Lead | undefined {
    const { heap } = this;
    for (let cell = heap.first; cell; cell = heap.first) {
      const isCheapest = this.getCost(cell) <= cell.cost * TOLERANCE;
      if (isCheapest) cell.visits++;
      cell.cost = this.getCost(cell);
      heap.replaceFirst(cell);
      if (isCheapest) return { checkpoint: cell.checkpoint, messageType: cell.view.messageType };
    }
    return undefined;
  }

  private visit(view: View, key: number, walk: Walk): void {
    const { indices, cells } = this;
    const { depth } = walk;
    const index = indices.get(view.index, key);
    this.evaluations++;
    if (index < 0) {
      const checkpoint = (this.checkpoint ??= walk.save());
      const cell = { view, checkpoint, depth, visits: 0, cost: Infinity };
      indices.add(view.index, key, cells.push(cell) - 1);
      view.size++;
      cell.cost = this.getCost(cell);
      this.heap.add(cell);
      return;
    }
    const cell = getItem(cells, index);
    cell.visits++;
    // An equally short run takes over, because the first one may be a dead end.
    if (depth > cell.depth) return;
    cell.checkpoint = this.checkpoint ??= walk.save();
    cell.depth = depth;
  }

  private getCost({ view, depth, visits }: Cell): number {
    const ofDepth = DEPTH_PENALTIES[Math.min(depth, DEPTH_PENALTIES.length - 1)] ?? 1;
    return (1 + visits) * (view.size + EXTRA_CELLS) * view.penalty * ofDepth;
  }

  private getPenalty(...columns: readonly Column[]): number {
    return columns.some(({ field }) => this.readFields.has(field)) ? 1 : UNREAD_PENALTY;
  }

  private addViews(): void {
    const { views, counters, varying, firstHashes } = this;
    for (const column of this.features.columns) {
      const firstHash = firstHashes.get(column);
      if (firstHash === undefined) {
        firstHashes.set(column, column.hash);
        counters.push({ ...this.createView(column, column), penalty: COUNTER_PENALTY });
      } else if (firstHash !== null && firstHash !== column.hash) {
        firstHashes.set(column, null);
        varying.push(column);
        for (const other of varying) {
          if (!other.isMessage || !column.isMessage) views.push(this.createView(other, column));
        }
      }
    }
  }

  private createView(first: Column, second: Column): View {
    const index = this.views.length + this.counters.length;
    const messageType = [first, second].find(({ isMessage }) => isMessage)?.field ?? null;
    return { index, first, second, messageType, size: 0, penalty: this.getPenalty(first, second) };
  }
}

/** The sum does not depend on the order of the nodes. */
function hashView({ first, second }: View, roleHashes: Int32Array): number {
  let sum = 0;
  for (let node = 0; node < roleHashes.length; node++) {
    const entry = combine(first.entries[node] ?? 0, second.entries[node] ?? 0);
    const hash = entry ^ (roleHashes[node] ?? 0);
    sum = (sum + Math.imul(hash ^ (hash >>> 15), hash | 1)) | 0;
  }
  return sum;
}
