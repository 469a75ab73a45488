/** Where the page opens a dropped pack, or a file of answers: what is broken is refused before. */
import { ok, type Result } from '../base/result.ts';
import { packText } from './in-link.ts';
import { PACK_FORMAT } from './pack.ts';
import { readAnswers } from './read-answers.ts';
import { readPack } from './read-pack.ts';
import { detectFormat } from './reading.ts';

/** What follows the address of the page, from the `#` on, however long. */
export function linkOfFile(text: string): Result<string> {
  const isPack = detectFormat(text) === PACK_FORMAT;
  const read = isPack ? readPack(text) : readAnswers(text);
  // As it is: what is ignored in it is said there.
  return read.ok ? ok(`#/teach?${isPack ? 'packed' : 'answers'}=${packText(text)}`) : read;
}
