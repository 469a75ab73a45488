/**
 * Uncaught errors from animation frames, listeners and promises. Browser extensions and the host's
 * scripts share the window, so only errors from Lightcone's own scripts are reported.
 */
import { reportPageError } from './page-error.ts';

export function watchUncaughtErrors(): void {
  addEventListener('error', ({ error, filename }) => {
    // A worker's error event has no `error`. The code that called the worker handles it.
    if (error && isOwnError(error, filename, BASE_URL)) reportPageError(error);
  });
  addEventListener('unhandledrejection', ({ reason }) => {
    if (isOwnError(reason, '', BASE_URL)) reportPageError(reason);
  });
}

/** Base URL of Lightcone's scripts. The development server serves them from its root. */
const BASE_URL = new URL(import.meta.env.DEV ? '/' : '.', import.meta.url).href;

/**
 * True if one of Lightcone's scripts threw the error. @param filename the script that the browser
 * reports, used when there is no stack
 */
export function isOwnError(thrown: unknown, filename: string, baseUrl: string): boolean {
  const stack = thrown instanceof Error ? (thrown.stack ?? '') : '';
  // The first URL in the stack is where the error was thrown. The rest are callers.
  const [url = filename] = /[a-z][\w+.-]*:\/\/[^\s)]+/.exec(withoutMessage(stack)) ?? [];
  return url.startsWith(baseUrl);
}

/** Chromium starts a stack with the message, which may also contain a URL. */
function withoutMessage(stack: string): string {
  const first = stack.search(/^\s+at /m);
  return first < 0 ? stack : stack.slice(first);
}
