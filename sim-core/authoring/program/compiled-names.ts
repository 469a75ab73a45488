/** The variables that the compiler adds to a protocol, and that the runtime supplies. */

/** The name by which compiled code calls the guards. */
export const GUARDS = '$guards';

/** The variable of the `catch` with which compiled code reports an error. */
export const CAUGHT = '$caught';
