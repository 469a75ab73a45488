/**
 * The id, the length and the mark of a link to a user's protocol. The page's first load needs them,
 * but not the packing in `protocol-code.ts`.
 */

/** The scenario id of every run of a user's protocol. */
export const PROTOCOL_ID = 'playground/protocol';

/** The format of new code in a link. It goes up when the same source gets another meaning. */
export const CODE_VERSION = 2;

/** Maximum length of packed source with its imports. It leaves room in a run file. */
export const MAX_BUNDLE_LENGTH = 350_000;

/** The second one marks code that 0.2.0 could not run. */
export const OLD_VERSIONS = [1, 101];

export function getCodeFormat(code: string): number {
  return Number.parseInt(code, 10);
}

/** True for code from a release up to 0.4.0. Its rules serve only to replay a stored run. */
export function hasOldRules(code: string | null | undefined): boolean {
  return OLD_VERSIONS.includes(getCodeFormat(code ?? ''));
}

/** Returns the same source under today's rules. */
export function upgradeCode(code: string): string {
  return hasOldRules(code) ? code.replace(/^\d+/, String(CODE_VERSION)) : code;
}

/** Every search starts from this spec. It is the same object unless its code has an old mark. */
export function upgradeSpec<Spec extends { readonly code?: string }>(spec: Spec): Spec {
  return hasOldRules(spec.code) ? { ...spec, code: upgradeCode(spec.code ?? '') } : spec;
}

export const SEARCHED_TODAY =
  'The link is from an earlier release. Searches follow today’s rules, so their runs can differ.';
