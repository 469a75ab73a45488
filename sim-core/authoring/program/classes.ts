/**
 * The classes whose instances can be packed. Compiled source reports each class where it is defined
 * (`source/instrument-classes.ts`), so a class has the same id in every thread and engine, and no
 * step has to remember anything.
 */
import { InertAbortController } from './abort-controller.ts';
import { isClosedFunction } from './closed-function.ts';
import { UtcDate } from './date.ts';
import { ENTRY_LISTS } from './entry-lists.ts';
import { UsageError } from './errors.ts';

export type Constructor = new (...args: never[]) => object;

/** Only code in the body of a class can reach its `#private` fields, so it supplies these. */
type PrivateField = readonly [
  name: string,
  read: (owner: object) => unknown,
  write: (owner: object, value: unknown) => void,
];

interface Members {
  readonly fields: readonly PrivateField[];
  /** True if only `new` can give an object its private members or its arrow functions. */
  readonly needsNew: boolean;
}

/** What packing needs to know about a class and its ancestors. */
export interface Layout {
  /** The number of earlier classes with this name, and the name. A built-in class has no number. */
  readonly id: string;
  readonly type: Constructor;
  /** The built-in class that it is or extends, other than `Object`. */
  readonly base: Constructor | null;
  /** A name that an ancestor also uses ends with a prime. */
  readonly privates: readonly PrivateField[];
  readonly needsNew: boolean;
}

const BUILT_IN: ReadonlyMap<string, Constructor> = new Map(
  [
    [Array, Set, Map, Error, EvalError, RangeError, ReferenceError, SyntaxError, TypeError],
    [URIError, Int8Array, Uint8Array, Uint8ClampedArray, Int16Array, Uint16Array, Int32Array],
    [Uint32Array, Float32Array, Float64Array, BigInt64Array, BigUint64Array],
  ].flatMap((types) => types.map((type) => [type.name, type] as const)),
);

const MEMBERS = new WeakMap<object, Members>();
const ARROW_FIELDS = new WeakMap<object, readonly [owner: object, name: string]>();

/** The classes of one build, and the functions that its data can hold. */
export class ClassTable {
  private readonly types = new Map<string, Constructor>([
    ...BUILT_IN,
    ['Date', UtcDate],
    ['AbortController', InertAbortController],
    ...Object.entries(ENTRY_LISTS),
  ]);
  private readonly counts = new Map<string, number>();
  private readonly layouts = new Map<object, Layout>();
  private readonly functionIds = new WeakMap<object, string>();
  readonly isCompiled: boolean;

  /** @param isCompiled false for an imported module, whose classes are added when first packed */
  constructor(isCompiled: boolean) {
    this.isCompiled = isCompiled;
  }

  /** The number is joined to the name, so symmetry reduction cannot take it for a node's name. */
  add(type: Constructor, name: string): string {
    const earlier = this.counts.get(name) ?? 0;
    this.counts.set(name, earlier + 1);
    this.types.set(`${earlier}${name}`, type);
    return `${earlier}${name}`;
  }

  has(id: string): boolean {
    return this.types.has(id);
  }

  listTypes(): Constructor[] {
    return [...this.types.values()];
  }

  /** Returns the layout of the objects with this prototype, or why they cannot be packed. */
  findLayout(prototype: object): Layout | string {
    const known = this.layouts.get(prototype);
    if (known !== undefined) return known;
    const layout = this.createLayout(prototype);
    if (typeof layout !== 'string') this.layouts.set(prototype, layout);
    return layout;
  }

  getLayout(id: string): Layout {
    const type = this.types.get(id);
    const layout = type && this.findLayout(type.prototype);
    if (typeof layout === 'object') return layout;
    throw new UsageError(`This file does not declare the class ${id.replace(/^\d+/, '')}.`);
  }

  /** Returns null unless the function is shared, or the declarations have its closed text. */
  findFunctionId(code: Constructor): string | null {
    const known = this.functionIds.get(code);
    if (known !== undefined) return known;
    const source = getSource(code);
    if (Object.keys(code).length > 0 || !isClosedFunction(source)) {
      if (classes.isSharing) this.functionIds.set(code, this.add(code, 'closure'));
      return this.functionIds.get(code) ?? null;
    }
    const same = [...this.types].find(([, other]) => getSource(other) === source);
    const id = same?.[0] ?? (classes.isCollecting ? this.add(code, 'function') : null);
    if (id !== null) this.functionIds.set(code, id);
    return id;
  }

  getFunction(id: string): unknown {
    const code = this.types.get(id);
    if (code) return code;
    throw new UsageError('A message has a function that this file does not declare.');
  }

  private createLayout(prototype: object): Layout | string {
    const chain = listConstructors(prototype);
    const base = findBuiltIn(prototype);
    const own = base ? chain.slice(0, chain.indexOf(base)) : chain;
    const sources = own.filter((type) => !MEMBERS.has(type)).map(getSource);
    if (sources.some((source) => /\[native code\]\s*\}\s*$/.test(source)))
      return 'which Lightcone cannot copy.';
    if (sources.some((source) => /^class\b[^]*\.#[\w$]/.test(source)))
      return 'whose #private fields Lightcone can copy only if it loads the file itself.';
    let entry = [...this.types].find(([, type]) => type.prototype === prototype);
    if (!entry && !this.isCompiled && chain[0]?.prototype === prototype)
      entry = [this.add(chain[0], chain[0].name), chain[0]];
    if (!entry) return 'which is not a class that is declared outside the handlers and scripts.';
    const members = own.toReversed().flatMap((type) => MEMBERS.get(type) ?? []);
    const privates: PrivateField[] = [];
    for (const [name, read, write] of members.flatMap(({ fields }) => fields)) {
      const earlier = privates.filter(([other]) => other.replace(/′+$/, '') === name).length;
      privates.push([name + '′'.repeat(earlier), read, write]);
    }
    const needsNew = members.some((one) => one.needsNew);
    return { id: entry[0], type: entry[1], base, privates, needsNew };
  }
}

/** The state that compiled source shares with packing, and the functions that it calls. */
export const classes = {
  /** The table of the build whose code is running. */
  table: new ClassTable(true),
  /** True while code runs outside all handlers. A class that a step defines is gone after it. */
  isCollecting: false,
  /** True within `shareFunctions`. */
  isSharing: false,
  /** While this is true, constructors and the initialisers of data fields do nothing. */
  isRestoring: false,

  define<Type extends Constructor>(type: Type, name: string, members?: Members): Type {
    if (members) MEMBERS.set(type, members);
    // The call around an anonymous function keeps it from getting its variable's name.
    else if (type.name !== name) Object.defineProperty(type, 'name', { value: name });
    if (classes.isCollecting) classes.table.add(type, name);
    return type;
  },

  defineArrow<Arrow extends object>(owner: object, name: string, arrow: Arrow): Arrow {
    ARROW_FIELDS.set(arrow, [owner, name]);
    return arrow;
  },
};

/** Runs the declarations of a build, which add their classes to its table. */
export function collectClasses<Value>(table: ClassTable, declare: () => Value): Value {
  Object.assign(classes, { table, isCollecting: true });
  try {
    return declare();
  } finally {
    classes.isCollecting = false;
  }
}

/**
 * Lets the declarations pack any function, by its identity. Each build creates the same functions
 * in the same order, and the guards watch the variables that they capture.
 */
export function shareFunctions<Value>(pack: () => Value): Value {
  classes.isSharing = true;
  try {
    return pack();
  } finally {
    classes.isSharing = false;
  }
}

/** Creates an instance without running the user's constructors. */
export function createBlank({ type, base, needsNew }: Layout, args: readonly unknown[]): object {
  if (!needsNew) return base ? Reflect.construct(base, args, type) : Object.create(type.prototype);
  classes.isRestoring = true;
  try {
    return Reflect.construct(type, args);
  } finally {
    classes.isRestoring = false;
  }
}

/** True if the field still has the function that its class gave it, as a blank instance does. */
export function isArrowField(owner: object, name: string, value: unknown): boolean {
  const origin = typeof value === 'function' ? ARROW_FIELDS.get(value) : undefined;
  return origin?.[0] === owner && origin[1] === name.replace(/′+$/, '');
}

/** Returns the `#private` fields that the object's classes declare. */
export function listPrivateFields(object: object): PrivateField[] {
  const types = listConstructors(Object.getPrototypeOf(object));
  return types.flatMap((type) => MEMBERS.get(type)?.fields ?? []);
}

/** Returns the nearest built-in class of the objects with this prototype, other than `Object`. */
export function findBuiltIn(prototype: object): Constructor | null {
  const builtIn = [...BUILT_IN.values()];
  return listConstructors(prototype).find((type) => builtIn.includes(type)) ?? null;
}

/** Returns a class and then its ancestors, without `Object`. */
function listConstructors(prototype: object | null): Constructor[] {
  const parent: object | null = prototype && Object.getPrototypeOf(prototype);
  if (parent === null) return [];
  const type: unknown = Object.getOwnPropertyDescriptor(prototype, 'constructor')?.value;
  // The `constructor` of a prototype is its class.
  return [
    ...(typeof type === 'function' ? [type as Constructor] : []),
    ...listConstructors(parent),
  ];
}

function getSource(type: Constructor): string {
  return Function.prototype.toString.call(type);
}
