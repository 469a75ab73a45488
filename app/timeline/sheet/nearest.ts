/** Nearest-item search within a radius, for hit testing. */
export function nearest<T>(
  things: readonly T[],
  away: (thing: T) => number,
  reach: number,
): T | null {
  let best: T | null = null;
  let least = reach;
  for (const thing of things) {
    const far = away(thing);
    if (far < least) [best, least] = [thing, far];
  }
  return best;
}
