/** Names a protocol's text, without running it. */

/** Reads a protocol's title from its text, which need not compile. */
export function findTitle(source: string): string {
  const title = /\bprotocol\b[^()'"`]{0,500}\(\s*(['"`])(.{1,80}?)\1/.exec(source)?.[2];
  return title ?? 'Untitled protocol';
}

const TIME_FORMAT = new Intl.DateTimeFormat('en-GB', { dateStyle: 'medium', timeStyle: 'short' });

export function describeSavedAt(savedAt: number): string {
  return TIME_FORMAT.format(savedAt);
}
