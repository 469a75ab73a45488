/** Same-origin check for pack URLs. */

/**
 * Returns null for another origin or an invalid URL. The content security policy would also block
 * such a request, but without an explanation.
 * @param base the page's URL
 */
export function resolveSameOrigin(path: string, base: string): URL | null {
  if (!URL.canParse(path, base)) return null;
  const url = new URL(path, base);
  return url.origin !== 'null' && url.origin === new URL(base).origin ? url : null;
}
