/** The id of the built-in claim that a protocol's code throws no error. */
export const NO_ERRORS = 'no-errors';
