/** The nodes of the flow graph. Values go forwards along its edges, and uses go backwards. */
import type { Accessor, HeapObject } from './heap-object.ts';

/** Any primitive, any object of the language or a package, or any object that has escaped. */
export const UNKNOWN = Symbol('unknown');
/** Any primitive. */
export const PRIMITIVE = Symbol('primitive');
export const NULLISH = Symbol('null or undefined');
/** A method that the language may supply for a key that is not known. */
export const BUILT_IN = Symbol('built-in');
/** A prototype of the language. It comes with `UNKNOWN`, and only shows who writes to it. */
export const PROTOTYPE = Symbol('prototype');

/** A string stands for the constants that convert to it. */
export type Value = string | symbol | HeapObject | Accessor;

/** How much the code depends on a value. Each use includes the lower ones. */
export const Use = {
  none: 0,
  /** The code names the member that has the value, but ignores the value. */
  named: 1,
  /** All of the value may matter, except for the characters of a string that is not empty. */
  tested: 2,
  read: 3,
} as const;

export type Use = (typeof Use)[keyof typeof Use];

/** A cell with more constants may have any primitive. */
const MAX_CONSTANTS = 32;

export function isPrimitive(value: Value): boolean {
  return typeof value === 'string' || value === PRIMITIVE;
}

function isObject(value: Value): value is HeapObject {
  return typeof value === 'object' && 'holders' in value;
}

/** The work that remains, in the order in which it arose. */
export class Worklist {
  steps = 0;
  readonly #tasks: ((() => void) | null)[] = [];
  #next = 0;

  add(task: () => void): void {
    this.steps++;
    this.#tasks.push(task);
  }

  /** Returns false if the steps reach the limit first. */
  finish(maxSteps: number): boolean {
    while (this.#next < this.#tasks.length && this.steps < maxSteps) {
      const task = this.#tasks[this.#next];
      this.#tasks[this.#next++] = null;
      task?.();
    }
    return this.#next === this.#tasks.length;
  }
}

/** The values that an expression, a variable or a member may have, and the highest use of them. */
export class Cell {
  readonly values = new Set<Value>();
  use: Use = Use.none;
  readonly #worklist: Worklist;
  readonly #listeners: ((value: Value) => void)[] = [];
  readonly #sources: Cell[] = [];
  readonly #inputs: Cell[] = [];
  #constants = 0;

  constructor(worklist: Worklist) {
    this.#worklist = worklist;
    worklist.steps++;
  }

  add(value: Value): this {
    if (this.values.has(value)) return this;
    if (typeof value === 'string' && ++this.#constants > MAX_CONSTANTS) return this.add(PRIMITIVE);
    if (isObject(value)) {
      if (value.isUnknown) return this.add(UNKNOWN);
      value.holders.push(this);
    }
    this.values.add(value);
    for (const listener of this.#listeners) this.#tell(listener, value);
    return this;
  }

  #tell(listener: (value: Value) => void, value: Value): void {
    this.#worklist.add(() => (isObject(value) && value.isUnknown) || listener(value));
  }

  /** Calls the listener once with each value, present or future. */
  watch(listener: (value: Value) => void): void {
    this.#listeners.push(listener);
    for (const value of this.values) this.#tell(listener, value);
  }

  /** Gets the values of the source, which gets the use of this cell. */
  take(source: Cell, isIncluded: (value: Value) => boolean = () => true): this {
    source.watch((value) => isIncluded(value) && this.add(value));
    return this.dependOn(source);
  }

  /** The source gets the use of this cell. */
  dependOn(source: Cell): this {
    this.#sources.push(source);
    source.raise(this.use);
    return this;
  }

  /** The value is computed from the input, which is read as soon as the value matters. */
  deriveFrom(input: Cell): this {
    this.#inputs.push(input);
    input.raise(this.use >= Use.tested ? Use.read : Use.tested);
    return this;
  }

  raise(use: Use): this {
    if (use <= this.use) return this;
    this.use = use;
    this.#worklist.add(() => {
      for (const source of this.#sources) source.raise(use);
      if (use >= Use.tested) for (const input of this.#inputs) input.raise(Use.read);
    });
    return this;
  }
}
