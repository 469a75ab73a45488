/**
 * Finds objects of a node's state that a package holds, and that the node changes in place. Each
 * step gets new objects, so a cache by identity would never show its stale result.
 */
import { ignoreReads } from '../program/call-id-reads.ts';
import { isReference, listEntries } from './faithful/entries.ts';
import type { PackageState } from './memory/package-state.ts';

/** `path` has the role, the field of its state, and a slash for each level. */
type Part = readonly [object: object, path: string, values: readonly unknown[]];

export class HeldObjects {
  /** The states that the current call has got, and their objects at that time. */
  private readonly states: (readonly [state: object, role: string])[] = [];
  private before: Part[] = [];
  /** By path, the first call after which a package held an object there. */
  private readonly holders = new Map<string, number>();
  private readonly changed = new Set<string>();

  see(role: string, state: object): void {
    this.states.push([state, role]);
    this.before = this.before.concat(listParts(state, role));
  }

  /** Makes the record of the packages current. Returns true if the call has changed them. */
  finishCall(call: number, memory: PackageState): boolean {
    const after = this.states.splice(0).flatMap((one) => listParts(...one));
    const before = this.before.splice(0);
    for (const [object, path, values] of before) {
      const now = listValues(object);
      if (now.length !== values.length || now.some((one, at) => !Object.is(one, values[at])))
        this.changed.add(path);
    }
    const own = [...before, ...after].filter(([object]) => !memory.holds(object));
    const hasChanged = memory.keep();
    for (const [object, path] of own)
      if (!this.holders.has(path) && memory.holds(object, true)) this.holders.set(path, call);
    return hasChanged;
  }

  /** Returns the first call that has left an object which the node changes in place. */
  findHolder(): number | null {
    const changed = [...this.changed];
    const found = [...this.holders].find(([path]) => changed.some((one) => one.startsWith(path)));
    return found?.[1] ?? null;
  }
}

function listParts(state: object, role: string): Part[] {
  const paths = new Map([[state, `${role}/`]]);
  // The loop also reaches the objects that it adds.
  for (const [object, path] of paths) {
    for (const [key, value] of ignoreReads(() => listEntries(object)))
      for (const one of [key, value].filter(isReference))
        if (!paths.has(one)) paths.set(one, `${path}${object === state ? String(key) : ''}/`);
  }
  return [...paths].map(([object, path]) => [object, path, listValues(object)]);
}

function listValues(object: object): unknown[] {
  return ignoreReads(() => listEntries(object)).flat();
}
