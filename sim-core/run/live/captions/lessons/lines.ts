/** The two lines of a caption, made from sentences that were written for more room. */
import { findMeaning } from '../../../../trace/words/errors.ts';
import { formatWords } from '../../../../trace/words/values.ts';
import { MAX_REASON_LENGTH, MAX_TEXT_LENGTH, type CaptionText } from '../caption.ts';

/** The spaces at which a line may end, the best first. */
const BREAKS: readonly RegExp[] = [
  /(?<=\.) /g,
  /(?<=[:;]) |(?<=,) (?=(?:because|but|so|although) )/g,
  /(?<=,) (?=(?:and|which|while|whose) )| (?=(?:because|but|although) )/g,
  /(?<=,) (?!the )| (?=(?:and|after|before|until|when|while|that|whose|without) )/g,
  / (?=(?:to|in|on|at|for|from|with) )/g,
  / (?!the )/g,
];
/** A shorter first line says too little. */
const MIN_TEXT_LENGTH = 14;

/** Spreads a text over both lines if it needs them. Its last sentences go if they do not fit. */
export function breakLines(whole: string, limit = MAX_REASON_LENGTH): CaptionText {
  if (whole.length <= MAX_TEXT_LENGTH) return { text: whole, reason: '' };
  // A break should neither split a quotation nor leave a sentence's last word alone.
  const isAwkward = (index: number) =>
    isEnclosed(whole, index) || /^[^.] \S+\.( |$)/.test(whole.slice(index - 1));
  const places = BREAKS.flatMap((pattern) => [...whole.matchAll(pattern)].toReversed())
    .map(({ index }) => index)
    .filter((index) => index >= MIN_TEXT_LENGTH && index <= MAX_TEXT_LENGTH)
    .sort((a, b) => Number(isAwkward(a)) - Number(isAwkward(b)));
  const fits = (index: number) => keepSentences(whole.slice(index + 1), limit) !== '';
  const place = places.find((index) => whole[index - 1] === '.' || fits(index)) ?? places[0];
  if (place === undefined) return { text: formatWords(whole, MAX_TEXT_LENGTH), reason: '' };
  return { text: whole.slice(0, place), reason: shortenReason(whole.slice(place + 1), limit) };
}

export function fitLines({ text, reason }: CaptionText, limit = MAX_REASON_LENGTH): CaptionText {
  if (text.length > MAX_TEXT_LENGTH) return breakLines(`${text} ${reason}`.trim(), limit);
  return { text, reason: shortenReason(reason, limit) };
}

/** Returns the first sentences that fit the second line, or ''. */
export function keepSentences(reason: string, limit = MAX_REASON_LENGTH): string {
  if (reason.length <= limit) return reason;
  return reason.slice(0, reason.lastIndexOf('. ', limit - 1) + 1);
}

/** Replaces the error codes and request ids of the built-in protocols. */
export function toPlainWords(words: string): string {
  return words
    .replace(/(\w+) \(([^()]*)\)/g, (whole, code, gloss) =>
      findMeaning(code) === gloss ? gloss : whole,
    )
    .replace(/\w+/g, (word, index, all) => {
      const meaning = findMeaning(word);
      return meaning === undefined || isEnclosed(all, index) ? (meaning ?? word) : `“${meaning}”`;
    })
    .replace(/returns (?=\w+#\d)/, 'returns the result of ')
    .replace(/(?:\w+['’]s )?(?:(?:[Rr]equest|[Jj]ob) )?\b(\w+)#(\d+)/g, '$1’s request $2');
}

/** True inside quotation marks or brackets. */
function isEnclosed(text: string, index: number): boolean {
  return /“[^”]*$|\([^)]*$/.test(text.slice(0, index));
}

function shortenReason(reason: string, limit: number): string {
  const sentences = keepSentences(reason, limit);
  if (sentences !== '' || reason === '') return sentences;
  const clause = /^.{30,}(?=; |, (?:and|but|so|which) )/.exec(reason.slice(0, limit));
  return clause ? `${clause[0]}.` : formatWords(reason, limit - 1);
}
