/** The checkout's files and lesson folders, for tests and tools. Paths are relative to its root. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

export const ROOT = fileURLToPath(new URL('../..', import.meta.url));

/** The wanted text of each file, by path. `null` means that the file should not exist. */
export type GeneratedFiles = ReadonlyMap<string, string | null>;

export function readText(path: string): string | null {
  const file = join(ROOT, path);
  return existsSync(file) ? readFileSync(file, 'utf8') : null;
}

export function findFamilies(): string[] {
  return findFolders('scenarios', 'family.ts');
}

/** Returns the names of a family's lesson folders, in alphabetical order. */
export function findLessonFolders(family: string): string[] {
  return findFolders(`scenarios/${family}/lessons`, 'lesson.ts');
}

function findFolders(parent: string, file: string): string[] {
  if (!existsSync(join(ROOT, parent))) return [];
  const names = readdirSync(join(ROOT, parent)).toSorted();
  return names.filter((name) => existsSync(join(ROOT, parent, name, file)));
}
