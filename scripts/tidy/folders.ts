/**
 * Folders of the page are layers: imports between them go one way, and what is in one can be seen
 * at once. Types count.
 */
import type { Finding } from './finding.ts';
import { isSource, isTest } from './finding.ts';
import { importsOf } from './imports.ts';
import type { File } from './repository.ts';

const MOST_FILES = 40;

/** Tests count, and what they compare with does not. */
export function crowded(files: readonly File[]): readonly Finding[] {
  const inside = new Map<string, number>();
  for (const { path } of files.filter(isOfPage)) {
    inside.set(folderOf(path), (inside.get(folderOf(path)) ?? 0) + 1);
  }
  return [...inside]
    .filter(([, count]) => count > MOST_FILES)
    .map(([path, count]) => {
      return { path, line: 0, sentence: `${count} files; ${MOST_FILES} can be seen at once` };
    });
}

/** Folders that import each other, directly or by way of others: each circle once. */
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
    return [{ path: folder, line: 0, sentence: `a circle: ${[...circle, folder].join(' -> ')}` }];
  });
}

/** The shortest way from a folder back to it, itself first; null where there is none. */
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

/** The rows of arrows stand from the ground up: none may import a row that comes after it. */
export function upward(arrows: Readonly<Record<string, readonly string[]>>): readonly Finding[] {
  const rows = Object.keys(arrows).filter((row) => row.startsWith('app'));
  return rows.flatMap((row, place) =>
    (arrows[row] ?? [])
      .filter((entry) => rows.indexOf(entry) >= place)
      .map((entry) => ({ path: row, line: 0, sentence: `${entry} stands above it` })),
  );
}

function isOfPage({ path }: File): boolean {
  return path.startsWith('app/') && !path.includes('/testdata/');
}

function folderOf(path: string): string {
  return path.slice(0, Math.max(0, path.lastIndexOf('/')));
}
