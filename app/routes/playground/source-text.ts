/** Names a protocol's text, without running it. */
import { count } from '../../../sim-core/base/text/format.ts';
import { splitSource } from '../../../sim-core/spec/protocol-source.ts';

/** Reads a protocol's title from its text, which need not compile. */
export function findTitle(source: string): string {
  const title = /\bprotocol\b[^()'"`]{0,500}\(\s*(['"`])(.{1,80}?)\1/.exec(source)?.[2];
  return title ?? 'Untitled protocol';
}

const TIME_FORMAT = new Intl.DateTimeFormat('en-GB', { dateStyle: 'medium', timeStyle: 'short' });

export function describeSavedAt(savedAt: number): string {
  return TIME_FORMAT.format(savedAt);
}

export function countLines(source: string): string {
  return count(splitSource(source).main.trimEnd().split('\n').length, 'line');
}

/** The characters of a long line that are quoted before and after the start of a difference. */
const QUOTED = { before: 24, after: 40 } as const;

/**
 * Quotes the line at which a text departs from the most similar text with the same title. Returns
 * null if the title is enough.
 */
export function describeDifference(source: string, all: readonly string[]): string | null {
  const title = findTitle(source);
  const others = all.filter((other) => other !== source && findTitle(other) === title);
  if (others.length === 0) return null;
  const at = Math.max(...others.map((other) => measureCommonStart(source, other)));
  const lines = source.slice(0, at).split('\n');
  const before = (lines.at(-1) ?? '').trimStart();
  const [after = ''] = source.slice(at).split('\n', 1);
  const start = before.length > QUOTED.before ? `…${before.slice(-QUOTED.before)}` : before;
  const end = after.length > QUOTED.after ? `${after.slice(0, QUOTED.after)}…` : after;
  const quote = (start + end).trim();
  return quote === '' ? `Line ${lines.length} is empty.` : `Line ${lines.length}: ${quote}`;
}

function measureCommonStart(a: string, b: string): number {
  let length = 0;
  while (length < a.length && a[length] === b[length]) length++;
  return length;
}
