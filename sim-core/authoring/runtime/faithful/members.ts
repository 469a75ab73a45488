/**
 * The members of a set or a map that have stayed in it since a script began to wait. The script may
 * be in a loop over the collection, and that loop visits a member again if it is added again.
 */

type Collection = Set<unknown> | Map<unknown, unknown>;

export class StayingMembers {
  private readonly collection: Collection;
  private readonly members: Set<unknown>;
  /** Yields each key that is added from now on. */
  private added: Iterator<unknown>;

  /** @param count the number of members, from the first, that have stayed so far */
  constructor(collection: Collection, count = Infinity) {
    this.collection = collection;
    this.members = new Set(listKeys(collection).slice(0, count));
    this.added = followAdditions(collection);
  }

  /** Returns their number, or null if no other member has been added. They come first. */
  count(): number | null {
    for (let next = this.added.next(); !next.done; next = this.added.next())
      this.members.delete(next.value);
    this.added = followAdditions(this.collection);
    const keys = listKeys(this.collection);
    const { length } = keys.filter((key) => this.members.has(key));
    return length < keys.length ? length : null;
  }
}

/** Removes the members after the first `count`, and adds them again. */
export function addAgain(collection: Collection, count: number): void {
  const base = getBase(collection);
  const entries: unknown[][] = [...Reflect.apply(base.entries, collection, [])];
  for (const entry of entries.slice(count)) {
    Reflect.apply(base.delete, collection, entry);
    Reflect.apply('add' in base ? base.add : base.set, collection, entry);
  }
}

function followAdditions(collection: Collection): Iterator<unknown> {
  const keys: Iterator<unknown> = Reflect.apply(getBase(collection).keys, collection, []);
  for (let { length } = listKeys(collection); length > 0; length--) keys.next();
  return keys;
}

function listKeys(collection: Collection): unknown[] {
  return [...Reflect.apply(getBase(collection).keys, collection, [])];
}

/** No method of a subclass is called. */
function getBase(collection: Collection): Collection {
  return collection instanceof Set ? Set.prototype : Map.prototype;
}
