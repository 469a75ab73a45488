/** A student's code for one assignment, with the earlier versions that they can return to. */
import { mergeLists } from '../../ui/page/merge-lists.ts';
import { isSameData } from '../../ui/page/merge.ts';

export interface StoredCode {
  /** Null until the first edit. */
  readonly source: string | null;
  /** Newest first. */
  readonly earlier: readonly EarlierCode[];
  /** The last replacement of the whole file, until the next edit. */
  readonly replacement: Replacement | null;
}

export interface EarlierCode {
  readonly source: string;
  /** What took its place: another tab's code, another whole file, or an edit that removed text. */
  readonly cause: 'tab' | 'replacement' | 'edit';
}

export interface Replacement {
  /** Says what has replaced the code. */
  readonly sentence: string;
  /** The hash of the replaced code, which is among the earlier versions. Null for the starter. */
  readonly replaced: number | null;
  /** The starter from which the replaced code began, if it was not the current one. */
  readonly base: string | null;
}

export const NO_CODE: StoredCode = { source: null, earlier: [], replacement: null };

/** The user saw what an edit removed, so only the latest of these versions stay. */
const MAX_EDITED_VERSIONS = 5;

/** Earlier releases read the whole text as code, so the other fields follow in a comment. */
const FIELDS_COMMENT = '\n//\0';

/** Null must differ from an empty text. */
const NO_SOURCE = '\0';

export function serialiseCode({ source, ...fields }: StoredCode): string {
  const text = source ?? NO_SOURCE;
  const hasFields = fields.earlier.length > 0 || fields.replacement !== null;
  return hasFields ? text + FIELDS_COMMENT + JSON.stringify(fields) : text;
}

export function parseCode(text: string): StoredCode {
  const index = text.lastIndexOf(FIELDS_COMMENT);
  const fields = index < 0 ? null : parseFields(text.slice(index + FIELDS_COMMENT.length));
  const source = fields ? text.slice(0, index) : text;
  return { ...NO_CODE, ...fields, source: source === NO_SOURCE ? null : source };
}

/**
 * If both sides changed the code, `mine` stays and `theirs` becomes an earlier version. A mixture
 * would be code that nobody wrote.
 */
export function mergeCode(base: StoredCode, mine: StoredCode, theirs: StoredCode): StoredCode {
  const earlier = mergeLists(base.earlier, mine.earlier, theirs.earlier, {
    keyOf: ({ source }) => source,
    resolve: (_, my, their) => (my.cause === 'edit' ? their : my),
  });
  const hasChanged = ({ source }: StoredCode) => !isSameData(source, base.source);
  if (!hasChanged(mine)) return { ...theirs, earlier };
  if (!hasChanged(theirs) || theirs.source === null || theirs.source === mine.source) {
    return { ...mine, earlier };
  }
  if (mine.source === null) return { ...theirs, earlier };
  return { ...mine, earlier: withEarlier(earlier, { source: theirs.source, cause: 'tab' }) };
}

export function withEarlier(
  earlier: readonly EarlierCode[],
  added: EarlierCode,
): readonly EarlierCode[] {
  const isKnown = earlier.some(({ source }) => source === added.source);
  if (added.source.trim() === '' || (isKnown && added.cause === 'edit')) return earlier;
  const all = [added, ...earlier.filter(({ source }) => source !== added.source)];
  const expired = all.filter(({ cause }) => cause === 'edit').slice(MAX_EDITED_VERSIONS);
  return all.filter((one) => !expired.includes(one));
}

/** Returns null if the comment is the user's own. */
function parseFields(text: string): Omit<StoredCode, 'source'> | null {
  try {
    const { earlier, replacement } = JSON.parse(text) as StoredCode;
    const hasSentence = replacement === null || typeof replacement.sentence === 'string';
    const hasSources = earlier.every(({ source }) => typeof source === 'string');
    return hasSentence && hasSources ? { earlier, replacement } : null;
  } catch {
    return null;
  }
}
