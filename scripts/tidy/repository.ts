/** The repository's text files, excluding installed packages and build output. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from '../tools/command.ts';

export interface File {
  /** Path relative to the root, with `/`. */
  readonly path: string;
  readonly source: string;
}

export function readRepository(root: string = ROOT): readonly File[] {
  return listPaths(root, '').map((path) => ({
    path,
    source: readFileSync(join(root, path), 'utf8'),
  }));
}

const IGNORED = new Set([
  '.git',
  '.cache',
  'dist',
  'lib',
  'node_modules',
  'outside-family',
  'playwright-report',
  'test-results',
]);

const TEXT = /\.(?:tsx?|m?js|css|html|md|json|svg|txt|ya?ml|webmanifest)$|\/run$|^LICENSE$|rc$/;

function listPaths(root: string, folder: string): string[] {
  return readdirSync(join(root, folder), { withFileTypes: true })
    .toSorted((a, b) => (a.name < b.name ? -1 : 1))
    .filter((entry) => !IGNORED.has(entry.name))
    .flatMap((entry) => {
      const path = folder === '' ? entry.name : `${folder}/${entry.name}`;
      if (entry.isDirectory()) return listPaths(root, path);
      return TEXT.test(path) ? [path] : [];
    });
}
