/** Media query for a phone's screen. The style sheets use the same width. */
export const PHONE_QUERY = '(width < 600px)';

/** False outside a browser. */
export function isPhone(): boolean {
  return typeof matchMedia === 'function' && matchMedia(PHONE_QUERY).matches;
}
