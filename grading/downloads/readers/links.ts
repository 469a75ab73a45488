/** Link search: finds the submission links in a text, and reports other links. */
import { printable } from '../../../sim-core/base/text/quoted.ts';
import { err, type Result } from '../../../sim-core/base/result.ts';
import {
  readAnswersInLink,
  type ParsedSubmission,
} from '../../../sim-core/teaching/read-answers.ts';
import { readPackedCode } from './code.ts';
import { unwrapLinks } from './unwrap-link.ts';

/** Answers, or else the `source` of a file or link of code. */
export type SubmissionResult = Result<ParsedSubmission & { readonly source?: string }>;

export interface FoundLink {
  /** Indexes of the link's first and last line. They differ if the link is wrapped. */
  readonly first: number;
  readonly last: number;
  /** False for any other URL. `read` is then an error that quotes it. */
  readonly isSubmission: boolean;
  /** The packed answers of a submission, or else the URL. */
  readonly text: string;
  readonly read: SubmissionResult;
}

/**
 * Finds the links in these lines. Links to other sites next to a submission are ignored, because
 * they are wrappers or profiles.
 */
export function findLinks(lines: readonly string[]): readonly FoundLink[] {
  const text = lines.map(unwrapLinks).join('\n');
  const spans = findSubmissions(text);
  const lineAt = countLines(text);
  const submissions = spans.map(({ start, end, packed, read }) => {
    return { first: lineAt(start), last: lineAt(end), isSubmission: true, text: packed, read };
  });
  const taken = new Set(submissions.flatMap(({ first, last }) => [first, last]));
  const others = [...text.matchAll(ADDRESS)].flatMap(({ 0: address, index }) => {
    const line = lineAt(index);
    if (taken.has(line) && !isOtherPage(address) && !SHORTENED.test(address)) return [];
    const next = spans.find(({ start }) => start > index);
    if (next && isWrappedAddress(address, text.slice(index + address.length, next.start)))
      return [];
    taken.add(line);
    return [{ first: line, last: line, isSubmission: false, text: address, read: reject(address) }];
  });
  const all = [...withoutRepeats(submissions), ...withoutRepeats(others)];
  return all.toSorted((a, b) => a.first - b.first);
}

/** The links of one row or record, whose lines all belong to one student. */
export function findLinksInCell(text: string): readonly FoundLink[] {
  const links = findLinks(text.split('\n'));
  const relevant = links.filter(
    (link) => link.isSubmission || isOtherPage(link.text) || isOpaque(link.text),
  );
  if (relevant.length === 0) return links.slice(0, 1);
  return withoutRepeats(relevant.map((link) => ({ ...link, first: 0 })));
}

/** True if a URL opens a Lightcone page and is not a truncated submission link. */
function isOtherPage(address: string): boolean {
  const route = /#\/[\w/?=&-]*/.exec(address)?.[0];
  if (route === undefined || address.search(PACKED) >= 0) return false;
  return !'#/teach?answers='.startsWith(route);
}

/** True if a URL is from a shortener or a mail filter that may be hiding a submission. */
export function isOpaque(address: string): boolean {
  return SHORTENED.test(address) || FILTERED.test(address);
}

const SHORTENERS = 'bit.ly tinyurl.com t.co t.ly goo.gl is.gd ow.ly rb.gy cutt.ly tiny.cc';
const SHORTENER = `(?:${SHORTENERS.replaceAll('.', '\\.').replaceAll(' ', '|')})/`;
const SHORTENED = new RegExp(String.raw`^(?:https?://)?(?:www\.)?${SHORTENER}`, 'i');
const FILTERED = /^https?:\/\/[^/?]*(?:sophos|mimecast|secure-web\.cisco|trendmicro|linkprotect)/i;

/** A quick check that does not unpack the answers. */
export function hasSubmissionLink(text: string): boolean {
  return unwrapLinks(text).search(PACKED) >= 0;
}

export function hasAddress(text: string): boolean {
  return unwrapLinks(text).search(ADDRESS) >= 0;
}

/**
 * Matches packed answers or a protocol's code. The second alternative finds answers even if the URL
 * before them is damaged.
 */
const PACKED =
  /(?:answers=|[?&;]code=(?=\d+\.[\w-]))(\d*\.?[\w-]*?)(?=https?:|[^\w-]|$)|1\.[\w-]{40,}/g;
const ADDRESS = new RegExp(
  String.raw`(?:\b(?:https?|file)://|\bwww\.|#/|\b${SHORTENER})[^\s<>"|,;\]]*`,
  'gi',
);

type Parser = (packed: string) => SubmissionResult;

interface Span {
  readonly start: number;
  readonly end: number;
  readonly packed: string;
  readonly read: SubmissionResult;
}

function findSubmissions(text: string): readonly Span[] {
  const spans: Span[] = [];
  for (const { 0: whole, 1: labelled, index: start } of text.matchAll(PACKED)) {
    if (start < (spans.at(-1)?.end ?? 0)) continue;
    const packed = labelled ?? whole;
    const parse = /^.code=/.test(whole) ? readPackedCode : readAnswersInLink;
    const span = { start, end: start + whole.length, packed, read: readPacked(packed, parse) };
    const best = span.read.ok ? span : (rejoin(span, text, parse) ?? span);
    // Without `answers=` before it, text that cannot be unpacked may be anything.
    if (best.read.ok || labelled !== undefined) spans.push(best);
  }
  return spans;
}

/** `_` and `-` are both base64url digits and punctuation, as in Markdown's `_link_`. */
function readPacked(packed: string, parse: Parser): SubmissionResult {
  const read = parse(packed);
  for (let cut = 1; !read.ok && cut <= 4 && /[_-]/.test(packed.at(-cut) ?? ''); cut++) {
    const shorter = parse(packed.slice(0, -cut));
    if (shorter.ok) return shorter;
  }
  return read;
}

/** Enough for the longest link that the page offers, at 30 characters a line. */
const MAX_PIECES = 200;

/**
 * Rejoins a wrapped link by appending the following words until the answers can be read. Returns
 * null if they never can.
 */
function rejoin(span: Span, text: string, parse: Parser): Span | null {
  const piece = /=?\s[\s>]*(\d*\.?[\w-]*)/y;
  piece.lastIndex = span.end;
  let { packed } = span;
  for (let pieces = 0; pieces < MAX_PIECES; pieces++) {
    const next = piece.exec(text)?.[1];
    if (!next) break;
    packed += next;
    const read = readPacked(packed, parse);
    if (read.ok) return { start: span.start, end: piece.lastIndex, packed, read };
  }
  return null;
}

/** True if a URL is the start of a submission link that continues on the next lines. */
function isWrappedAddress(address: string, gap: string): boolean {
  const isAnother = gap.includes('://') || (address.includes('#') && gap.includes('#'));
  return !isAnother && gap.startsWith('\n') && !/\s/.test(gap.replaceAll(/\n[> ]*/g, ''));
}

/**
 * Removes repeated links. A link often appears twice on a line, as target and as text, and the text
 * may be shortened.
 */
function withoutRepeats(links: readonly FoundLink[]): readonly FoundLink[] {
  return links.filter((link, index) => {
    return !links.some((other, otherIndex) => {
      if (other === link || other.first !== link.first) return false;
      if (other.text === link.text) return otherIndex < index;
      return !link.read.ok && other.text.startsWith(link.text);
    });
  });
}

function reject(address: string): SubmissionResult {
  const shown = printable(address.length > 80 ? `${address.slice(0, 79)}…` : address);
  return err(`The link ${shown} is not a submission. Ask for the link under “Hand in”.`);
}

/** Returns a function from an offset to the index of its line. */
export function countLines(text: string): (offset: number) => number {
  const ends = [...text.matchAll(/\n/g)].map(({ index }) => index);
  return (offset) => {
    let low = 0;
    let high = ends.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (ends[middle]! < offset) low = middle + 1;
      else high = middle;
    }
    return low;
  };
}
