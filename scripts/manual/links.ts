/** Links between Markdown files. */
import { existsSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import type { Element, Root } from 'hast';
import { findElements, parseMarkdown } from './markdown.ts';

export interface LocalLink {
  readonly element: Element;
  /** Relative to the root. */
  readonly target: string;
  /** A heading's id, or ''. */
  readonly section: string;
}

/** Returns the links and images of a file, except those that lead to other sites. */
export function listLocalLinks(file: string, tree: Root): LocalLink[] {
  return findElements(tree, 'a', 'img').flatMap((element) => {
    const url = String(element.properties['href'] ?? element.properties['src']);
    if (/^[a-z]+:/.test(url)) return [];
    const [path = '', section = ''] = decodeURI(url).split('#');
    const target = path === '' ? file : posix.join(posix.dirname(file), path);
    return [{ element, target, section }];
  });
}

/**
 * Returns one sentence for each link to a file or a heading that does not exist.
 * @internal
 */
export function findBrokenLinks(root: string, files: readonly string[]): string[] {
  const trees = new Map(
    files.map((file) => [file, parseMarkdown(readFileSync(join(root, file), 'utf8'))]),
  );
  return [...trees].flatMap(([file, tree]) =>
    listLocalLinks(file, tree).flatMap(({ target, section }) => {
      if (!existsSync(join(root, target))) return [`${file}: there is no ${target}`];
      const linked = trees.get(target);
      const headings = linked ? findElements(linked, 'h1', 'h2', 'h3', 'h4') : [];
      if (section === '' || headings.some(({ properties }) => properties['id'] === section))
        return [];
      return [`${file}: ${target} has no heading #${section}`];
    }),
  );
}
