/** Lazy loading. The page is not idle while a load is pending. */

/** Wraps a dynamic `import()`. The result can be passed to `React.lazy`. */
export function load<T>(fetch: () => Promise<T>): () => Promise<T> {
  return async () => {
    const isOver = wait();
    try {
      return await fetch();
    } catch (thrown) {
      throw thrown instanceof Error ? failureOf(thrown.message, thrown) : thrown;
    } finally {
      isOver();
    }
  };
}

/** Distinguishes a network failure from a module that loaded and then threw, which is a bug. */
export function failureOf(message: string, thrown = new Error(message)): Error {
  return LOST.test(message) ? new NotFetched({ cause: thrown }) : thrown;
}

/**
 * There is no error type for this. These are the messages of Chromium and Firefox, Safari, and
 * Vite's CSS preloader.
 */
const LOST = /dynamically imported module|^Importing a module script|^Unable to preload/;

/** Thrown when offline, or when a new version was deployed after the page was opened. */
export class NotFetched extends Error {
  constructor(options?: ErrorOptions) {
    super('Part of the page could not be fetched.', options);
  }
}

export const WHY_LOST =
  'The connection was lost, or Lightcone has been updated since you opened this page.';

/** Registers other pending work. Returns a function that marks it as done. */
export function wait(): () => void {
  let isOver = false;
  underWay++;
  tell();
  return () => {
    if (isOver) return;
    isOver = true;
    underWay--;
    tell();
  };
}

/** Returns the number of pending loads. */
export function pendingLoads(): number {
  return underWay;
}

/** Calls back when a load starts or ends. */
export function onLoads(callback: () => void): void {
  told.add(callback);
}

let underWay = 0;
const told = new Set<() => void>();

function tell(): void {
  for (const callback of told) callback();
}
