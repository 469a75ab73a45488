/** Time slicing. Splits long work into chunks so that the worker can report progress. */

/** Short enough for smooth progress updates, and long enough that they cost almost nothing. */
const MILLISECONDS = 100;

/** Number of states to search between two clock reads. */
export const STATES_AT_ONCE = 100;

/**
 * Yields after each chunk, including the last.
 * @param advance does a small amount of work and returns true if there is more
 */
export function* inPieces(advance: () => boolean): Generator<void> {
  for (let goesOn = true; goesOn;) {
    const until = performance.now() + MILLISECONDS;
    do goesOn = advance();
    while (goesOn && performance.now() < until);
    yield;
  }
}
