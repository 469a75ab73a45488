/**
 * Folder rules for the page. Folders are layers, so imports between them go in one direction,
 * including type imports. Each folder is small enough to scan at a glance.
 */
import type { Finding } from './finding.ts';
import { isSource, isTest } from './finding.ts';
import { parseImports } from './imports.ts';
import type { File } from './repository.ts';

const MAX_FILES = 40;

/** Finds folders with too many files. Tests count, but test data does not. */
export function checkFolderSizes(files: readonly File[]): readonly Finding[] {
  const inside = new Map<string, number>();
  for (const { path } of files.filter(isPageFile)) {
    inside.set(getFolder(path), (inside.get(getFolder(path)) ?? 0) + 1);
  }
  return [...inside]
    .filter(([, count]) => count > MAX_FILES)
    .map(([path, count]) => {
      return { path, line: 0, sentence: `${count} files; the limit is ${MAX_FILES}` };
    });
}

/** Finds import cycles between folders, direct or indirect. Reports each cycle once. */
export function checkCycles(files: readonly File[]): readonly Finding[] {
  const sources = files.filter((file) => isPageFile(file) && isSource(file.path));
  const imports = new Map<string, Set<string>>();
  for (const { path, source } of sources.filter((file) => !isTest(file.path))) {
    const from = getFolder(path);
    const targets = parseImports(path, source).map(({ target }) => getFolder(target));
    const others = targets.filter((to) => to !== from && to.startsWith('app'));
    imports.set(from, new Set([...(imports.get(from) ?? []), ...others]));
  }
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

function isPageFile({ path }: File): boolean {
  return path.startsWith('app/') && !path.includes('/testdata/');
}

function getFolder(path: string): string {
  return path.slice(0, Math.max(0, path.lastIndexOf('/')));
}
