/**
 * Folder rules for the page. Folders are layers, so imports between them go in one direction,
 * including type imports. Each folder is small enough to scan at a glance.
 */
import type { Finding } from './finding.ts';
import { isSource, isTest } from './finding.ts';
import { importsOf } from './imports.ts';
import type { File } from './repository.ts';

const MOST_FILES = 40;

/** Finds folders with too many files. Tests count, but test data does not. */
export function crowded(files: readonly File[]): readonly Finding[] {
  const inside = new Map<string, number>();
  for (const { path } of files.filter(isOfPage)) {
    inside.set(folderOf(path), (inside.get(folderOf(path)) ?? 0) + 1);
  }
  return [...inside]
    .filter(([, count]) => count > MOST_FILES)
    .map(([path, count]) => {
      return { path, line: 0, sentence: `${count} files; the limit is ${MOST_FILES}` };
    });
}

/** Finds import cycles between folders, direct or indirect. Reports each cycle once. */
export function circles(files: readonly File[]): readonly Finding[] {
  const sources = files.filter((file) => isOfPage(file) && isSource(file.path));
  const arrows = new Map<string, Set<string>>();
  for (const { path, source } of sources.filter((file) => !isTest(file.path))) {
    const from = folderOf(path);
    const targets = importsOf(path, source).map(({ target }) => folderOf(target));
    const others = targets.filter((to) => to !== from && to.startsWith('app'));
    arrows.set(from, new Set([...(arrows.get(from) ?? []), ...others]));
  }
  const told = new Set<string>();
  return [...arrows.keys()].flatMap((folder) => {
    const circle = wayBack(folder, arrows);
    if (circle === null || circle.some((one) => told.has(one))) return [];
    for (const one of circle) told.add(one);
    return [
      { path: folder, line: 0, sentence: `import cycle: ${[...circle, folder].join(' -> ')}` },
    ];
  });
}

/** Returns the shortest cycle that starts at a folder, or null if there is none. */
function wayBack(folder: string, arrows: ReadonlyMap<string, ReadonlySet<string>>) {
  const ways: (readonly string[])[] = [[folder]];
  const seen = new Set<string>();
  for (const way of ways) {
    for (const next of arrows.get(way.at(-1) ?? '') ?? []) {
      if (next === folder) return way;
      if (seen.has(next)) continue;
      seen.add(next);
      ways.push([...way, next]);
    }
  }
  return null;
}

/** The import table lists the lowest layer first, so no row may import a later row. */
export function upward(arrows: Readonly<Record<string, readonly string[]>>): readonly Finding[] {
  const rows = Object.keys(arrows).filter((row) => row.startsWith('app'));
  return rows.flatMap((row, place) =>
    (arrows[row] ?? [])
      .filter((entry) => rows.indexOf(entry) >= place)
      .map((entry) => ({ path: row, line: 0, sentence: `${entry} is in a higher layer` })),
  );
}

function isOfPage({ path }: File): boolean {
  return path.startsWith('app/') && !path.includes('/testdata/');
}

function folderOf(path: string): string {
  return path.slice(0, Math.max(0, path.lastIndexOf('/')));
}
