/**
 * Makes the host's built-in methods behave like those of QuickJS. The page or a user's tests share
 * these objects, so a method is replaced only during a call, and only if the code names it.
 */
import { ok, type Result } from '../../base/result.ts';
import type { Build, Code, Program } from '../program/program.ts';
import { groupInMap, groupInObject, SET_METHODS } from './collections.ts';
import { listWriters, type Replacement, type WriteListener } from './field-writers.ts';
import { power } from './power.ts';
import { sortValues, type Comparator } from './sort.ts';

const TYPED_ARRAY: Int8Array = Object.getPrototypeOf(Int8Array.prototype);
const { sort: hostSort } = Array.prototype;
const { sort: hostTypedSort } = TYPED_ARRAY;

/** As in every engine, `undefined` comes after the other values, and holes come last. */
function sort(this: unknown[], compare?: Comparator): unknown[] {
  if (typeof compare !== 'function') return hostSort.call(this, compare);
  const present: unknown[] = [];
  for (let index = 0; index < this.length; index++) if (index in this) present.push(this[index]);
  const defined = present.filter((value) => value !== undefined);
  const sorted = sortValues(defined, compare, true);
  for (let index = 0; index < this.length; index++) {
    if (index >= present.length) delete this[index];
    else if (!(index in this) || !Object.is(this[index], sorted[index]))
      this[index] = sorted[index];
  }
  return this;
}

function toSorted(this: unknown[], compare?: Comparator): unknown[] {
  return sort.call(Array.from(this), compare);
}

function sortTyped(this: Int8Array, compare?: Comparator): Int8Array {
  if (typeof compare !== 'function') return hostTypedSort.call(this, compare);
  this.set(sortValues([...this], compare, false) as number[]);
  return this;
}

function toSortedTyped(this: Int8Array, compare?: Comparator): Int8Array {
  return sortTyped.call(this.slice(), compare);
}

const ADDITIONS: readonly Replacement[] = [
  ...Object.entries(SET_METHODS).map((entry) => [Set.prototype, ...entry] as const),
  [Map, 'groupBy', groupInMap],
  [Object, 'groupBy', groupInObject],
];

const REPLACEMENTS: readonly Replacement[] = [
  [Array.prototype, 'sort', sort],
  [Array.prototype, 'toSorted', toSorted],
  [Math, 'pow', (x: number, y: number) => power(+x, +y)],
  ...ADDITIONS.filter(([owner, name]) => !(name in owner)),
];

const FOR_TYPED_ARRAYS: readonly Replacement[] = [
  [TYPED_ARRAY, 'sort', sortTyped],
  [TYPED_ARRAY, 'toSorted', toSortedTyped],
];

type Caller = <Value>(code: () => Value) => Value;

/**
 * @param words the words of the program's code
 * @param onWrite gets each object before a built-in function changes its fields
 */
export function withBuiltIns(
  words: ReadonlySet<string>,
  onWrite: WriteListener | null,
  create: () => Result<Program>,
): Result<Program> {
  const call = createCaller(words, onWrite ? listWriters(onWrite) : []);
  if (call === null) return create();
  const program = call(create);
  if (!program.ok) return program;
  return ok({
    ...program.value,
    build(setup) {
      const build = call(() => program.value.build(setup));
      return build.ok ? ok(wrapBuild(build.value, call)) : build;
    },
  });
}

function wrapBuild(build: Build, call: Caller): Build {
  const { createKeepingCopy: create } = build;
  const copy = create && { createKeepingCopy: () => wrapCode(call(create), call) };
  return { ...wrapCode(build, call), ...copy };
}

function wrapCode<Whole extends Code>(code: Whole, call: Caller): Whole {
  const wrapped: Code = {
    step: (request) => call(() => code.step(request)),
    callMachine: (request) => call(() => code.callMachine(request)),
    evaluate: (...args) => call(() => code.evaluate(...args)),
  };
  return { ...code, ...wrapped };
}

/** Returns a function that calls code with the replacements, or null if these words need none. */
function createCaller(words: ReadonlySet<string>, writers: readonly Replacement[]): Caller | null {
  const hasTypedArrays = [...words].some((word) => /\d(?:Clamped)?Array$/.test(word));
  const all = [...REPLACEMENTS, ...writers, ...(hasTypedArrays ? FOR_TYPED_ARRAYS : [])];
  const needed = all.filter(([, name]) => words.has(name));
  if (needed.length === 0) return null;
  return (code) => {
    const originals = needed.map(([owner, name, method]) => replace(owner, name, method));
    try {
      return code();
    } finally {
      needed.forEach(([owner, name], index) => replace(owner, name, originals[index]));
    }
  };
}

/** Returns the former method. `undefined` stands for none. */
function replace(owner: object, name: string, value: unknown): unknown {
  const methods = owner as Record<string, unknown>;
  const former = methods[name];
  if (value === undefined) delete methods[name];
  else if (former !== undefined) methods[name] = value;
  else Object.defineProperty(owner, name, { value, writable: true, configurable: true });
  return former;
}
