/** Watch mode, in which the page follows a file that `lightcone open` serves. */

/** Saves run without a click, so only a server on this computer may send them. */
export const IS_WATCHING: boolean =
  typeof location === 'object' &&
  location.search === '?watch' &&
  ['localhost', '127.0.0.1', '[::1]'].includes(location.hostname);
