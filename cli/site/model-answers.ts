/**
 * Recognition of the built-in course's model answers. It compares runs of words with the manual's
 * file, so any passage is found, also after a change of its markup or its line breaks.
 */
import { existsSync, readFileSync } from 'node:fs';
import { PACKAGE_ROOT } from '../input/package-root.ts';

/** A shorter run may also be in a lesson, or in a lecturer's own notes. */
const RUN = 10;
const FILE = new URL('docs/guide/semester.md', PACKAGE_ROOT);

let known: { readonly words: ReadonlySet<string>; readonly runs: ReadonlySet<string> } | undefined;

export function hasModelAnswer(text: string): boolean {
  const { words, runs } = (known ??= readAnswers());
  const run: string[] = [];
  for (const word of listWords(text)) {
    if (!words.has(word)) run.length = 0;
    else if (run.push(word) >= RUN && runs.has(run.slice(-RUN).join(' '))) return true;
  }
  return false;
}

function readAnswers() {
  // Some tools remove the documentation from installed packages.
  const text = existsSync(FILE) ? readFileSync(FILE, 'utf8') : '';
  // Students get each week's heading and its task, which is in italics.
  const passages = text.split(/^(?:## .*|_.*_)$/m).slice(1);
  const lists = passages.map((passage) => [...listWords(passage)]);
  const runs = lists.flatMap((words) =>
    words.slice(RUN - 1).map((_, start) => words.slice(start, start + RUN).join(' ')),
  );
  return { words: new Set(lists.flat()), runs: new Set(runs) };
}

/** Skips HTML's tags and entities, escaped line breaks, and links to runs. */
function* listWords(text: string): Generator<string> {
  const tokens = /<\/?\w+(?: [\w-]+="[^"<>]*")*>|&#?\w+;|\\[nrt]|#\/[\w/?=&;.-]+|([a-z]+)/gi;
  for (const [, word] of text.matchAll(tokens)) if (word !== undefined) yield word.toLowerCase();
}
