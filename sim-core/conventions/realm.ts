/**
 * The owner of this JavaScript realm. The library shares its built-in objects with its caller, so
 * it undoes each change to them at once, which is slow. A command, a worker or a sandbox need not.
 */
export const realm = {
  isShared: true,
  /** Undoes the change to `String.prototype`, if there is one. */
  undo: null as (() => void) | null,
};

/** Undoes the change only once, after work that runs none of the caller's code. */
export function borrowRealm<Value>(work: () => Value): Value {
  if (!realm.isShared) return work();
  realm.isShared = false;
  try {
    return work();
  } finally {
    realm.isShared = true;
    realm.undo?.();
  }
}
