/** Plain-text input: chat logs, e-mails and lists of links. */
import { err } from '../../../sim-core/base/result.ts';
import { ANSWERS_FORMAT } from '../../../sim-core/teaching/submission.ts';
import { detectFormat } from '../../../sim-core/teaching/parse-helpers.ts';
import { classifyHeading } from './columns.ts';
import { NO_LINK, type Entry } from './entry.ts';
import { findLinks, hasAddress, hasSubmissionLink, type FoundLink } from './links.ts';
import { isGenericLabel, tidyName, type Owner } from './owner.ts';
import { findSpeaker } from './speaker.ts';

export interface Line {
  /** Line number, starting at 1. */
  readonly number: number;
  readonly text: string;
}

export function splitLines(text: string): readonly Line[] {
  return text.split('\n').map((line, index) => ({ number: index + 1, text: line }));
}

/**
 * Returns an entry for every link. If the text is a list of links, a line without a link is an
 * entry too.
 */
export function readLines(lines: readonly Line[]): readonly Entry[] {
  const links = findLinks(lines.map(({ text }) => text));
  const owners = findOwners(lines);
  const createEntry = (index: number, handIns: Entry['handIns']): Entry => {
    // A message with several submissions is forwarding other students' work.
    const ownerLinks = links.filter(
      ({ first, read }) => read.ok && owners[first] === owners[index],
    );
    const owner = ownerLinks.every(({ text }) => text === ownerLinks[0]?.text)
      ? owners[index]
      : undefined;
    return { where: `line ${lines[index]?.number}`, owner: owner ?? {}, handIns };
  };
  const entries = [
    ...links.map(({ first, read }) => ({ index: first, read })),
    ...findGaps(lines, links).map((index) => ({ index, read: NO_LINK })),
    ...lines.flatMap(({ text }, index) => {
      if (detectFormat(text) === ANSWERS_FORMAT) return [{ index, read: PASTED }];
      return BASE64.test(text) ? [{ index, read: ENCODED }] : [];
    }),
  ]
    .toSorted((a, b) => a.index - b.index)
    .map(({ index, read }) => createEntry(index, [read]));
  const posters = links.map(({ first }) => owners[first] ?? {});
  return entries.length === 0 ? [] : [...entries, ...noteSilentSpeakers(owners, posters)];
}

export function isChatLog(text: string): boolean {
  const messages = text.split('\n').filter((line) => findSpeaker(line) !== null);
  return messages.length > 1 || messages.some(hasSubmissionLink);
}

/** The header of a part of an e-mail that is reported, and not read. */
export const ENCODED_PART = 'Content-Transfer-Encoding: base64';

const PASTED = err('An answers file is pasted into this text. Save it as a separate file.');
const BASE64 = /^Content-Transfer-Encoding: *base64/i;
const ENCODED = err(
  'This part of the e-mail is encoded. Save the e-mail as text, or save its attachment.',
);

/** The name in `Ada: link`, `1. Ada - link` or `Ada Lovelace link`. */
function findLabel(line: string): string | null {
  const start = tidyName(line.slice(0, 300)).replace(/^(?:[-*•]|\d+[.)]) /, '');
  const label =
    /^([\p{L}\p{M}\d ,.'’@_-]{1,100}?)(?::| [-–—])(?: |$|https?:)/u.exec(start)?.[1] ??
    /^(\p{Lu}[\p{L}\p{M}'’-]+(?: \p{Lu}[\p{L}\p{M}'’-]+)+)(?: <?https?:|$)/u.exec(start)?.[1];
  return label !== undefined && isName(label) ? label : null;
}

/**
 * True if a label may be a name. Lower-case words after the first indicate a sentence, except for
 * the particles of surnames.
 */
export function isName(label: string): boolean {
  const isSentence = / (?!(?:van|von|der?|den|d[aiu]|l[ae]|bin|al) )\p{Ll}/u.test(label);
  const isMailHeader = /^(?:Subject|To|Cc|Date|Content-\S+)$/i.test(label);
  return !isSentence && !isMailHeader && !isGenericLabel(label);
}

/**
 * Returns the author of each line. A message may continue for several lines after the line that
 * names its author.
 */
function findOwners(lines: readonly Line[]): readonly Owner[] {
  let current: Owner = {};
  return lines.map(({ text }, index) => {
    const speaker = findSpeaker(text, lines[index + 1]?.text);
    if (speaker !== null) return (current = speaker);
    const alias = findLabel(text);
    return alias === null ? current : { alias };
  });
}

/** The indexes of the lines that lack a link, if the text is a list with one link to a line. */
function findGaps(lines: readonly Line[], links: readonly FoundLink[]): readonly number[] {
  const isLinked = (index: number) => links.some((one) => one.first <= index && index <= one.last);
  const gaps = [...lines.entries()].filter(([index, { text }]) => {
    const isTitle = /^\s*#/.test(text) || classifyHeading(text) !== null;
    return /[\p{L}\p{N}]/u.test(text) && !isTitle && !isLinked(index) && !hasAddress(text);
  });
  if (links.length < 2 && gaps.length > links.length) return [];
  const linked = links.map(({ first }) => lines[first]?.text.trim() ?? '');
  if (links.length > gaps.length && linked.every((text) => !/\s/.test(text))) {
    return gaps.filter(([, { text }]) => !text.trim().endsWith(':')).map(([index]) => index);
  }
  const labels = linked.map(findLabel);
  if (links.length < gaps.length || labels.includes(null)) return [];
  const isMissing = (label: string | null) => label !== null && !labels.includes(label);
  return gaps.filter(([, { text }]) => isMissing(findLabel(text))).map(([index]) => index);
}

/**
 * Returns a notice that lists the authors who posted no link. This is not an error, because
 * teachers post too.
 */
export function noteSilentSpeakers(
  owners: readonly Owner[],
  posters: readonly Owner[],
): readonly Entry[] {
  const silent = new Set(owners.flatMap(({ speaker }) => speaker ?? []));
  for (const { speaker = '' } of posters) silent.delete(speaker);
  if (silent.size === 0) return [];
  const notice = `No link was posted by ${[...silent].join(', ')}.`;
  return [{ where: '', owner: {}, handIns: [], notice }];
}
