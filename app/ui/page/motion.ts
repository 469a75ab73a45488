/** True if the user prefers reduced motion. Runs then do not play automatically. */
export function prefersReducedMotion(): boolean {
  return matchMedia('(prefers-reduced-motion: reduce)').matches;
}
