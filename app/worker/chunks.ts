/** Time slicing. Splits long work into chunks so that the worker can report progress. */

/** Short enough for smooth progress updates, and long enough that they cost almost nothing. */
const CHUNK_MS = 100;

/** Number of states to search between two clock reads. */
export const STATES_PER_BATCH = 100;

/**
 * Yields after each chunk, including the last.
 * @param advance does a small amount of work and returns true if there is more
 */
export function* inChunks(advance: () => boolean): Generator<void> {
  for (let hasMore = true; hasMore;) {
    const until = performance.now() + CHUNK_MS;
    do hasMore = advance();
    while (hasMore && performance.now() < until);
    yield;
  }
}
