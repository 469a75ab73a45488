/**
 * Delta debugging (Zeller and Hildebrandt, 2002): removal of ever smaller ranges from a list. The
 * loop only proposes the ranges. Its caller tries each one, and may wait or stop between two.
 */

export interface RemovalOrder {
  /** The size of the first ranges. Each later pass halves it, down to single items. */
  readonly largest: number;
  /** By default a pass starts at the end, because fewer items depend on a late one. */
  readonly isForwards?: boolean;
  /** Follows ranges of three with pairs, which halving would skip. */
  readonly triesPairs?: boolean;
  /** Backwards only: no range is cut short at the list's start, and a pair may start anywhere. */
  readonly slides?: boolean;
}

/**
 * Yields each range to remove, as the arguments of `toSpliced`.
 * @param getLength the present length of the list, which is shorter after a successful removal
 */
export function* proposeRemovals(
  getLength: () => number,
  { largest, isForwards, triesPairs, slides }: RemovalOrder,
): Generator<readonly [from: number, count: number], void> {
  for (let size = largest; size >= 1; size = triesPairs && size === 3 ? 2 : size >> 1) {
    if (isForwards) {
      for (let from = 0; from < getLength();) {
        const length = getLength();
        yield [from, Math.min(size, length - from)];
        if (getLength() >= length) from += size;
      }
    } else {
      const stride = slides && size === 2 ? 1 : size;
      const least = slides ? size : 1;
      for (let end = getLength(); end >= least; end = Math.min(end - stride, getLength())) {
        yield [Math.max(0, end - size), Math.min(size, end)];
      }
    }
  }
}
