/**
 * The id and the length of a link to a user's protocol. The page's first load needs them, but not
 * the packing in `protocol-code.ts`.
 */
import { API_VERSION } from '../base/api-version.ts';

/** The scenario id of every run of a user's protocol. */
export const PROTOCOL_ID = 'playground/protocol';

/** For a source that carries imports, or that `RELEASED_RULES` would change. */
export const IMPORTS_VERSION = 100 + API_VERSION;

/** Maximum length of packed source. Any source within `MAX_SOURCE_BYTES` fits. */
const MAX_CODE_LENGTH = 135_000;

/** The same, with imports. It leaves room in a run file. */
export const MAX_BUNDLE_LENGTH = 350_000;

export function getMaxCodeLength(link: string): number {
  return link.includes(`${IMPORTS_VERSION}.`) ? MAX_BUNDLE_LENGTH : MAX_CODE_LENGTH;
}
