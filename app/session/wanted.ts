/**
 * Gallery filter. It is stored in the URL, so that Back and reload restore it:
 * `#/?theme=consensus&find=split+vote`.
 */
import { createStore } from 'zustand/vanilla';
import { quoted } from '../../sim-core/base/quoted.ts';
import type { Theme } from '../../sim-core/run/lesson.ts';
import { THEMES } from '../../scenarios/cards.ts';

export interface Wanted {
  readonly words: string;
  readonly theme: Theme | null;
}

export const ALL: Wanted = { words: '', theme: null };

export const wanted = createStore<Wanted>(() => ALL);

export function isSearched({ words }: Wanted): boolean {
  return words.trim() !== '';
}

/** True if a URL fragment refers to the gallery. */
export function isGallery(hash: string): boolean {
  return /^#?\/?(?:$|\/?\?)/.test(hash);
}

/** Parses the filter from a URL fragment. An unknown theme produces a notice. */
export function readGallery(hash: string): readonly [wanted: Wanted, notices: readonly string[]] {
  const fields = new URLSearchParams(/\?(.*)/s.exec(hash)?.[1] ?? '');
  const words = (fields.get('find') ?? '').slice(0, LONGEST);
  const asked = fields.get('theme');
  const theme = THEMES.find((known) => known.theme === asked)?.theme ?? null;
  const known = THEMES.map((one) => one.theme).join(', ');
  const isWrong = asked !== null && theme === null;
  const notices = isWrong ? [`Unknown theme ${quoted(asked)}. The themes are ${known}.`] : [];
  return [{ words, theme }, notices];
}

/** Applies the filter in a URL fragment, and returns any notices. */
export function followGallery(hash: string): readonly string[] {
  const [asked, notices] = readGallery(hash);
  wanted.setState(asked);
  return notices;
}

export function writeGallery({ words, theme }: Wanted): string {
  const fields = new URLSearchParams();
  if (theme !== null) fields.set('theme', theme);
  if (isSearched({ words, theme })) fields.set('find', words);
  return fields.size > 0 ? `#/?${fields}` : '#/';
}

const LONGEST = 200;
