/** Lesson search. It is loaded with the first query, so that it does not delay the first render. */
import type { LessonCard } from '../../sim-core/lesson/lesson.ts';
import { nearest } from '../../sim-core/base/nearest.ts';
import { RACE_TERMS, SYNONYMS, DEFAULT_SUGGESTIONS } from './synonyms.ts';
import { themeTitle } from '../session/themes.ts';
import type { GalleryFilter } from '../session/gallery-filter.ts';

export interface SearchMatch {
  readonly lesson: LessonCard;
  /** The claim that matched, if no other text on the card did. */
  readonly claim: LessonCard['claims'][number] | null;
}

/** Returns the lessons that match every term or one of its synonyms, best match first. */
export function search(
  lessons: readonly LessonCard[],
  wanted: GalleryFilter,
): readonly SearchMatch[] {
  const terms = parseTerms(wanted.words);
  return lessons
    .filter(({ theme }) => wanted.theme === null || theme === wanted.theme)
    .map((lesson) => ({
      lesson,
      hits: terms.map((term) => bestHit(getSearchFields(lesson), term)),
    }))
    .filter(({ hits }) => hits.every(({ weight }) => weight > 0))
    .toSorted((a, b) => sum(b.hits) - sum(a.hits))
    .map(({ lesson, hits }) => ({ lesson, claim: hits.find(({ claim }) => claim)?.claim ?? null }));
}

/** Suggests queries: a spelling correction, then single words that have results, then defaults. */
export function suggest(
  lessons: readonly LessonCard[],
  { words }: GalleryFilter,
): readonly string[] {
  const typed = normalize(words);
  const corrected = typed.length > 3 ? nearest(typed, VOCABULARY) : null;
  const parts = typed.split(' ').filter((part) => part.length > 3 && !STOP_WORDS.has(part));
  const found = [...(corrected === null ? [] : [corrected]), ...parts].filter((one) => {
    return search(lessons, { words: one, theme: null }).length > 0;
  });
  return [...new Set([...found, ...DEFAULT_SUGGESTIONS])].slice(0, DEFAULT_SUGGESTIONS.length);
}

const VOCABULARY = SYNONYMS.flatMap(({ typed, phrases }) => [...typed, ...phrases]);

/** A search term followed by its synonyms, closest first. */
type Term = readonly string[];

/** Stop words, which a query ignores. */
const STOP_WORDS = new Set(
  'a an and are by do does for how i in is it my no of on or the to what when why with'.split(' '),
);

function parseTerms(words: string): readonly Term[] {
  const typed = normalize(words).split(' ').filter(Boolean);
  // A lesson id is a single term.
  if (/^\s*\w+\/[\w-]*\s*$/.test(words)) return [[typed.join(' ')]];
  const terms: Term[] = [];
  for (let index = 0; index < typed.length;) {
    const rest = typed.slice(index);
    const known = SYNONYMS.flatMap((one) =>
      one.typed.map((words) => ({ words, said: one.phrases })),
    );
    const begun = known.map((one) => ({ ...one, length: matchPhrase(rest, one.words.split(' ')) }));
    const longest = Math.max(1, ...begun.map(({ length }) => length));
    const matched = begun.flatMap((one) => (one.length === longest ? one.said : []));
    const term = rest.slice(0, longest).join(' ');
    if (!STOP_WORDS.has(term)) terms.push([stem(term), ...matched]);
    index += longest;
  }
  return terms;
}

/**
 * Returns the phrase's length if the words start with it, or 0. The last word may be incomplete.
 */
function matchPhrase(words: readonly string[], phrase: readonly string[]): number {
  const fits = phrase.every((word, index) => {
    const typed = words[index] ?? '';
    const isLast = index === words.length - 1 && typed.length >= (index === 0 ? 4 : 1);
    return stem(typed) === stem(word) || (isLast && word.startsWith(typed));
  });
  return fits ? phrase.length : 0;
}

/** Strips a suffix, so that "elections" matches "election" and "locking" matches "lock". */
function stem(word: string): string {
  const ending = ['ing', 'es', 'ed', 's'].find((end) => {
    return word.endsWith(end) && word.length - end.length >= 4;
  });
  return ending === undefined ? word : word.slice(0, -ending.length);
}

/**
 * Keeps only letters and digits, so that `compare_and_swap` and "exactly-once" split into words.
 */
function normalize(text: string): string {
  return text
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]+/gu, ' ')
    .trim();
}

/** A searchable text of a lesson, with the weight of a match in it. */
interface SearchField {
  readonly text: string;
  readonly weight: number;
  readonly claim?: LessonCard['claims'][number];
}

function getSearchFields(lesson: LessonCard): readonly SearchField[] {
  const { id, title, alsoCalled = [], question, source, theme, variants, claims } = lesson;
  const hasExpectation = (claim: string, by: readonly string[]): boolean =>
    variants.some(({ expect }) => by.includes(expect[claim]?.is ?? ''));
  const isRace = claims.some(({ name }) => hasExpectation(name, ['sometimes']));
  return [
    { text: title, weight: 10 },
    ...alsoCalled.map((text) => ({ text, weight: 8 })),
    { text: question, weight: 7 },
    { text: id, weight: 6 },
    ...variants.map((variant) => ({ text: `${variant.title}, ${variant.ends}`, weight: 5 })),
    ...claims.flatMap((claim) => {
      const weight = hasExpectation(claim.name, ['sometimes', 'breaks']) ? 6 : 2;
      return [
        { text: claim.name, weight, claim },
        { text: claim.sentence, weight: weight / 2, claim },
      ];
    }),
    { text: isRace ? RACE_TERMS : '', weight: 3 },
    { text: themeTitle(theme), weight: 3 },
    { text: source.document, weight: 1 },
  ].map((matched) => ({ ...matched, text: ` ${normalize(matched.text)}` }));
}

interface Hit {
  readonly weight: number;
  readonly claim?: LessonCard['claims'][number];
}

function bestHit(matched: readonly SearchField[], term: Term): Hit {
  let best: Hit = { weight: 0 };
  for (const [index, words] of term.entries()) {
    // The typed term scores higher than its synonyms.
    const factor = 1 - index / 20;
    for (const one of matched) {
      // An exact match scores higher: "lease" ranks above "lease read".
      const whole = one.text === ` ${words}` ? 1 : 0;
      const weight = (one.weight + whole) * factor;
      if (weight > best.weight && one.text.includes(` ${words}`)) best = { ...one, weight };
    }
  }
  return best;
}

function sum(hits: readonly Hit[]): number {
  return hits.reduce((total, { weight }) => total + weight, 0);
}
