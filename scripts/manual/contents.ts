/** The manual's pages. `docs/README.md` lists them in order, under one heading for each group. */
import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { findElements, getText, parseMarkdown } from './markdown.ts';

export interface ListedPage {
  readonly group: string;
  readonly label: string;
  /** Relative to the repository's root. */
  readonly file: string;
}

export const CONTENTS_FILE = 'docs/README.md';

export function listPages(root: string): ListedPage[] {
  const tree = parseMarkdown(readFileSync(join(root, CONTENTS_FILE), 'utf8'));
  let group = '';
  return findElements(tree, 'h2', 'a').flatMap((element) => {
    if (element.tagName === 'h2') group = getText(element);
    if (element.tagName === 'h2' || group === '') return [];
    const file = posix.join('docs', String(element.properties['href']));
    return [{ group, label: getText(element), file }];
  });
}

/** Returns a file's route after `#/docs/`. Both READMEs lead to the contents. */
export function toPagePath(file: string): string {
  if (posix.basename(file) === 'README.md') return '';
  if (file === 'CHANGELOG.md') return 'reference/changelog';
  const path = file.replace(/\.md$/, '');
  return path.startsWith('docs/') ? path.slice('docs/'.length) : `internals/${path.toLowerCase()}`;
}
