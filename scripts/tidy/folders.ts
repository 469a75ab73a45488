/**
 * Folder rules. Imports between two folders go in one direction, including type imports. Each
 * folder is small enough to scan at a glance.
 */
import type { Finding } from './finding.ts';
import { isSource, isTest } from './finding.ts';
import { parseImports } from './imports.ts';
import type { File } from './repository.ts';
import { getOrAdd } from '../../sim-core/base/get-or-add.ts';

const MAX_FILES = 40;

/** Finds folders with too many files. Tests count, but test data does not. */
export function checkFolderSizes(files: readonly File[]): readonly Finding[] {
  const inside = new Map<string, number>();
  for (const { path } of files.filter(isCode)) {
    inside.set(getFolder(path), (inside.get(getFolder(path)) ?? 0) + 1);
  }
  return [...inside]
    .filter(([, count]) => count > MAX_FILES)
    .map(([path, count]) => {
      return { path, line: 0, sentence: `${count} files; the limit is ${MAX_FILES}` };
    });
}

/**
 * Finds import cycles, direct or indirect. Reports each cycle once. A folder counts alone, so that
 * it and its subfolder cannot import each other. It also counts with all its subfolders, against
 * the folders beside it.
 */
export function checkCycles(files: readonly File[]): readonly Finding[] {
  const alone = new Map<string, Set<string>>();
  const whole = new Map<string, Set<string>>();
  const sources = files.filter((file) => isCode(file) && isSource(file.path) && !isTest(file.path));
  for (const { path, source } of sources) {
    for (const { target, isPackage } of parseImports(path, source)) {
      const from = getFolder(path);
      const to = getFolder(target);
      if (isPackage || from === to || from === '' || to === '') continue;
      getOrAdd(alone, from, () => new Set()).add(to);
      const siblings = findSiblings(from, to);
      if (siblings) getOrAdd(whole, siblings[0], () => new Set()).add(siblings[1]);
    }
  }
  const found = [...listCycles(alone), ...listCycles(whole)];
  return [...new Map(found.map((one) => [one.sentence, one])).values()];
}

/** Returns the two folders at which the paths part, or null if one contains the other. */
function findSiblings(from: string, to: string): readonly [string, string] | null {
  const own = from.split('/');
  const other = to.split('/');
  const depth = own.findIndex((name, index) => name !== other[index]);
  if (depth < 0 || depth === other.length) return null;
  return [own.slice(0, depth + 1).join('/'), other.slice(0, depth + 1).join('/')];
}

function listCycles(imports: ReadonlyMap<string, ReadonlySet<string>>): Finding[] {
  const reported = new Set<string>();
  return [...imports.keys()].flatMap((folder) => {
    const cycle = findCycle(folder, imports);
    if (cycle === null || cycle.some((one) => reported.has(one))) return [];
    for (const one of cycle) reported.add(one);
    return [
      { path: folder, line: 0, sentence: `import cycle: ${[...cycle, folder].join(' -> ')}` },
    ];
  });
}

/** Returns the shortest cycle that starts at a folder, or null if there is none. */
function findCycle(folder: string, imports: ReadonlyMap<string, ReadonlySet<string>>) {
  const paths: (readonly string[])[] = [[folder]];
  const seen = new Set<string>();
  for (const path of paths) {
    for (const next of imports.get(path.at(-1) ?? '') ?? []) {
      if (next === folder) return path;
      if (seen.has(next)) continue;
      seen.add(next);
      paths.push([...path, next]);
    }
  }
  return null;
}

/** The import table lists the lowest layer first, so no row may import a later row. */
export function checkLayerOrder(
  imports: Readonly<Record<string, readonly string[]>>,
): readonly Finding[] {
  const rows = Object.keys(imports).filter((row) => row.startsWith('app'));
  return rows.flatMap((row, index) =>
    (imports[row] ?? [])
      .filter((entry) => rows.indexOf(entry) >= index)
      .map((entry) => ({ path: row, line: 0, sentence: `${entry} is in a higher layer` })),
  );
}

function isCode({ path }: File): boolean {
  return /\.(?:tsx?|js|css)$/.test(path) && !path.includes('/testdata/');
}

function getFolder(path: string): string {
  return path.slice(0, Math.max(0, path.lastIndexOf('/')));
}
