/** Tests that compare the fingerprint with a constant, as every saved test does. */

/**
 * Such a test records the verdicts of exactly one run, and fails if anything in that run changes.
 * None of its checks of a named claim can therefore go on passing by accident.
 */
export function isPinned(body: unknown): boolean {
  return /\.fingerprint\)\.toBe\(['"][0-9a-f]{16}['"]\)/.test(String(body));
}
