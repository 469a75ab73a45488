/**
 * Keeps a tab's text over a reload. The address has the last code that ran, and the editor may have
 * a later text that does not compile.
 */

/** @param getText returns null if there is nothing to keep */
export function keepOverReload(getText: () => string | null): void {
  addEventListener('pagehide', () => {
    try {
      sessionStorage.setItem(KEY, JSON.stringify({ text: getText(), code: readAddressCode() }));
    } catch {
      // The drafts' notice has already reported that storage does not work.
    }
  });
}

/** Returns the text that this tab had at this address, or null. */
export function readKeptText(): string | null {
  try {
    const { text, code } = JSON.parse(sessionStorage.getItem(KEY) ?? '{}') as Record<
      string,
      unknown
    >;
    return typeof text === 'string' && code === readAddressCode() ? text : null;
  } catch {
    return null;
  }
}

const KEY = 'lightcone.editor';

function readAddressCode(): string {
  return /[?&]code=([^&]*)/.exec(location.hash)?.[1] ?? '';
}
