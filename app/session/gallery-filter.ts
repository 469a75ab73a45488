/**
 * Gallery filter. It is stored in the URL, so that Back and reload restore it:
 * `#/?theme=consensus&system=raft&find=split+vote`.
 */
import { quoted } from '../../sim-core/base/text/quoted.ts';
import type { LessonCard, Theme } from '../../sim-core/lesson/lesson.ts';
import { SYSTEMS, THEMES } from '../../scenarios/cards.ts';
import { createStore } from '../ui/page/state.ts';

export interface GalleryFilter {
  readonly words: string;
  readonly theme: Theme | null;
  /** A family's id. */
  readonly system: string | null;
}

export const NO_FILTER: GalleryFilter = { words: '', theme: null, system: null };

export const galleryFilter = createStore<GalleryFilter>(() => NO_FILTER);

export function hasSearchQuery({ words }: GalleryFilter): boolean {
  return words.trim() !== '';
}

export function isFiltering(filter: GalleryFilter): boolean {
  return hasSearchQuery(filter) || filter.theme !== null || filter.system !== null;
}

/** Returns the lessons of the filter's theme and system. The search query is not applied. */
export function narrowLessons(
  lessons: readonly LessonCard[],
  { theme, system }: GalleryFilter,
): readonly LessonCard[] {
  return lessons
    .filter((lesson) => theme === null || lesson.theme === theme)
    .filter(({ id }) => system === null || id.startsWith(`${system}/`));
}

/** True if a URL fragment refers to the gallery. */
export function isGallery(hash: string): boolean {
  return /^#?\/?(?:$|\/?\?)/.test(hash);
}

/** Parses the filter from a URL fragment. An unknown theme or system produces a notice. */
export function readGallery(
  hash: string,
): readonly [wanted: GalleryFilter, notices: readonly string[]] {
  const fields = new URLSearchParams(/\?(.*)/s.exec(hash)?.[1] ?? '');
  const words = (fields.get('find') ?? '').slice(0, MAX_QUERY_LENGTH);
  // A recording's address leads here once the tab has lost its files (`show-recording.ts`).
  const notices = fields.has('recording')
    ? ['The recording is not in this link. Open the file again.']
    : [];
  const readChoice = (name: string, known: readonly string[]): string | null => {
    const requested = fields.get(name);
    if (requested === null || known.includes(requested)) return requested;
    notices.push(`Unknown ${name} ${quoted(requested)}. The ${name}s are ${known.join(', ')}.`);
    return null;
  };
  const theme = readChoice(
    'theme',
    THEMES.map((one) => one.theme),
  );
  const system = readChoice(
    'system',
    SYSTEMS.map(({ id }) => id),
  );
  return [{ words, theme, system }, notices];
}

/** Applies the filter in a URL fragment, and returns any notices. */
export function followGallery(hash: string): readonly string[] {
  const [requested, notices] = readGallery(hash);
  galleryFilter.setState(requested);
  return notices;
}

export function writeGallery(filter: GalleryFilter): string {
  const { words, theme, system } = filter;
  const fields = new URLSearchParams();
  if (theme !== null) fields.set('theme', theme);
  if (system !== null) fields.set('system', system);
  if (hasSearchQuery(filter)) fields.set('find', words);
  return fields.size > 0 ? `#/?${fields}` : '#/';
}

const MAX_QUERY_LENGTH = 200;
