/**
 * Guards that compiled source calls (`source/compile.ts`). They catch honest mistakes, in the same
 * way on every machine. They are no defence against hostile code, which needs a sandbox.
 */
import { classes } from '../../program/classes.ts';
import { UsageError } from '../../program/errors.ts';
import { noteSubstitute, substitutes } from '../../program/substitutes.ts';
import { readGlobal } from './browser-globals.ts';
import { noteCaughtInLoad, noteCaughtInStep } from './caught-refusals.ts';
import { oldClones } from './clone.ts';
import { deferFailures, JSX, PENDING } from './failed-imports.ts';
import { isPackageObject } from '../memory/package-objects.ts';
import type { PackageState, Slot } from '../memory/package-state.ts';
import { hasFields, Snapshot, type Variable } from '../memory/snapshot.ts';
import { attempt, checkValue } from '../memory/stand-ins.ts';
import type { LoopKind } from '../../program/loops.ts';

/** The number of loop iterations that one step, one claim or one `describe` may take. */
const MAX_ITERATIONS = 1_000_000;

/** The deepest nesting of a protocol's own functions. QuickJS's stack has room for it. */
export const MAX_CALL_DEPTH = 1024;

/** A large table of closures or instances must still fit in QuickJS. */
const MAX_KEPT_PER_LINE = 1000;

/** What a compiled loop reports during a probe (`source/loop-guards.ts`). */
export interface LoopWatcher {
  beginIteration(loop: number, kind: LoopKind): void;
  endLoop(loop: number): void;
}

/** The clock and the random numbers of a machine's function. */
export interface MachineSources {
  /** In milliseconds of the node's clock. */
  now(): number;
  /** At least 0, and less than 1. */
  random(): number;
  /** True at a file's top level and in an initial context. */
  readonly isLoading?: boolean;
}

/** For code that runs before any node does, such as a file's top level. */
export const CONSTANT_SOURCES: MachineSources = {
  now: () => 0,
  random: () => 0.5,
  isLoading: true,
};

const ASYNC_IN_MACHINE =
  'A machine’s step calls this async function, which a protocol cannot run. ' +
  'Pass a synchronous one as “input”, or name the action in “ignore”.';

export const guards = {
  classes,
  oldClones,
  attempt,
  checkValue,
  jsx: JSX,
  iterations: 0,
  depth: 0,
  /** Present while a probe asks why a script waits. */
  watcher: null as LoopWatcher | null,
  /** True if the current claim asked for an unknown time, even if it caught the error. */
  needsTime: false,
  /** Collects variables while code runs outside all handlers. Otherwise null. */
  outer: null as OuterState | null,
  /** Receives `console.log` while a node takes a step. */
  log: null as ((text: string) => void) | null,
  /** What `Date`, `Math.random` and `crypto` read. If null, as in a handler, they throw. */
  machine: null as MachineSources | null,
  /** The record of the current protocol's packages, if their changes are undone or counted. */
  packages: null as PackageState | null,
  /** Collects the variables that the closures of packages may keep. */
  slots: null as Slot[] | null,
  /** Gets each state that a step unpacks, while the changes of packages are kept. */
  seeState: null as ((role: string, state: object) => void) | null,

  /** Returns an object whose fields the code is about to change. */
  touch(object: unknown): unknown {
    guards.packages?.touch(object);
    return object;
  },

  countIteration(line: number): void {
    if (++guards.iterations <= MAX_ITERATIONS) return;
    const advice = 'To wait, set a timer, or use me.receive or me.sleep in a script.';
    throw new UsageError(`This loop did not end after 1,000,000 iterations. ${advice}`, line);
  },

  /** Stands in an imported file or a machine's file for code that a protocol cannot run. */
  refuse(line: number, message: string): never {
    throw new UsageError(message, line);
  },

  /** Begins a machine's file, whose context may read the clock. Returns its `require`. */
  startMachineFile(require: (name: string) => unknown): (name: string) => unknown {
    guards.machine = CONSTANT_SOURCES;
    return deferFailures(require);
  },

  /** Stands for the body of an async function. A machine's file may call one as it loads. */
  refuseAsync(line: number, message: string): object {
    if (!guards.machine?.isLoading)
      guards.refuse(line, guards.machine ? ASYNC_IN_MACHINE : message);
    noteSubstitute(
      'async',
      () => 'The file calls this async function as it loads, but it never runs.',
    );
    return PENDING;
  },

  readGlobal(name: string, member: string): unknown {
    const phase = guards.machine?.isLoading ? 'loading' : 'step';
    return readGlobal(name, member, guards.machine && phase);
  },

  /** Returns an error that the code is about to catch. */
  noteCaught(error: unknown, isPackage: boolean): unknown {
    if (guards.outer !== null) noteCaughtInLoad(error);
    // Code that goes on after it was stopped has no effect.
    else if (guards.iterations !== Infinity) noteCaughtInStep(error, isPackage);
    return error;
  },

  overflow(): never {
    throw new RangeError('The stack is over 1,024 calls deep. Is a recursion endless?');
  },

  /** Returns the result of a call that counted as one level. */
  leave(depth: number, result: unknown): unknown {
    guards.depth = depth;
    return result;
  },

  /** Adds a declared variable. A visible change to it is an error. */
  watch(line: number, name: string, isConstant: boolean, read: () => unknown): void {
    if (isConstant && isPrimitive(read())) return;
    guards.outer?.declared.push({ name, line, isConstant, read });
  },

  /** Adds other state, such as a private field. Only the old rules let code change it. */
  keep(line: number, name: string, isConstant: boolean, read: () => unknown): void {
    if (guards.outer === null) return;
    const { hidden, counts } = guards.outer;
    const count = counts.get(line) ?? 0;
    counts.set(line, count + 1);
    if (count < MAX_KEPT_PER_LINE) hidden.push({ name, line, isConstant, read });
  },
};

/** The state that code has created outside all handlers. */
interface OuterState {
  readonly declared: Variable[];
  readonly hidden: Variable[];
  /** The number of hidden variables of each line. */
  readonly counts: Map<number, number>;
  /** The variables of packages. */
  readonly slots: Slot[];
  /** The arguments of waits that are constants (`source/fixed-waits.ts`). */
  readonly waitTypes: [id: string, read: () => unknown][];
}

/** Runs code outside all handlers, and returns the state that it creates. */
export function watchDeclarations(code: () => void): OuterState {
  const state: OuterState = {
    declared: [],
    hidden: [],
    counts: new Map(),
    slots: [],
    waitTypes: [],
  };
  Object.assign(guards, { outer: state, slots: state.slots, iterations: 0, depth: 0 });
  // An error of createMachine is more than V8's ten frames away from the user's line.
  const stackTraceLimit: unknown = Reflect.get(Error, 'stackTraceLimit');
  Object.assign(Error, { stackTraceLimit: 100 });
  substitutes.used = [];
  try {
    code();
  } finally {
    Object.assign(guards, { outer: null, slots: null, machine: null });
    substitutes.used = null;
    Object.assign(Error, { stackTraceLimit });
  }
  return state;
}

export interface Change extends Variable {
  /** False for a change that the old rules accept, because its digest does not show it. */
  readonly isError: boolean;
}

/** Records the current state. Returns a function that finds a variable that has changed since. */
export function freezeVariables({
  declared,
  hidden,
}: Pick<OuterState, 'declared' | 'hidden'>): () => Change | null {
  const snapshot = new Snapshot(declared, hidden);
  const visible = declared.filter(({ isConstant, read }) => !isConstant || hasFields(read()));
  const digests = visible.map(({ read }) => digest(read(), 0));
  return () => {
    const changed = snapshot.findChanged();
    if (changed === null && !snapshot.isPartial) return null;
    const refused = visible.find(({ read }, index) => digest(read(), 0) !== digests[index]);
    if (refused) return { ...refused, isError: true };
    return changed && { ...changed, isError: changed.isPackaged === true };
  };
}

const MAX_DEPTH = 8;

function isPrimitive(value: unknown): boolean {
  return Object(value) !== value;
}

function digest(value: unknown, depth: number): string {
  if (isPrimitive(value)) return String(value);
  if (!hasFields(value) || depth > MAX_DEPTH || isPackageObject(value)) return '';
  const isCollection = value instanceof Set || value instanceof Map;
  let text = '{';
  for (const [key, item] of isCollection ? value.entries() : listFields(value)) {
    text += `${digest(key, depth + 1)}:${digest(item, depth + 1)},`;
  }
  return `${text}}`;
}

/** Does not call getters, because they are the user's code. */
function listFields(object: object): [string, unknown][] {
  return Object.keys(object).map((key) => [
    key,
    Object.getOwnPropertyDescriptor(object, key)?.value,
  ]);
}
