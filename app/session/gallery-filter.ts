/**
 * Gallery filter. It is stored in the URL, so that Back and reload restore it:
 * `#/?theme=consensus&find=split+vote`.
 */
import { createStore } from 'zustand/vanilla';
import { quoted } from '../../sim-core/base/quoted.ts';
import type { Theme } from '../../sim-core/lesson/lesson.ts';
import { THEMES } from '../../scenarios/cards.ts';

export interface GalleryFilter {
  readonly words: string;
  readonly theme: Theme | null;
}

export const NO_FILTER: GalleryFilter = { words: '', theme: null };

export const galleryFilter = createStore<GalleryFilter>(() => NO_FILTER);

export function hasSearchQuery({ words }: GalleryFilter): boolean {
  return words.trim() !== '';
}

/** True if a URL fragment refers to the gallery. */
export function isGallery(hash: string): boolean {
  return /^#?\/?(?:$|\/?\?)/.test(hash);
}

/** Parses the filter from a URL fragment. An unknown theme produces a notice. */
export function readGallery(
  hash: string,
): readonly [wanted: GalleryFilter, notices: readonly string[]] {
  const fields = new URLSearchParams(/\?(.*)/s.exec(hash)?.[1] ?? '');
  const words = (fields.get('find') ?? '').slice(0, MAX_QUERY_LENGTH);
  const requested = fields.get('theme');
  const theme = THEMES.find((known) => known.theme === requested)?.theme ?? null;
  const known = THEMES.map((one) => one.theme).join(', ');
  const isUnknown = requested !== null && theme === null;
  const notices = isUnknown ? [`Unknown theme ${quoted(requested)}. The themes are ${known}.`] : [];
  return [{ words, theme }, notices];
}

/** Applies the filter in a URL fragment, and returns any notices. */
export function followGallery(hash: string): readonly string[] {
  const [requested, notices] = readGallery(hash);
  galleryFilter.setState(requested);
  return notices;
}

export function writeGallery({ words, theme }: GalleryFilter): string {
  const fields = new URLSearchParams();
  if (theme !== null) fields.set('theme', theme);
  if (hasSearchQuery({ words, theme })) fields.set('find', words);
  return fields.size > 0 ? `#/?${fields}` : '#/';
}

const MAX_QUERY_LENGTH = 200;
