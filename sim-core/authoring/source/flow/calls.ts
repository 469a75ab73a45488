/** Calls of functions and classes. Arguments flow to parameters, and results to the caller. */
import { BUILT_IN, isPrimitive, NULLISH, UNKNOWN, Use, type Cell, type Value } from './cell.ts';
import type { Flow } from './flow.ts';
import { enter } from './functions.ts';
import { HeapObject, type Accessor } from './heap-object.ts';
import { getArgument, type Activation, type Arguments, type Closure } from './scope.ts';

export interface Call {
  readonly self: Cell;
  readonly args: Arguments;
  readonly caller: Activation | null;
  /** True for `new` and `super(…)`. */
  readonly isNew?: boolean;
}

/**
 * Each call has its own activation, so that `env('RETRIES', '3')` and `env('KEY', 'abc')` do not
 * mix. These limits are the characters of code that may be followed again, for one function and for
 * all. Beyond them, the calls of a closure share an activation.
 */
const REPEATS = { each: 30_000, all: 300_000 };

export class Calls {
  readonly #flow: Flow;
  readonly #shared = new Map<Closure, Activation>();
  readonly #repeats = new Map<Closure['node'], number>();
  #allRepeats = 0;

  constructor(flow: Flow) {
    this.#flow = flow;
  }

  /** Returns the result. */
  call(callee: Cell, call: Call): Cell {
    const result = this.#flow.createCell(NULLISH);
    const called = new Set<Value>();
    const invoke = (value: Value): void => {
      if (value === NULLISH || called.has(value)) return;
      called.add(value);
      const closure = value instanceof HeapObject && value.closure;
      if (!closure) {
        if (value instanceof HeapObject) return;
        const self = this.#flow.createCell().take(call.self, (one) => !isNamespace(one));
        this.escapeArguments({ self, args: call.args });
        return void result.add(UNKNOWN);
      }
      const returned = this.#link(closure, call).result;
      closure.next?.raise(Use.tested).watch(invoke);
      if (call.isNew) this.#replaceInstance(returned, call.self);
      else result.take(returned);
    };
    callee.raise(Use.tested).watch(invoke);
    return result;
  }

  /** A constructor that returns an object replaces its instance. */
  #replaceInstance(returned: Cell, instance: Cell): void {
    returned.raise(Use.tested).watch((value) => {
      if (value === NULLISH || value === BUILT_IN || isPrimitive(value)) return;
      for (const cell of [returned, instance]) this.#flow.heap.escape(cell);
    });
  }

  escapeArguments({ self, args }: Pick<Call, 'self' | 'args'>): void {
    for (const cell of [self, ...args.list, args.rest]) this.#flow.heap.escape(cell);
  }

  callFromUnknown(closure: Closure): void {
    const unknown = this.#flow.createCell(UNKNOWN);
    const call = { self: unknown, args: { list: [], rest: unknown }, caller: null };
    // With `new`, unknown code can give even a bound function another `this`.
    this.#flow.heap.escape(this.#link(closure, { ...call, isNew: true }).result);
    if (closure.next) this.#flow.heap.escape(this.call(closure.next, call));
  }

  callAccessor({ method }: Accessor, self: Cell, ...list: Cell[]): Cell {
    const args = { list, rest: this.#flow.createCell(NULLISH) };
    return this.call(method, { self, args, caller: null });
  }

  #link(closure: Closure, { self, args, caller, isNew }: Call): Activation {
    const activation = this.#findActivation(closure, caller);
    const { list, rest } = activation.args;
    if (closure.bound) activation.self.take(closure.bound);
    if (!closure.bound || isNew) activation.self.take(self);
    for (const [index, parameter] of list.entries()) parameter.take(getArgument(args, index));
    for (const argument of [...args.list.slice(list.length), args.rest]) rest.take(argument);
    return activation;
  }

  #findActivation(closure: Closure, caller: Activation | null): Activation {
    for (let one = caller; one; one = one.caller) if (one.closure === closure) return one;
    const { node } = closure;
    const size = node.end - node.start;
    const repeats = (this.#repeats.get(node) ?? -size) + size;
    if (repeats === 0 || (repeats <= REPEATS.each && this.#allRepeats <= REPEATS.all)) {
      this.#repeats.set(node, repeats);
      if (repeats > 0) this.#allRepeats += size;
      return this.#activate(closure, caller);
    }
    const shared = this.#shared.get(closure) ?? this.#activate(closure, null);
    this.#shared.set(closure, shared);
    return shared;
  }

  #activate(closure: Closure, caller: Activation | null): Activation {
    const flow = this.#flow;
    const parameters = 'params' in closure.node ? closure.node.params : [];
    const list = parameters.flatMap(({ type }) =>
      type === 'RestElement' ? [] : flow.createCell(),
    );
    const args = { list, rest: flow.createCell() };
    const activation = {
      closure,
      caller,
      args,
      self: flow.createCell(),
      result: flow.createCell(),
    };
    flow.entered.add(closure.node);
    flow.worklist.add(() => enter(flow, activation));
    return activation;
  }
}

/** True for the exports of an ES module. Unknown code is trusted not to use them as `this`. */
function isNamespace(value: Value): boolean {
  const node = value instanceof HeapObject ? value.node : null;
  return node?.type === 'Program' && node.body.some(({ type }) => type.startsWith('Export'));
}
