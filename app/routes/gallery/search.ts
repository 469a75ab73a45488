/** Lesson search. It is loaded with the first query, so that it does not delay the first render. */
import { describeSetting, type LessonCard } from '../../../sim-core/lesson/lesson.ts';
import { nearest } from '../../../sim-core/base/text/nearest.ts';
import { RACE_TERMS, SUBJECTS, SYNONYMS, DEFAULT_SUGGESTIONS, type Subject } from './synonyms.ts';
import { getSystemTitle, themeTitle } from '../../session/themes.ts';

export interface SearchMatch {
  readonly lesson: LessonCard;
  /** The claim that matched, if no other text on the card did. */
  readonly claim: LessonCard['claims'][number] | null;
}

export interface SearchResult {
  /** The lessons that match every term or one of its synonyms, best match first. */
  readonly found: readonly SearchMatch[];
  /** Lessons on similar subjects, if the query names a subject that no lesson is about. */
  readonly related: readonly SearchMatch[];
}

export function search(lessons: readonly LessonCard[], query: string): SearchResult {
  const terms = parseTerms(query);
  const matches = lessons
    .map((lesson) => {
      const fields = getSearchFields(lesson);
      const hits = terms.map((term) => bestHit(fields, term));
      const isTitle = normalize(lesson.title) === normalize(query);
      return { lesson, hits, score: sum(hits) + (isTitle ? EXACT_TITLE_BONUS : 0) };
    })
    .filter(({ hits }) => hits.every(({ weight }) => weight > 0))
    .toSorted((a, b) => b.score - a.score)
    .map(({ lesson, hits }) => ({ lesson, claim: hits.find(({ claim }) => claim)?.claim ?? null }));
  const found = matches.filter(({ lesson }) => terms.every((term) => isAbout(lesson, term)));
  return { found, related: found.length === 0 ? matches.slice(0, MAX_RELATED) : [] };
}

/** Suggests queries: a spelling correction, then single words that have results, then defaults. */
export function suggest(lessons: readonly LessonCard[], query: string): readonly string[] {
  const typed = normalize(query);
  const corrected = typed.length > 3 ? nearest(typed, VOCABULARY) : null;
  const parts = typed.split(' ').filter((part) => part.length > 3 && !STOP_WORDS.has(part));
  const found = [...(corrected === null ? [] : [corrected]), ...parts].filter((one) => {
    return search(lessons, one).found.length > 0;
  });
  return [...new Set([...found, ...DEFAULT_SUGGESTIONS])].slice(0, DEFAULT_SUGGESTIONS.length);
}

const VOCABULARY = SYNONYMS.flatMap(({ typed, phrases }) => [...typed, ...phrases]);

const MAX_RELATED = 6;
const EXACT_TITLE_BONUS = 100;

interface Term {
  /** The typed words followed by their synonyms, closest first. */
  readonly phrases: readonly string[];
  /** The well-known subject that the words name. */
  readonly subject?: Subject;
}

/** Stop words, which a query ignores. */
const STOP_WORDS = new Set(
  'a an and are by do does for how i in is it my no of on or the to what when why with'.split(' '),
);

function parseTerms(words: string): readonly Term[] {
  const typed = normalize(words).split(' ').filter(Boolean);
  // A lesson id is a single term.
  if (/^\s*\w+\/[\w-]*\s*$/.test(words)) return [{ phrases: [typed.join(' ')] }];
  const terms: Term[] = [];
  for (let index = 0; index < typed.length;) {
    const rest = typed.slice(index);
    const [term, length] = readSubject(rest) ?? readSynonym(rest);
    if (length > 1 || !STOP_WORDS.has(rest[0] ?? '')) terms.push(term);
    index += length;
  }
  return terms;
}

/** A term at the start of a query, and the number of words that it takes. */
type LeadingTerm = readonly [term: Term, length: number];

function readSubject(words: readonly string[]): LeadingTerm | null {
  for (const subject of SUBJECTS) {
    const name = subject.names.find((one) => stemAll(words.join(' ')).startsWith(stemAll(one)));
    if (name === undefined) continue;
    return [{ phrases: [...subject.names, ...subject.related], subject }, name.split(' ').length];
  }
  return null;
}

function readSynonym(words: readonly string[]): LeadingTerm {
  const begun = SYNONYMS.flatMap(({ typed, phrases }) =>
    typed.map((one) => ({ phrases, length: matchPhrase(words, one.split(' ')) })),
  );
  const longest = Math.max(1, ...begun.map(({ length }) => length));
  const synonyms = begun.flatMap(({ phrases, length }) => (length === longest ? phrases : []));
  return [{ phrases: [stem(words.slice(0, longest).join(' ')), ...synonyms] }, longest];
}

/** False if the term is a well-known subject, and the lesson is not named after it. */
function isAbout({ concept = '', title, id }: LessonCard, { subject }: Term): boolean {
  const heading = stemAll(normalize(`${concept} ${title} ${id}`));
  return subject?.names.some((name) => heading.includes(stemAll(name))) ?? true;
}

/** Stems each word, and adds a space at both ends so that only whole words match. */
function stemAll(text: string): string {
  return ` ${text.split(' ').map(stem).join(' ')} `;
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
    { text: lesson.concept ?? '', weight: 11 },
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
    { text: getSystemTitle(id), weight: 3 },
    { text: describeSetting(lesson), weight: 2 },
    { text: source.document, weight: 1 },
  ].map((matched) => ({ ...matched, text: ` ${normalize(matched.text)}` }));
}

interface Hit {
  readonly weight: number;
  readonly claim?: LessonCard['claims'][number];
}

function bestHit(matched: readonly SearchField[], term: Term): Hit {
  let best: Hit = { weight: 0 };
  for (const [index, words] of term.phrases.entries()) {
    // The typed term scores higher than its synonyms.
    const factor = 1 - index / 20;
    for (const one of matched) {
      // For "lease", the text "lease" ranks above "lease read", and that above "leader lease".
      const bonus = one.text === ` ${words}` ? 1 : one.text.startsWith(` ${words}`) ? 0.5 : 0;
      const weight = (one.weight + bonus) * factor;
      if (weight > best.weight && one.text.includes(` ${words}`)) best = { ...one, weight };
    }
  }
  return best;
}

function sum(hits: readonly Hit[]): number {
  return hits.reduce((total, { weight }) => total + weight, 0);
}
