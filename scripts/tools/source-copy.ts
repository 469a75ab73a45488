/** A temporary copy of the working tree, for tools that change or rebuild the sources. */
import { cpSync, mkdtempSync, readdirSync, readFileSync, realpathSync } from 'node:fs';
import { rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ROOT } from './command.ts';

/**
 * Copies everything except the history and the folders that `.gitignore` names, links the
 * installed packages, and passes the copy to `work`. It does not need git.
 */
export function withSourceCopy<T>(work: (root: string) => Promise<T>): Promise<T> {
  const ignored = ['.git', ...readFileSync(join(ROOT, '.gitignore'), 'utf8').split(/\/?\r?\n/)];
  return withTemporaryFolder((root) => {
    for (const name of readdirSync(ROOT)) {
      if (!ignored.includes(name)) cpSync(join(ROOT, name), join(root, name), { recursive: true });
    }
    linkPackages(root);
    return work(root);
  });
}

export async function withTemporaryFolder<T>(work: (folder: string) => Promise<T>): Promise<T> {
  // On macOS the path has a symbolic link, which Vite resolves in the paths that it reports.
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'lightcone-')));
  const remove = (): void => rmSync(folder, { recursive: true, force: true });
  // An interrupted command exits without running `finally`.
  process.once('exit', remove);
  try {
    return await work(folder);
  } finally {
    process.off('exit', remove);
    remove();
  }
}

export function linkPackages(folder: string): void {
  symlinkSync(join(ROOT, 'node_modules'), join(folder, 'node_modules'), 'junction');
}
