/** Long texts from a user's file or code, cut for display. */
import { printable } from '../../../sim-core/base/text/quoted.ts';

/** Maximum length of a value in a sentence. A log line may be twice as long. */
export const MAX_VALUE_LENGTH = 80;

/** Cuts a text to one line of at most `limit` characters. */
export function shorten(text: string, limit = MAX_VALUE_LENGTH): string {
  // The cut must not split a surrogate pair.
  const start = text.slice(0, limit - 1).replace(/[\ud800-\udbff]$/, '');
  return printable((text.length > limit ? `${start}…` : text).replace(/[\t\n\r]+/g, ' '));
}
