/**
 * The timers of a user's machine. A delay may have any name, but a timer's id is a part of other
 * ids, such as `node/part/timer@key`. Punctuation is therefore escaped as in a URL.
 */
import { formatLongTime } from '../base/time.ts';

/** An id is also a key of objects, so an inherited name has its first letter escaped. */
export function escapeTimer(name: string): string {
  const escaped = name in Object.prototype ? /^./ : /[!-,./:-@[-^`{-~]/g;
  return name.replace(escaped, (one) => `%${one.charCodeAt(0).toString(16)}`);
}

export function unescapeTimer(id: string): string {
  return id.replace(/%[2-7][\da-f]/g, decodeURIComponent);
}

/** Returns the name for people: `retry.wait` for `retry%2ewait`, and `1 day` for `86400000ms`. */
export function formatTimer(id: string): string {
  return /^\d{5,}ms$/.test(id) ? formatLongTime(parseInt(id, 10) * 1000) : unescapeTimer(id);
}
