/**
 * Uncaught errors from animation frames, listeners and promises. Browser extensions and the host's
 * scripts share the window, so only errors from Lightcone's own scripts are reported.
 */
import { breakDown } from './broken.ts';

export function startFailures(): void {
  addEventListener('error', ({ error, filename }) => {
    // A worker's error event has no `error`. The code that called the worker handles it.
    if (error && isOurs(error, filename, HOME)) breakDown(error);
  });
  addEventListener('unhandledrejection', ({ reason }) => {
    if (isOurs(reason, '', HOME)) breakDown(reason);
  });
}

/** Base URL of Lightcone's scripts. The development server serves them from its root. */
const HOME = new URL(import.meta.env.DEV ? '/' : '.', import.meta.url).href;

/**
 * True if one of Lightcone's scripts threw the error. @param filename the script that the browser
 * reports, used when there is no stack
 */
export function isOurs(thrown: unknown, filename: string, home: string): boolean {
  const stack = thrown instanceof Error ? (thrown.stack ?? '') : '';
  // The first URL in the stack is where the error was thrown. The rest are callers.
  const [place = filename] = /[a-z][\w+.-]*:\/\/[^\s)]+/.exec(withoutMessage(stack)) ?? [];
  return place.startsWith(home);
}

/** Chromium starts a stack with the message, which may also contain a URL. */
function withoutMessage(stack: string): string {
  const first = stack.search(/^\s+at /m);
  return first < 0 ? stack : stack.slice(first);
}
