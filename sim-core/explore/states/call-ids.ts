/**
 * Call ids in the key of a state. Each call of a user's protocol gets a new id, so a poller would
 * never repeat a state. The runtime only asks whether an id is one that its caller awaits, and an
 * id that is not awaited now never will be. A key therefore says only that, and omits the counter:
 *
 *     calls: 7, awaits A#7 | reply A#7, reply A#5     becomes     awaits A#! | reply A#!, reply A#-
 *
 * A node that serves requests, or a machine, can await several calls. The key names what awaits
 * each, as in `A#!book from B`. Unlike a position in a list, that name follows a renaming of B.
 *
 * As with symmetry, the search expands the state as it was reached, so every path is a real run.
 *
 * A caller keeps its exact ids if the user's code reads one (`authoring/program/call-id-reads.ts`),
 * or if the user's own data has a text that looks like one. The keys so far are then outdated.
 */
import { getItem } from '../../base/checked.ts';
import { getFields } from '../../base/text/fields.ts';
import { SET } from '../../conventions/packed.ts';
import type { DerivedModel } from '../../lesson/derived-model.ts';
import { listAwaitedCalls } from '../../trace/words/user-script.ts';
import { listIds, type CallId } from './id-texts.ts';
import { newRow, type Row } from './rows.ts';
import type { StateSpace } from './space.ts';
import { ENTRY_BYTES, ValueMap } from './values.ts';

/** The call ids of one node or message. */
interface PieceIds extends KeyTree {
  /** The piece's own node, or -1 for a message. */
  readonly node: number;
  /** The calls that this node awaits, as each call's number followed by its mark. */
  readonly awaited: readonly number[];
  /** The distinct ids of other nodes, as each caller's index followed by the call's number. */
  readonly foreign: readonly number[];
}

/** The keys of a piece. The tree has a level for each foreign id whose mark has a name. */
interface KeyTree {
  /** Indexed by a bit mask of the foreign ids that scripts await. */
  readonly keys: number[];
  /** By the id's mark and position. */
  next?: Map<number, KeyTree>;
}

/** A mark is an index of the text that replaces a call's number. These two are always present. */
const OLD = 0;
const OF_SCRIPT = 1;

const LONE_COUNTER = /,"\$ghost":\{"calls":\d+\}|"\$ghost":\{"calls":\d+\},?/g;
const COUNTER = /(?<="\$ghost":\{)"calls":\d+,/g;

/** A mask has one bit for each foreign id. A piece with more keeps them all exact. */
const MAX_FOREIGN_IDS = 30;

/**
 * Most pieces have at most one foreign id. For speed, a table has these columns for each value: the
 * call that a script awaits, the caller and number of that id, and the keys if it is not and if it
 * is awaited. The first column is `SEVERAL` if anything else awaits a call.
 */
const AWAITED = 0;
const CALLER = 1;
const NUMBER = 2;
const KEYS = 3;
const STRIDE = 5;

/** The number in that table if a piece has no foreign id or several. It is 0 until it is known. */
const NONE = -1;
const SEVERAL = -2;

export class CallIds {
  private pieces = new ValueMap<PieceIds>();
  private table = new Int32Array(0);
  private hasCalls = false;
  /** The number of node states that are known to have made no call. */
  private scanned = 0;
  private readonly indices: ReadonlyMap<string, number>;
  private readonly awaited: Int32Array;
  private readonly marks = ['-', '!'];
  private readonly key = newRow();
  private readonly exact: Set<string>;
  /** The number of exact callers when the keys were last begun. */
  private exactBefore: number;

  constructor(
    private readonly space: StateSpace,
    { exactCallers }: DerivedModel,
  ) {
    const { first, nodes } = space.stage;
    this.indices = new Map(first.nodes.map((value, index) => [nodes.get(value).view.name, index]));
    this.awaited = new Int32Array(space.surroundings);
    this.exact = exactCallers;
    this.exactBefore = exactCallers.size;
  }

  /** True if the keys so far may have merged states that the code tells apart. */
  get isOutdated(): boolean {
    return this.exact.size > this.exactBefore;
  }

  reset(): void {
    this.pieces = new ValueMap();
    this.table.fill(0);
    this.exactBefore = this.exact.size;
  }

  /** Returns the key of each piece in its place, or the row itself if no node has made a call. */
  toPieceKeys(row: Row): Row {
    if (!this.hasCalls && !this.findCalls()) return row;
    const { surroundings, messages, values: all } = this.space;
    const { values, length } = row;
    const { key, awaited } = this;
    if (this.table.length < STRIDE * all.high.length) this.growTable();
    const { table } = this;
    for (let node = 0; node < surroundings; node++) {
      const value = values[node] ?? 0;
      if (table[STRIDE * value + NUMBER] === 0) this.tabulate(value, node);
      awaited[node] = table[STRIDE * value + AWAITED] ?? 0;
    }
    for (let position = 0; position < length; position++) {
      let value = values[position] ?? 0;
      if (position < surroundings || position >= messages) {
        const at = STRIDE * value;
        const node = position < messages ? position : -1;
        if (table[at + NUMBER] === 0) this.tabulate(value, node);
        const number = table[at + NUMBER] ?? 0;
        const call = awaited[table[at + CALLER] ?? 0];
        const slot = at + KEYS + (call === number ? 1 : 0);
        if (number === SEVERAL || (call === SEVERAL && number !== NONE))
          value = this.getKey(row, value, node);
        else value = table[slot] || (table[slot] = this.getKey(row, value, node));
      }
      key.values[position] = value;
    }
    key.length = length;
    return key;
  }

  /** Returns the key of a state, for a search without symmetry. The next call reuses it. */
  toKey(row: Row): Row {
    const key = this.toPieceKeys(row);
    const { messages, isOrdered } = this.space;
    if (key === row || isOrdered) return key;
    const { values } = key;
    const { high } = this.space.values;
    for (let next = messages + 1; next < key.length; next++) {
      const value = values[next] ?? 0;
      let at = next;
      for (; at > messages && (high[values[at - 1] ?? 0] ?? 0) > (high[value] ?? 0); at--) {
        values[at] = values[at - 1] ?? 0;
      }
      values[at] = value;
    }
    return key;
  }

  private findCalls(): boolean {
    const { nodes, nodeValues } = this.space.stage;
    for (; this.scanned < nodeValues.length && !this.hasCalls; this.scanned++) {
      const { fields } = nodes.get(getItem(nodeValues, this.scanned)).view;
      this.hasCalls = 'calls' in getFields(fields['$ghost'] ?? null);
    }
    return this.hasCalls;
  }

  private growTable(): void {
    const { values } = this.space;
    const table = new Int32Array(2 * STRIDE * values.high.length);
    table.set(this.table);
    values.bytes += table.byteLength - this.table.byteLength;
    this.table = table;
  }

  private tabulate(value: number, node: number): void {
    const { awaited, foreign } = this.getIds(value, node);
    const [caller = 0, number = NONE] = foreign;
    const [first = 0, mark = OF_SCRIPT] = awaited;
    const call = awaited.length > 2 || mark !== OF_SCRIPT ? SEVERAL : first;
    this.table.set([call, caller, foreign.length > 2 ? SEVERAL : number], STRIDE * value);
  }

  private getKey(row: Row, value: number, node: number): number {
    const ids = this.getIds(value, node);
    const { foreign } = ids;
    let tree: KeyTree = ids;
    let mask = 0;
    for (let i = 0; i < foreign.length; i += 2) {
      const mark = this.findMark(row, foreign[i] ?? 0, foreign[i + 1] ?? 0);
      if (mark <= OF_SCRIPT) mask |= mark << (i >> 1);
      else tree = getBranch(tree, mark * MAX_FOREIGN_IDS + (i >> 1));
    }
    return (tree.keys[mask] ??= this.createKey(row, value, ids));
  }

  private findMark({ values }: Row, caller: number, number: number): number {
    const call = this.awaited[caller];
    if (call !== SEVERAL) return call === number ? OF_SCRIPT : OLD;
    const { awaited } = this.getIds(values[caller] ?? 0, caller);
    for (let i = 0; i < awaited.length; i += 2)
      if (awaited[i] === number) return awaited[i + 1] ?? OLD;
    return OLD;
  }

  /** The text of a mark stands within a JSON string, so it must need no escapes. */
  private toMark(name: string): number {
    const text = `!${name.replace(/["\\%\p{C}]/gu, (one) => `%${one.codePointAt(0)}%`)}`;
    const known = this.marks.indexOf(text);
    return known >= 0 ? known : this.marks.push(text) - 1;
  }

  private createKey(row: Row, value: number, { node }: PieceIds): number {
    const { values, stage } = this.space;
    const text = values.textOf(value);
    let key = '';
    let copied = 0;
    for (const { caller, number, from, to } of listIds(text)) {
      const index = this.findCaller(caller);
      if (index < 0) continue;
      key += text.slice(copied, from) + getItem(this.marks, this.findMark(row, index, number));
      copied = to;
    }
    key += text.slice(copied);
    if (node >= 0 && this.findCaller(stage.nodes.get(value).view.name) >= 0) {
      key = key.replace(LONE_COUNTER, '').replace(COUNTER, '');
    }
    return key === text ? value : values.ofText(key);
  }

  private getIds(value: number, node: number): PieceIds {
    if (this.pieces.has(value)) return this.pieces.get(value);
    const { values, stage } = this.space;
    const text = values.textOf(value);
    const found = listIds(text);
    const fields = node < 0 ? null : stage.nodes.get(value).view.fields;
    // The kernel's own ids have no label either, but they are not in the user's data.
    if (found.some(({ isLabelled }) => !isLabelled)) {
      const message = fields ? null : stage.messages.get(value).view;
      const data = JSON.stringify(fields ?? [message?.type, message?.payload]);
      this.keepExact(listIds(data).filter(({ isLabelled }) => !isLabelled));
    }
    const others = found.filter(({ caller, number }, place) => {
      const index = this.findCaller(caller);
      if (index < 0 || index === node) return false;
      return found.findIndex((one) => one.caller === caller && one.number === number) === place;
    });
    // Two members of a set could become equal.
    const isInSet = found.some(({ to }) => text[to] === '\\') && text.includes(`"${SET}"`);
    if (isInSet || others.length > MAX_FOREIGN_IDS) this.keepExact(found);
    const ids = {
      node,
      awaited: listAwaitedCalls(fields?.['$runtime']).flatMap(([name, id]) => [
        Number(id.split('#')[1] ?? 0),
        this.toMark(name),
      ]),
      foreign: others.flatMap(({ caller, number }) => [this.findCaller(caller), number || NONE]),
      keys: [],
    };
    this.pieces.set(value, ids);
    values.bytes += 3 * ENTRY_BYTES;
    return ids;
  }

  private keepExact(ids: readonly CallId[]): void {
    for (const { caller } of ids) if (this.indices.has(caller)) this.exact.add(caller);
  }

  /** Returns -1 for a text that is no node's name, and for a caller whose ids are exact. */
  private findCaller(name: string): number {
    return this.exact.has(name) ? -1 : (this.indices.get(name) ?? -1);
  }
}

function getBranch(tree: KeyTree, index: number): KeyTree {
  const next = (tree.next ??= new Map<number, KeyTree>());
  let branch = next.get(index);
  if (!branch) next.set(index, (branch = { keys: [] }));
  return branch;
}
