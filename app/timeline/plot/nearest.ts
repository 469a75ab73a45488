/** Nearest-item search within a radius, for hit testing. */
export function nearest<T>(
  items: readonly T[],
  getDistance: (item: T) => number,
  radius: number,
): T | null {
  let best: T | null = null;
  let minDistance = radius;
  for (const item of items) {
    const distance = getDistance(item);
    if (distance < minDistance) {
      best = item;
      minDistance = distance;
    }
  }
  return best;
}
