/**
 * The owner of this JavaScript realm. The library shares its built-in objects with its caller, so
 * it undoes each change to them at once, which is slow. A command, a worker or a sandbox need not.
 */
export const realm = { isShared: true };

/** Undoes the change to `String.prototype` only once, after work that runs none of the caller's. */
export function borrowRealm<Value>(work: () => Value): Value {
  const { isShared } = realm;
  const inherited: object = Object.getPrototypeOf(String.prototype);
  realm.isShared = false;
  try {
    return work();
  } finally {
    realm.isShared = isShared;
    if (Object.getPrototypeOf(String.prototype) !== inherited)
      Object.setPrototypeOf(String.prototype, inherited);
  }
}
