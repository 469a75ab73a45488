/**
 * Conversion of a dropped pack or answers file into a link that opens it. Invalid files are
 * rejected first.
 */
import { ok, type Result } from '../base/result.ts';
import { packText } from './packed-text.ts';
import { PACK_FORMAT } from './pack.ts';
import { readAnswers } from './read-answers.ts';
import { readPack } from './read-pack.ts';
import { detectFormat } from './parse-helpers.ts';

/** Returns the URL fragment, including the `#`. Its length is not limited. */
export function fileToLink(text: string): Result<string> {
  const isPack = detectFormat(text) === PACK_FORMAT;
  const read = isPack ? readPack(text) : readAnswers(text);
  // Packs the original text, so that the page can report ignored fields.
  return read.ok ? ok(`#/teach?${isPack ? 'packed' : 'answers'}=${packText(text)}`) : read;
}
