/**
 * The id and the length of a link to a user's protocol. The page's first load needs them, but not
 * the packing in `protocol-code.ts`.
 */

/** The scenario id of every run of a user's protocol. */
export const PROTOCOL_ID = 'playground/protocol';

/** The format of new code in a link. It goes up when the same source gets another meaning. */
export const CODE_VERSION = 2;

/** Maximum length of packed source with its imports. It leaves room in a run file. */
export const MAX_BUNDLE_LENGTH = 350_000;
