/** The objects of the flow analysis. Each stands for all that one place in the code makes. */
import type { AnyNode } from 'acorn';
import { Cell, type Worklist } from './cell.ts';
import type { Closure } from './scope.ts';

/** As the key of a field, it has what was stored under an unknown key. A read of it reads all. */
export const ANY = '*';

/** The fields of a map are its entries. */
export type Kind = 'object' | 'array' | 'map' | 'function';

export class HeapObject {
  readonly node: AnyNode;
  readonly kind: Kind;
  readonly fields = new Map<string, Cell>();
  /** It has no values. Its use is that of code which goes through all the fields. */
  readonly all: Cell;
  /** Its prototypes, apart from those of the language. */
  parents: Cell | null = null;
  closure: Closure | null = null;
  /** Stands for every function that `bind` makes of this one. */
  boundCopy: HeapObject | null = null;
  isEscaped = false;
  /** True once it has escaped, and `UNKNOWN` stands for it in every cell. */
  isUnknown = false;
  /** The cells that have it. */
  readonly holders: Cell[] = [];
  readonly #worklist: Worklist;
  readonly #listeners: ((field: Cell, key: string) => void)[] = [];

  constructor(worklist: Worklist, node: AnyNode, kind: Kind) {
    this.#worklist = worklist;
    this.node = node;
    this.kind = kind;
    this.all = new Cell(worklist);
  }

  /** The keys `null` and `undefined` share a field, because one value stands for both. */
  getField(name: string): Cell {
    const key = name === 'undefined' ? 'null' : name;
    const known = this.fields.get(key);
    if (known) return known;
    const field = new Cell(this.#worklist);
    this.fields.set(key, field);
    for (const listener of this.#listeners) this.#worklist.add(() => listener(field, key));
    return field;
  }

  /** Calls the listener with each field, present or future, that this key may reach. */
  watchFields(key: string, listener: (field: Cell, key: string) => void): void {
    if (key !== ANY) {
      listener(this.getField(key), key);
      return listener(this.getField(ANY), ANY);
    }
    this.#listeners.push(listener);
    for (const [name, field] of this.fields) this.#worklist.add(() => listener(field, name));
  }

  /** Calls the listener with this object, and with each that it inherits from. */
  watchChain(listener: (object: HeapObject) => void, visited = new Set<HeapObject>()): void {
    if (visited.has(this)) return;
    visited.add(this);
    listener(this);
    this.parents?.watch((one) => one instanceof HeapObject && one.watchChain(listener, visited));
  }
}

/** A getter or a setter, which a field has in place of a value. */
export class Accessor {
  readonly kind: 'get' | 'set';
  readonly method: Cell;

  constructor(kind: 'get' | 'set', method: Cell) {
    this.kind = kind;
    this.method = method;
  }
}
