/** The files that a student's protocol imports, carried in its source as a link carries them. */
import { joinSource, MAIN, splitSource } from '../../../sim-core/spec/protocol-source.ts';
import type { CarriedFile, Imports } from '../../../sim-core/spec/protocol-source.ts';
import { removeComments } from './code.ts';
import { countShared, getFolder, listFolders, resolvePath } from './paths.ts';

/**
 * Returns the source with the files that it imports, and the paths of those files.
 *
 * @param scripts the text of each file that the protocol may import, by its path
 */
export function carryImports(
  main: string,
  source: string,
  scripts: ReadonlyMap<string, string>,
): { readonly source: string; readonly imported: readonly string[] } {
  const imported = new Set<string>();
  const toName = (path: string): string => {
    const shared = countShared([listFolders(main), listFolders(path)]);
    const up = '../'.repeat(listFolders(main).length - shared);
    return path === main ? MAIN : up + path.split('/').slice(shared).join('/');
  };
  const resolveAll = (importer: string, text: string): Imports => {
    const pairs = listSpecifiers(text).flatMap((specifier) => {
      const base = resolvePath(getFolder(importer), specifier);
      const guesses = [base, base.replace(/js$/, 'ts'), ...ENDINGS.map((ending) => base + ending)];
      const path = guesses.find((guess) => scripts.has(guess));
      if (path !== undefined && path !== main) imported.add(path);
      return path === undefined ? [] : [[specifier, toName(path)] as const];
    });
    return Object.fromEntries(pairs);
  };
  const imports = splitSource(source).rest === '' ? resolveAll(main, source) : {};
  const files: CarriedFile[] = [];
  // The loop also visits the files that it adds.
  for (const path of imported) {
    const text = scripts.get(path)!;
    files.push({ name: toName(path), text, imports: resolveAll(path, text) });
  }
  if (files.length === 0) return { source, imported: [] };
  return {
    source: joinSource(source, { imports, files, packages: null }),
    imported: [...imported],
  };
}

/** Lists the student's own files that a source imports, if it carries none. */
export function listMissingImports(source: string): string[] {
  return splitSource(source).rest === '' ? listSpecifiers(source) : [];
}

function listSpecifiers(text: string): string[] {
  const found = removeComments(text).matchAll(/\b(?:from|import)\s*['"](\.[^'"\n]*)['"]/g);
  return [...found].map(([, specifier = '']) => specifier);
}

const ENDINGS = ['.ts', '.js', '/index.ts', '/index.js'];
