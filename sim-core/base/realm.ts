/**
 * The owner of this JavaScript realm. The library shares its built-in objects with its caller, so
 * it undoes each change to them at once, which is slow. A command, a worker or a sandbox need not.
 */
export const realm = { isShared: true };
