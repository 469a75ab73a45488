/** A temporary copy of the released files, in which commands can run. */
import { cpSync, mkdtempSync, readdirSync, renameSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const DATA = join(import.meta.dirname, '../testdata');

/**
 * Returns a folder with the files of 9150c62, and those of f44e75c in a subfolder. Source files
 * lose the `.txt` that hides them from the repository's tools.
 */
export function copyReleasedFiles(): string {
  const folder = mkdtempSync(join(tmpdir(), 'lightcone-released-'));
  cpSync(join(DATA, 'files-9150c62'), folder, { recursive: true });
  cpSync(join(DATA, 'files-f44e75c'), join(folder, 'f44e75c'), { recursive: true });
  for (const name of readdirSync(folder, { recursive: true, encoding: 'utf8' })) {
    const path = join(folder, name);
    if (name.endsWith('.txt')) renameSync(path, path.replace(/\.txt$/, ''));
  }
  return folder;
}
