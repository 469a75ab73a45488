/** Versions of the built-in functions that change an object's fields, which report that object. */

export type Replacement = readonly [owner: object, name: string, method: unknown];

export type WriteListener = (object: unknown) => void;

/** These change the fields of their first argument. */
const WRITERS = [
  [Object, 'assign defineProperty defineProperties freeze preventExtensions seal setPrototypeOf'],
  [Reflect, 'defineProperty deleteProperty preventExtensions set setPrototypeOf'],
] as const;

export function listWriters(onWrite: WriteListener): Replacement[] {
  return WRITERS.flatMap(([owner, names]) =>
    names.split(' ').map((name): Replacement => {
      const method: (...args: unknown[]) => unknown = Reflect.get(owner, name);
      const write = (...args: unknown[]): unknown => (onWrite(args[0]), method(...args));
      // A bound function looks built-in to a package that tests for it.
      return [owner, name, write.bind(null)];
    }),
  );
}
