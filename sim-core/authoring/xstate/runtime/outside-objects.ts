/**
 * Follows the objects that the protocol gives to a machine, and the copies of them, during one
 * call. A context or a parcel has a *mark* for each that lacks a field which the machine reads
 * (`MARKS_FIELD`). A mark has no index and no key of a dictionary, so it rarely tells states apart.
 */
import type { Fields } from '../../../base/text/fields.ts';
import { isReference } from '../../runtime/faithful/entries.ts';
import type { MachineSource } from './definition.ts';
import { isPlainObject, watchMissingFields } from './missing-fields.ts';
import { getMachineNeeds, type MachineNeeds, type NeededFields } from './needed-fields.ts';
import { listNested, replaceNested } from './nested-fields.ts';

/** Each gives the marks of an initial context, once the machine is known. No state has them. */
export const INITIAL_MARKS = new WeakMap<Fields, () => readonly string[]>();

export class OutsideObjects {
  /** The paths that the code has read and not found, such as `context.order.amount`. */
  readonly missing: string[] = [];
  /** With their paths. */
  private readonly objects = new Map<unknown, string>();
  /** Those whose keys the code has listed, as a spread does. */
  private readonly copied = new Set<object>();
  /** The objects that are older than any copy. */
  private older: ReadonlySet<object> = new Set();
  /** Null unless the function runs. */
  private roots: readonly object[] | null = null;
  /** The objects without a proxy whose missing fields the code may read. */
  private readonly fixed = new Set<object>();
  /** Each accessor that stands for a missing field. */
  private readonly trapped: [owner: object, field: string, get: unknown][] = [];

  constructor(
    private readonly source: MachineSource,
    private readonly needs: NeededFields,
  ) {}

  private get machine(): MachineNeeds {
    return getMachineNeeds(this.source);
  }

  /** Returns the object that the code gets instead. */
  watch(
    object: object,
    path: string,
    report = (field: string): unknown => this.missing.push(`${path}.${field}`),
  ): object {
    const proxy = watchMissingFields(object, report, () => this.noteCopy(proxy));
    this.add(proxy, path);
    return proxy;
  }

  add(object: object, path: string): void {
    this.objects.set(object, path);
  }

  /** Watches an object that no proxy can replace. */
  watchFixed(object: object, path: string): void {
    this.add(object, path);
    if (this.needs.mayMiss(object)) this.fixed.add(object);
  }

  /** @param marks null if all the objects inside the root come from the protocol */
  watchInside(root: object, name: string, marks: readonly unknown[] | null): void {
    if (marks?.length === 0) return;
    const nested = marks ? listNested(root, this.machine.isNamed) : listNested(root);
    const proxies = new Map<object, object>();
    for (const [object, path] of nested.paths) {
      if (marks && !marks.includes(this.machine.toMark(object, path))) continue;
      if (nested.fixed.has(object)) this.watchFixed(object, name + path);
      else if (this.needs.mayMiss(object)) proxies.set(object, this.watch(object, name + path));
      else this.add(object, name + path);
    }
    replaceNested(nested, proxies);
  }

  /** @param roots what the function gets */
  run<Value>(roots: readonly object[], code: () => Value): Value {
    this.roots = roots;
    try {
      for (const object of this.fixed) this.prepareFixed(object);
      return code();
    } finally {
      this.roots = null;
      for (const [owner, field, get] of this.trapped)
        if (Object.getOwnPropertyDescriptor(owner, field)?.get === get)
          Reflect.deleteProperty(owner, field);
    }
  }

  /** True for an object of the protocol, or a copy of one. */
  has(value: unknown): boolean {
    return this.findPath(value) !== undefined;
  }

  /** A copy has the path of its original. */
  findPath(value: unknown): string | undefined {
    const { objects, copied, older } = this;
    if (objects.has(value) || copied.size === 0 || !isReference(value) || older.has(value))
      return objects.get(value);
    return objects.get([...copied].find((original) => isCopy(value, original)));
  }

  listMarks(root: unknown): string[] {
    if (!isReference(root) || this.objects.size === 0 || !this.machine.readsInside) return [];
    const marks = [...this.list(root, this.machine.isNamed)].flatMap(([object, path]) =>
      this.has(object) ? (this.machine.toMark(object, path) ?? []) : [],
    );
    return [...new Set(marks)].sort();
  }

  /**
   * A copy inherits only from `Object.prototype`, so nothing else sees a read that it misses. An
   * accessor there slows all code down, so the text must first show that such a read is likely.
   */
  noteCopy(original: object): void {
    const { roots, needs, copied } = this;
    if (roots === null || !needs.makesCopy || copied.has(original)) return;
    copied.add(original);
    if (copied.size === 1)
      this.older = new Set(roots.flatMap((one) => [one, ...this.list(one).keys()]));
    for (const field of needs.ofCopies) if (!hasField(original, field)) this.trap(field);
  }

  private prepareFixed(object: object): void {
    const { fields, isPassedOn } = this.needs.findReads(this.objects.get(object) ?? '');
    // An own accessor is much faster, but an instance would be packed with it.
    const owner = isPlainObject(object) && Object.isExtensible(object) ? object : Object.prototype;
    for (const field of fields) if (!hasField(object, field)) this.trap(field, owner);
    if (isPassedOn) this.noteCopy(object);
  }

  /** The runtime's own look at an object is no copy. */
  private list(root: object, isNamed?: (key: string) => boolean): ReadonlyMap<object, string> {
    const { roots } = this;
    this.roots = null;
    const { paths } = listNested(root, isNamed);
    this.roots = roots;
    return paths;
  }

  private trap(field: string, owner: object = Object.prototype): void {
    if (Object.hasOwn(owner, field)) return;
    const report = (copy: object): undefined => {
      if (this.fixed.has(copy)) this.missing.push(`${this.objects.get(copy)}.${field}`);
      if (this.objects.has(copy) || this.older.has(copy)) return;
      const original = [...this.copied].findLast(
        (one) => !hasField(one, field) && (isCopy(copy, one) || isEmpty(one)),
      );
      if (original) this.missing.push(`${this.objects.get(original)}.${field}`);
    };
    // A descriptor must not inherit an accessor for `value`.
    const accessor = {
      __proto__: null,
      configurable: true,
      get(this: object) {
        return report(Object(this));
      },
      set(this: object, value: unknown) {
        const own = { value, writable: true, enumerable: true, configurable: true };
        Reflect.deleteProperty(this, field);
        Object.defineProperty(this, field, own);
      },
    };
    this.trapped.push([owner, field, accessor.get]);
    Reflect.defineProperty(owner, field, accessor);
  }
}

/** The accessor for a missing field does not count. */
function hasField(object: object, field: string): boolean {
  const own = Object.getOwnPropertyDescriptor(object, field);
  return own ? own.enumerable === true : field in object && !(field in Object.prototype);
}

/** A copy may replace each value, or leave out some fields. */
function isCopy(object: object, original: object): boolean {
  const read = (one: object, key: string): unknown =>
    Object.getOwnPropertyDescriptor(one, key)?.value;
  const keys = Object.keys(original);
  const common = keys.filter((key) => Object.hasOwn(object, key));
  const isSame = (key: string): boolean => read(object, key) === read(original, key);
  return common.length > 0 && (common.length === keys.length || common.some(isSame));
}

function isEmpty(object: object): boolean {
  return Object.keys(object).every((key) => key === 'type' || key === 'from');
}
