/**
 * The features of a state: a table with one column for each field and each type of message, and
 * one entry for each node. It is coarse, so that a search can reach most of its values:
 *
 * - A number counts only as zero, as the largest in its column, or as smaller. The terms 3, 3, 2
 *   and the terms 9, 9, 7 are therefore the same.
 * - A message in flight counts for its sender, as older than the sender's state, as current, or as
 *   newer. It is newer if the sender has forgotten it in a crash.
 */
import { getInt, getItem } from '../../base/checked.ts';
import { dropExact } from '../../conventions/exact.ts';
import type { MinimalModel } from '../../lesson/scenario.ts';
import { PairTable } from '../states/pair-table.ts';
import { getValue, type Row } from '../states/rows.ts';
import type { StateSpace } from '../states/space.ts';
import { hash64, mix32, ValueMap } from '../states/values.ts';
import { listFields, summarise, type Field, type Roles, type Summary } from './summary.ts';

export interface Column {
  /** The top-level field, as a claim reads it, or the type of the messages. */
  readonly field: string;
  readonly isMessage: boolean;
  /** A hash for each node, in the state that was read last. */
  readonly entries: Int32Array;
  /** A hash of the entries. */
  hash: number;
  /** True if the entries differ from those of the state that was read before. */
  hasChanged: boolean;
  /** Among the numbers of all nodes. */
  largest: number;
  /** In the state that was read before. */
  largestBefore: number;
}

interface ColumnSummary extends Summary {
  readonly column: Column;
}

/** The field of the column for what the claims remember of the history. */
export const MEMORY = '$memory';

/** Further fields share the last column. */
const MAX_COLUMNS = 48;

export class Features {
  readonly columns: Column[] = [];
  /** A hash of each node's role. */
  readonly roleHashes: Int32Array;
  private readonly memory: Column;
  private readonly roles: Roles;
  private readonly byName = new Map<string, Column>();
  private readonly summaries = new ValueMap<readonly ColumnSummary[]>();
  /** By the value numbers of a message and of its sender. */
  private readonly ages = new PairTable();

  constructor(
    { nodes }: MinimalModel,
    private readonly space: StateSpace,
  ) {
    const { stage } = space;
    this.roles = new Map(nodes.map(({ name, parts }) => [name, parts[0]?.name ?? name]));
    this.roleHashes = Int32Array.from(stage.first.nodes, (value) => {
      return hash64(this.roles.get(stage.nodes.get(value).view.name) ?? '')[0];
    });
    this.memory = this.getColumn([MEMORY], false);
  }

  read(row: Row): void {
    const { space, columns } = this;
    const nodes = space.surroundings;
    for (const column of columns) {
      for (let node = 0; node < nodes; node++) column.entries[node] = 0;
      column.largestBefore = column.largest;
      column.largest = -Infinity;
    }
    for (let node = 0; node < nodes; node++) {
      for (const summary of this.summariseNode(getValue(row, node))) addNumbers(summary);
    }
    for (let node = 0; node < nodes; node++) {
      for (const summary of this.summaries.get(getValue(row, node))) {
        const { entries } = summary.column;
        entries[node] = (entries[node] ?? 0) + hashRanks(summary);
      }
    }
    for (let position = space.messages; position < row.length; position++) {
      this.addMessage(getValue(row, position), row);
    }
    this.memory.entries.fill(space.values.high[getValue(row, space.memory)] ?? 0);
    for (const column of columns) {
      let hash = 0;
      for (let node = 0; node < nodes; node++) hash = combine(hash, column.entries[node] ?? 0);
      column.hasChanged = hash !== column.hash;
      column.hash = hash;
    }
  }

  /** Of several messages of one type, the newest counts. */
  private addMessage(message: number, row: Row): void {
    const { from, view } = this.space.stage.messages.get(message);
    if (!this.summaries.has(message)) {
      this.summaries.set(message, [
        this.summarise([[view.type], dropExact(view.payload)], view.to, true),
      ]);
    }
    const summary = getItem(this.summaries.get(message), 0);
    const sender = getValue(row, from);
    let age = this.ages.get(message, sender);
    if (age < 0) {
      age = compareAge(summary, this.summaries.get(sender));
      this.ages.add(message, sender, age);
    }
    const { entries } = summary.column;
    entries[from] = Math.max(getInt(entries, from), age);
  }

  private summariseNode(value: number): readonly ColumnSummary[] {
    const { summaries } = this;
    if (!summaries.has(value)) {
      const { view } = this.space.stage.nodes.get(value);
      const fields = listFields(view, this.roles);
      summaries.set(
        value,
        fields.map((field) => this.summarise(field, view.name, false)),
      );
    }
    return summaries.get(value);
  }

  private summarise(field: Field, self: string, isMessage: boolean): ColumnSummary {
    const { shape, numbers, keys } = summarise(field, self, this.roles);
    return { shape, numbers, keys, column: this.getColumn(field[0], isMessage) };
  }

  private getColumn(path: readonly string[], isMessage: boolean): Column {
    const { columns, byName } = this;
    const name = [isMessage, ...path].join();
    const known = byName.get(name) ?? columns[MAX_COLUMNS - 1];
    if (known) return known;
    const column: Column = {
      field: getItem(path, 0),
      isMessage,
      entries: new Int32Array(this.roleHashes.length),
      hash: 0,
      hasChanged: false,
      largest: -Infinity,
      largestBefore: -Infinity,
    };
    byName.set(name, column);
    columns.push(column);
    return column;
  }
}

export function combine(hash: number, word: number): number {
  return (Math.imul(hash ^ (hash >>> 15), 0x9e3779b1) + word) | 0;
}

function addNumbers({ column, numbers }: ColumnSummary): void {
  for (const number of numbers) if (number > column.largest) column.largest = number;
}

function hashRanks({ column, numbers, shape }: ColumnSummary): number {
  if (numbers.length === 0) return shape;
  let hash = shape;
  for (const number of numbers) {
    const rank = number === column.largest ? 1 : 3;
    hash = combine(hash, number === 0 ? 0 : rank);
  }
  return mix32(hash);
}

/**
 * Compares a message's numbers with its sender's numbers of the same names. Returns 1 if they are
 * smaller or there are none, 2 if one is equal, and 3 if one is larger.
 */
function compareAge({ numbers, keys }: Summary, sender: readonly Summary[]): number {
  const scalars = sender.filter((one) => one.numbers.length === 1);
  return numbers.reduce((age, number, index) => {
    const own = scalars.find((one) => one.keys[0] === keys[index])?.numbers[0] ?? Infinity;
    return Math.max(age, 2 + Math.sign(number - own));
  }, 1);
}
